// Builds the verifier's web page as one file. The repository keeps the result, so that the node's build needs no Node.js.
// The code is not minified, so that whoever has to trust it can read it.
import { hash } from "node:crypto";
import { readFileSync, writeFileSync } from "node:fs";
import { build } from "esbuild";
import { browserTwins } from "./browser-twins.ts";
import { licensesOf } from "./licenses.ts";

const TARGET = "../../node/src/main/resources/io/quorate/node/dashboard/quorate-verify.html";

/** The text, and the files that have contributed to it. */
async function bundle(entryPoint: string): Promise<{ text: string; files: string[] }> {
  const { outputFiles, metafile } = await build({
    entryPoints: [entryPoint],
    tsconfig: "page/tsconfig.json",
    bundle: true,
    target: "es2024",
    mainFields: ["module", "main"],
    legalComments: "none",
    plugins: [browserTwins],
    metafile: true,
    write: false,
  });
  const text = `\n${outputFiles[0]!.text}`;
  if (/<!--|<\/(script|style)/i.test(text)) throw new Error(`${entryPoint} has text that would end its element`);
  const inputs = Object.entries(Object.values(metafile.outputs)[0]!.inputs);
  return { text, files: inputs.filter(([, { bytesInOutput }]) => bytesInOutput > 0).map(([file]) => file) };
}

const [script, worker, style] = await Promise.all([
  bundle("page/main.ts"),
  bundle("page/worker.ts"),
  bundle("page/style.css"),
]);

const allowed = (text: string): string => `'sha256-${hash("sha256", text, "base64")}'`;

/** The worker inherits it. */
const policy = [
  "default-src 'none'",
  `script-src ${allowed(script.text)}`,
  `style-src ${allowed(style.text)}`,
  "worker-src blob:",
  "base-uri 'none'",
  "form-action 'none'",
].join("; ");

const licenses = `Quorate\n\n${readFileSync("../../LICENSE", "utf8")}\n\n${licensesOf([...script.files, ...worker.files])}`;

const slots: Record<string, string> = {
  policy: `<meta http-equiv="Content-Security-Policy" content="${policy}" />`,
  style: `<style>${style.text}</style>`,
  licenses: `<pre>${licenses.replaceAll("&", "&amp;").replaceAll("<", "&lt;")}</pre>`,
  scripts: `<script id="worker" type="text/plain">${worker.text}</script>\n<script>${script.text}</script>`,
};

const page = readFileSync("page/index.html", "utf8").replace(/<!-- slot: (\w+) -->/g, (_, name) => slots[name]!);
writeFileSync(TARGET, page.replace(/\r\n/g, "\n"));
