import { resolve } from "node:path";
import type { Plugin } from "esbuild";

/** These files use parts of Node.js, and have a twin for browsers. */
export const browserTwins: Plugin = {
  name: "browser-twins",
  setup(bundler) {
    bundler.onResolve({ filter: /^\.\.?\/(aes|connection|sha256)\.js$/ }, ({ path, resolveDir }) => ({
      path: resolve(resolveDir, path.replace(/\.js$/, "-browser.ts")),
    }));
  },
};
