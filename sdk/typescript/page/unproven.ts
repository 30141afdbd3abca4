// Says why a file was refused, or could not be checked.
import { ReceiptRefusedError, UnsupportedSchemeError, type ReceiptCheck } from "@quorate/client";
import { messageOf } from "#internal/errors";
import { printable, quoted } from "#internal/quoted";
import { UnjudgedApprovalsError } from "../bin/finding.js";
import { isExport, whyNoReceipt } from "./files.js";
import type { Inputs, Verdict } from "./messages.js";
import { sentence } from "./proven.js";
import { isGenesis } from "./question.js";

const ALTERED = "The file was damaged or forged. Do not rely on anything in it, and ask for it again.";

/** What the failure of a check means to somebody who has not read the specification. */
const MEANINGS: Partial<Record<ReceiptCheck, string>> = {
  form: "The file is no receipt or export, or it is damaged. Ask for it again.",
  chain:
    "The file does not belong to this genesis file, or the genesis file was edited. Never take another one from whoever sent you the file.",
  start:
    "The proof starts at a trusted block, which you did not enter. Enter it only if you know from your own source that it is final.",
  checkpoint: "The proof does not start at your trusted block. Ask for a file that was fetched with that block.",
  claim: "The file does not prove what you asked for.",
  export:
    "The file does not prove a whole log, or the part that you named. If you asked for a part, enter the log and its first and last entry under the further checks.",
};

export async function unprovenVerdict(error: unknown, { file }: Inputs): Promise<Verdict> {
  if (!(error instanceof ReceiptRefusedError)) {
    return { kind: "unchecked", title: "Not checked", statement: obstacle(error), remarks: [] };
  }
  const cause = error.check === "form" ? await mistakeIn(file) : undefined;
  if (cause) return { kind: "refused", title: "Refused", statement: `${quoted(file.name)} ${cause}`, remarks: [] };
  const statement = sentence(`the check "${error.check}" failed: ${printable(error.reason)}`);
  return { kind: "refused", title: "Refused", statement, remarks: [MEANINGS[error.check] ?? ALTERED] };
}

async function mistakeIn(file: File): Promise<string | undefined> {
  if (await isExport(file)) return undefined;
  if (await isGenesis(file)) return "is a genesis file. Choose a receipt, a disclosure or an export to check.";
  return whyNoReceipt(file);
}

function obstacle(error: unknown): string {
  if (error instanceof UnjudgedApprovalsError) {
    return "This is a receipt of approvals, which this page does not judge. Use quorate verify with --policy and --request.";
  }
  if (error instanceof UnsupportedSchemeError) {
    return `This chain signs with ${quoted(error.scheme)}, which this page cannot check. Use quorate verify.`;
  }
  if (error instanceof DOMException) {
    return "A file cannot be read. It may be a folder, or was changed or moved after you chose it. Choose it again.";
  }
  return sentence(printable(messageOf(error)));
}
