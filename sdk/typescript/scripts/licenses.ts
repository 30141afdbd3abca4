import { readdirSync, readFileSync } from "node:fs";

const PROTOBUF = "@bufbuild/protobuf";

/** The name, version and licence of each library that one of these bundled files belongs to. */
export function licensesOf(files: string[]): string {
  const libraries = files.flatMap((path) => /.*node_modules\/(?:@[^/]+\/)?[^/]+/.exec(path) ?? []);
  return [...new Set(libraries)].sort().map(noticeOf).join("\n\n");
}

function noticeOf(directory: string): string {
  const { name, version } = JSON.parse(readFileSync(`${directory}/package.json`, "utf8"));
  return `${name} ${version}\n\n${name === PROTOBUF ? protobufLicense(directory) : licenseFile(directory)}`;
}

function licenseFile(directory: string): string {
  const file = readdirSync(directory).find((name) => name.startsWith("LICENSE"));
  if (!file) throw new Error(`${directory} has no file LICENSE: find out under which terms it may be bundled`);
  return readFileSync(`${directory}/${file}`, "utf8");
}

/** This package has its notices only at the heads of its sources: that of Apache-2.0, and Google's for the varints. */
function protobufLicense(directory: string): string {
  const head = (file: string): string =>
    /^(\/\/.*\n)+/.exec(readFileSync(`${directory}/dist/esm/${file}`, "utf8"))![0].replace(/^\/\/ ?/gm, "");
  return `${head("index.js")}\n${head("wire/varint.js")}`;
}
