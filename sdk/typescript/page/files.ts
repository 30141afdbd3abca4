// Reads the user's files, and recognizes those that were chosen by mistake or changed on their way.
import { equal, MIB } from "#internal/bytes";
import { EXPORT_LINE } from "#internal/receipt/range";

/** More than any receipt or genesis file may have, so that their parsers refuse a larger file. */
const MAX_BYTES = 10 * MIB + 1;

export async function bytesIn(file: Blob, from = 0, length = MAX_BYTES): Promise<Uint8Array> {
  return new Uint8Array(await file.slice(from, from + length).arrayBuffer());
}

export async function* piecesOf(file: Blob, onProgress: (share: number) => void): AsyncGenerator<Uint8Array> {
  for (let at = 0; at < file.size; at += MIB) {
    onProgress(at / file.size);
    yield await bytesIn(file, at, MIB);
  }
}

export async function isExport(file: Blob): Promise<boolean> {
  return equal(await bytesIn(file, 0, EXPORT_LINE.length), EXPORT_LINE);
}

/** A pattern for the first bytes of a file, each read as one character, and what such a file is. */
type Sign = [RegExp, string];

const ORIGINAL = "Ask for the original file, which is binary and must not pass through an editor or a shell's >.";

const WRONG_FILES: Sign[] = [
  [/^$/, "is empty. Its download may have failed."],
  // eslint-disable-next-line no-control-regex -- these are the marks of zip, gzip and zstd
  [/^(PK\x03\x04|\x1f\x8b|\x28\xb5\x2f\xfd)/, "is an archive or an office document. Unpack it, or get the original."],
  [/^(%PDF|\{\\rtf)/, "is a formatted document. Get the original file."],
  [/^\s*<(!doctype|html)/i, "is a web page. Download the file itself, and not the page that shows it."],
];

const WRONG_RECEIPTS: Sign[] = [
  [/^(\xff\xfe|\xfe\xff|\xef\xbb\xbf|quorate log export 1\r)/, `was saved as text. ${ORIGINAL}`],
  [/^\s*\{[^]*"receipt"\s*:/, "is a node's answer in JSON. Save the receipt with the dashboard or quorate receipt."],
  [/^\s*[{[]/, "is JSON. If it is the receipt of a block, check it with quorate verify, because this page cannot."],
  [/^[\s -~]+$/, `is text, such as a printed result or a receipt in hexadecimal or Base64. ${ORIGINAL}`],
  [/(\xef\xbf\xbd[^]*?){8}/, `was saved as text. ${ORIGINAL}`],
];

async function recognize(file: Blob, signs: Sign[]): Promise<string | undefined> {
  const start = String.fromCharCode(...(await bytesIn(file, 0, 512)));
  return signs.find(([pattern]) => pattern.test(start))?.[1];
}

/** The rest of a sentence that says why this is no genesis file, if its first bytes show that. */
export const whyNoGenesis = (file: Blob): Promise<string | undefined> => recognize(file, WRONG_FILES);

/** The same for a file that is no receipt or export. */
export const whyNoReceipt = (file: Blob): Promise<string | undefined> =>
  recognize(file, [...WRONG_FILES, ...WRONG_RECEIPTS]);
