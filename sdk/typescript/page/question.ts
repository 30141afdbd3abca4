// Turns the form into a question. Each error names the field that is wrong.
import { FormatError, parseGenesis, parsePin, type Genesis, type Pin } from "@quorate/client";
import { messageOf, wellFormed } from "#internal/errors";
import { quoted } from "#internal/quoted";
import { readReceipt } from "#internal/receipt/form";
import { requireLogName } from "#internal/receipt/range";
import type { Question } from "../bin/finding.js";
import type { RangeDemand } from "../bin/range.js";
import { bytesIn, isExport, whyNoGenesis } from "./files.js";
import type { Inputs } from "./messages.js";

export async function readQuestion(inputs: Inputs): Promise<Question> {
  const genesis = await readGenesis(inputs);
  checkChainId(inputs.chainId, genesis);
  return { genesis, pin: readPin(inputs.trusted), range: readDemand(inputs) };
}

async function parses(file: File, parse: (bytes: Uint8Array) => unknown): Promise<boolean> {
  const bytes = await bytesIn(file);
  try {
    parse(bytes);
    return true;
  } catch {
    return false;
  }
}

export const isGenesis = (file: File): Promise<boolean> => parses(file, parseGenesis);

/** Swapped files are not swapped back, because the user must know which of them is the trusted one. */
async function readGenesis({ genesis, file }: Inputs): Promise<Genesis> {
  const bytes = await bytesIn(genesis);
  try {
    return parseGenesis(bytes);
  } catch (cause) {
    const name = quoted(genesis.name);
    const isEvidence = (await isExport(genesis)) || (await parses(genesis, readReceipt));
    const swapped = `The files are swapped: choose ${quoted(file.name)} as the genesis file, and ${name} as the file to check.`;
    wellFormed(!(isEvidence && (await isGenesis(file))), swapped);
    wellFormed(!isEvidence, `${name} is a receipt or an export. Choose the chain's genesis.json as the genesis file.`);
    const why = await whyNoGenesis(genesis);
    throw new FormatError(why ? `The genesis file ${name} ${why}` : `${name} is an ${messageOf(cause)}`, { cause });
  }
}

function checkChainId(text: string, { chainId }: Genesis): void {
  const expected = text.replace(/\s/g, "").toLowerCase().replace(/^0x/, "");
  if (expected === "") return;
  wellFormed(/^[0-9a-f]{64}$/.test(expected), "The chain id must have 64 hexadecimal digits.");
  wellFormed(expected === chainId, `The genesis file is not that of the chain you named: its chain id is ${chainId}.`);
}

function readPin(text: string): Pin | undefined {
  if (text === "") return undefined;
  try {
    return parsePin(text);
  } catch (cause) {
    throw new FormatError("Write the trusted block as HEIGHT:ID, with an id of 64 hexadecimal digits.", { cause });
  }
}

function readDemand(inputs: Inputs): RangeDemand | undefined {
  const { log } = inputs;
  const [from, to] = [readIndex("first", inputs.from), readIndex("last", inputs.to)];
  if (log === "") {
    wellFormed(!from && !to, "Name the log that these entries belong to.");
    return undefined;
  }
  requireLogName(log);
  wellFormed(!from || !to || from <= to, "The last entry must not come before the first.");
  return { log, from, to };
}

/** The dashboard writes an index with commas. */
function readIndex(which: string, text: string): bigint | undefined {
  if (text === "") return undefined;
  wellFormed(/^[1-9](\d{0,18}|\d{0,2}(,\d{3}){1,5})$/.test(text), `The ${which} entry must be a whole number from 1.`);
  return BigInt(text.replaceAll(",", ""));
}
