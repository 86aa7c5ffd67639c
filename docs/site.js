// TypeDoc passes the text of the search box to Lunr, for which punctuation is syntax: `--group`
// excludes a word, and the colon of a pasted error message is a syntax error. TypeDoc has no hook for
// the query, so the box reports its value with spaces in place of punctuation and of words that
// would match nearly everything. A hyphen within a name becomes an underscore, as in the index.
{
  const NOISE = /[^\w.-]|\B-|-\B|\.\B|(?<!\S)(?:an?|do|how|i|in|is|of|the|to)(?= +\w)/gi;
  const { get, set } = Object.getOwnPropertyDescriptor(HTMLInputElement.prototype, "value");
  Object.defineProperty(document.getElementById("tsd-search-input"), "value", {
    get() {
      const words = get.call(this).replace(NOISE, (noise) => " ".repeat(noise.length));
      return words.replaceAll("-", "_");
    },
    set,
  });
}
