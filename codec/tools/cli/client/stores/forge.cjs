// This module is CommonJS because only `require` can load a package synchronously on first use.

/** @returns {unknown} node-forge, with the parts that PKCS12 needs. */
module.exports = function loadForge() {
  require("node-forge/lib/pbe.js");
  require("node-forge/lib/sha1.js");
  require("node-forge/lib/sha256.js");
  require("node-forge/lib/sha512.js");
  return require("node-forge/lib/forge.js");
};
