// Installs the packed archive into an empty project, with nothing but its declared dependencies, and uses it from there.
import assert from "node:assert/strict";
import { execFileSync, spawnSync } from "node:child_process";
import { cpSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join, resolve } from "node:path";
import { test } from "node:test";
import { buildSync } from "esbuild";

const project = mkdtempSync(join(tmpdir(), "quorate-package-"));
process.on("exit", () => rmSync(project, { recursive: true }));

const installed = join(project, "node_modules/@quorate/client");
mkdirSync(installed, { recursive: true });
const pack = ["pack", "--ignore-scripts", "--silent", "--pack-destination", project];
const archive = join(project, execFileSync("npm", pack, { encoding: "utf8" }).trim());
execFileSync("tar", ["-xzf", archive, "--strip-components=1", "-C", installed]);
for (const name of Object.keys(JSON.parse(readFileSync("package.json", "utf8")).dependencies)) {
  cpSync(`node_modules/${name}`, join(project, "node_modules", name), { recursive: true });
}

/** Needs randomness, the JSON parser, generated code and a WebSocket. Nothing listens on port 1. */
const PROGRAM = `
import * as quorate from "@quorate/client";
import { EntrySchema } from "@quorate/client/proto/kv";

const signer: quorate.Signer = quorate.createSigner("ed25519+ml-dsa-65", quorate.generateSeed("ed25519+ml-dsa-65"));
try {
  quorate.parseGenesis("{]");
} catch (error) {
  console.log(signer.publicKey.length, EntrySchema.name, /invalid JSON/.test(String(error)));
}
new quorate.Client("http://127.0.0.1:1")
  .subscribe({ topic: "blocks" }, { fromHeight: 1n })
  .next()
  .catch((error) => console.log(error instanceof quorate.TransportError));
`;
const OUTPUT = "1984 Entry true\ntrue\n";
for (const file of ["main.ts", "main.mts", "main.cts"]) writeFileSync(join(project, file), PROGRAM);

function run(command: string, ...args: string[]): string {
  const { status, stdout, stderr } = spawnSync(command, args, { cwd: project, encoding: "utf8" });
  assert.equal(status, 0, stdout + stderr);
  return stdout;
}

const tsc = (...args: string[]) => run(resolve("node_modules/.bin/tsc"), "--strict", "--target", "es2020", ...args);

test("it compiles without skipLibCheck, and runs as an ES module and as CommonJS", () => {
  tsc("--module", "node16", "main.mts", "main.cts");
  assert.equal(run(process.execPath, "main.mjs"), OUTPUT);
  assert.equal(run(process.execPath, "main.cjs"), OUTPUT);
});

test("its types are found in a project that uses a bundler", () => {
  tsc("--module", "esnext", "--moduleResolution", "bundler", "--noEmit", "main.ts");
});

for (const [format, outfile] of [
  ["esm", "bundle.mjs"],
  ["cjs", "bundle.cjs"],
] as const) {
  test(`a bundle for Node.js in the format ${format} needs no options`, () => {
    buildSync({ absWorkingDir: project, entryPoints: ["main.ts"], bundle: true, platform: "node", format, outfile });
    assert.equal(run(process.execPath, outfile), OUTPUT);
  });
}

test("a bundle for browsers needs nothing of Node.js, whether it imports or requires the package", () => {
  writeFileSync(join(project, "requires.cjs"), 'console.log(require("@quorate/client"));');
  const entryPoints = ["main.ts", "requires.cjs"];
  const { warnings } = buildSync({ absWorkingDir: project, entryPoints, bundle: true, outdir: "browser" });
  assert.deepEqual(warnings, []);
});
