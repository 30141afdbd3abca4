// log.md, Export.
import { requireBigInt, requireBytes, requireObject, requireType } from "../arguments.js";
import { equal, MIB } from "../bytes.js";
import { check } from "../errors.js";
import { requireGenesis, type Genesis } from "../genesis.js";
import { EXPORT_LINE, readRange, requireLogName, type LogEntry } from "./range.js";
import { verifyAnyReceipt, type Pin, type Proven } from "./verify.js";

/** A file has the entries from `first` to `last`. */
export interface LogExport {
  log: string;
  first: bigint;
  /** It is below `first` if there are no entries. */
  last: bigint;
  /** The oldest index that the log had in the proven block. The entries before it had been deleted. */
  oldest: bigint;
  /** Whether the file has all that the log had in that block. Only `fromIndex` or `toIndex` lets it be false. */
  isWhole: boolean;
}

/** Options of {@link verifyExport}. */
export interface ExportOptions {
  /** The full name of the log that the file must have. Without it, look at the result's `log`. */
  log?: string;
  /** Accepts a file that begins at any index up to this one. */
  fromIndex?: bigint;
  /** Accepts a file that reaches this index, even if the log goes on. */
  toIndex?: bigint;
  pin?: Pin;
  /** Gets each entry as soon as it is proven, and may return a promise. Only the result says that none is missing. */
  onEntry?: (entry: LogEntry) => unknown;
}

const DAMAGED = "the file is cut off or damaged";

/**
 * Proves that a file of `quorate log export` has a whole log, or the part that the options name. It holds one receipt at a time in memory.
 * @param file - the content in pieces, such as a stream of Node.js
 * @throws `ReceiptRefusedError`
 */
export async function verifyExport(
  genesis: Genesis,
  file: AsyncIterable<Uint8Array> | Iterable<Uint8Array>,
  options: ExportOptions = {},
): Promise<Proven<LogExport>> {
  requireGenesis(genesis);
  const isSequence = typeof file === "object" && file && (Symbol.asyncIterator in file || Symbol.iterator in file);
  requireType(isSequence && !ArrayBuffer.isView(file), "the file", file, "createReadStream(path), or [bytes]");
  requireObject("the argument with the options", options);
  const { log, fromIndex, toIndex, pin, onEntry } = options;
  if (fromIndex !== undefined) requireBigInt("fromIndex", fromIndex);
  if (toIndex !== undefined) requireBigInt("toIndex", toIndex);
  requireType(onEntry === undefined || typeof onEntry === "function", "onEntry", onEntry, "a function");
  if (log !== undefined) requireLogName(log);
  let whole: (Proven<Omit<LogExport, "isWhole">> & { newest: bigint; hash: Uint8Array }) | undefined;
  for await (const receipt of receiptsOf(file)) {
    const { block, claim } = verifyAnyReceipt(genesis, receipt, pin);
    const range = readRange(claim, block.chain);
    check("export", range, "a receipt of the file is not about a log");
    const { entries, oldest, newest, previousHash } = range;
    const first = fromIndex === undefined ? oldest : (entries[0]?.index ?? oldest);
    whole ??= { block, log: range.log, first, last: first - 1n, oldest, newest, hash: previousHash! };
    check("claim", whole.log === (log ?? whole.log), `the file is about the log ${whole.log}, and not ${log}`);
    check(
      "export",
      whole.first <= (fromIndex ?? whole.first),
      `the file lacks entry ${fromIndex}: it begins at ${whole.first}`,
    );
    const next = whole.last + 1n;
    const continues = entries[0] ? entries[0].index === next : next > whole.newest;
    check("export", range.log === whole.log && continues, `entry ${next} of ${whole.log} is missing`);
    check("export", equal(previousHash!, whole.hash), `the entries before index ${next} are of another history`);
    for (const entry of entries) {
      [whole.last, whole.hash] = [entry.index, entry.hash.slice()];
      await onEntry?.(entry);
    }
  }
  check("export", whole, DAMAGED);
  const { block, first, last, oldest, newest } = whole;
  check("export", last >= (toIndex ?? last), `the file lacks entry ${toIndex}: it ends at ${last}`);
  check("export", toIndex !== undefined || last >= newest, `the file ends before entry ${last + 1n} of ${whole.log}`);
  return { block, log: whole.log, first, last, oldest, isWhole: first === oldest && last >= newest };
}

async function* receiptsOf(file: AsyncIterable<Uint8Array> | Iterable<Uint8Array>): AsyncGenerator<Uint8Array> {
  let expected: "line" | "length" | "receipt" = "line";
  let part = new Uint8Array(EXPORT_LINE.length);
  let filled = 0;
  for await (let piece of file) {
    requireBytes("a piece of the file", piece);
    while (piece.length > 0 || filled === part.length) {
      const taken = piece.subarray(0, part.length - filled);
      part.set(taken, filled);
      [piece, filled] = [piece.subarray(taken.length), filled + taken.length];
      if (filled < part.length) break;
      if (expected === "line") check("export", equal(part, EXPORT_LINE), "the file is not an exported log");
      if (expected === "receipt") yield part;
      const length: number = expected === "length" ? new DataView(part.buffer).getUint32(0) : 4;
      check("export", length <= 10 * MIB, DAMAGED);
      [expected, part, filled] = [expected === "length" ? "receipt" : "length", new Uint8Array(length), 0];
    }
  }
  check("export", expected === "length" && filled === 0, DAMAGED);
}
