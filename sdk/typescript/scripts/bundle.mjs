// Turns the sources into the JavaScript of dist/, beside the declarations that tsc has written to dist/esm.
//
// The libraries are bundled, because as dependencies they would not work everywhere: those of noble are ES modules only,
// and jsonc-parser and ws call require() in ways that break other people's bundles. Protobuf
// stays a dependency, since programs share its types with the code that they generate for their own modules.
import { cpSync, readdirSync, readFileSync, statSync, writeFileSync } from "node:fs";
import { isBuiltin } from "node:module";
import { build } from "esbuild";
import { browserTwins } from "./browser-twins.ts";
import { licensesOf } from "./licenses.ts";

const common = {
  bundle: true,
  splitting: true,
  format: "esm",
  target: "es2022",
  outbase: "src",
  chunkNames: "chunks/[name]-[hash]",
  external: ["@bufbuild/protobuf"],
  mainFields: ["module", "main"],
  logLevel: "warning",
};

/** An ES module has no require(), so this turns the calls with which ws loads parts of Node.js into imports. */
const importBuiltins = {
  name: "import-builtins",
  setup(bundler) {
    bundler.onResolve({ filter: /^[a-z:]+$/ }, ({ path, kind }) =>
      kind === "require-call" && isBuiltin(path) ? { path: path.replace("node:", ""), namespace: "builtin" } : null,
    );
    bundler.onLoad({ filter: /./, namespace: "builtin" }, ({ path }) => ({
      contents: `import builtin from "node:${path}"; module.exports = builtin;`,
    }));
  },
};

// Every source file is an entry point, so that the tests and the verifier can import it as #internal/NAME.
const { metafile } = await build({
  ...common,
  entryPoints: ["src/**/*.ts"],
  platform: "node",
  outdir: "dist/esm",
  // These switch off the optional native add-ons of ws.
  define: { "process.env.WS_NO_BUFFER_UTIL": "true", "process.env.WS_NO_UTF_8_VALIDATE": "true" },
  plugins: [importBuiltins],
  metafile: true,
});

const forBrowsers = await build({
  ...common,
  entryPoints: ["src/index.ts", "src/gen/**/*.ts"],
  outdir: "dist/browser",
  plugins: [browserTwins],
  metafile: true,
});

// To keep the order of side effects, esbuild also imports chunks of which a file uses nothing. The package has no side
// effects, and says so, which makes other people's bundlers warn of each such import.
for (const directory of ["dist/esm", "dist/browser"]) {
  for (const file of readdirSync(directory, { recursive: true }).filter((name) => name.endsWith(".js"))) {
    const path = `${directory}/${file}`;
    writeFileSync(path, readFileSync(path, "utf8").replace(/^import "\..*";\n/gm, ""));
  }
}

// esbuild cannot split CommonJS, so the ES modules are converted one by one.
await build({
  entryPoints: Object.keys(metafile.outputs),
  format: "cjs",
  platform: "node",
  outbase: "dist/esm",
  outdir: "dist/cjs",
  logLevel: "warning",
});
cpSync("dist/esm", "dist/cjs", {
  recursive: true,
  filter: (path) => path.endsWith(".d.ts") || statSync(path).isDirectory(),
});
writeFileSync("dist/cjs/package.json", `${JSON.stringify({ type: "commonjs", sideEffects: false })}\n`);

const inputs = Object.keys({ ...metafile.inputs, ...forBrowsers.metafile.inputs });
writeFileSync("dist/THIRD-PARTY-LICENSES.txt", licensesOf(inputs));
