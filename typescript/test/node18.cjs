// Lets the tests and the example run on Debian 12's Node.js 18, where WebCrypto is not yet a global.
globalThis.crypto ??= require("node:crypto").webcrypto;
