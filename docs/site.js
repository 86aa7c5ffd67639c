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

// The result with exactly the name that was typed comes first. No boost can do that, because Lunr
// ignores case: `Producer` is a type, but "producer" asks for the guide. A plain word such as
// "commit" or "SSL" also asks for a guide, even if some type has a member of that name.
{
  const PLAIN_WORD = /^(?:[a-z]+|[A-Z]+)$/;
  const results = document.getElementById("tsd-search-results");
  new MutationObserver(() => {
    const query = document.getElementById("tsd-search-input").value.trim();
    const exact = [...results.children].find((result) => {
      const name = result.querySelector(".text").textContent.split(".").at(-1);
      const isMember = result.querySelector("a").hash !== "";
      return name === query && !(isMember && PLAIN_WORD.test(name));
    });
    if (exact?.previousSibling) results.prepend(exact);
  }).observe(results, { childList: true });
}
