// Writes the statements of an attempt as files that ssh-keygen -Y verify checks. The signers come from the attempt's version.
// ssh-keygen calls every genuine signature good, so the name of each file says whether its statement still stands.
import { existsSync, mkdirSync, readdirSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import {
  Choice,
  signatureText,
  statementText,
  toHex,
  type Attempt,
  type Judged,
  type Statement,
} from "@quorate/client";
import type { Signed } from "@quorate/client/proto/approvals";
import { NAMESPACE } from "#internal/approvals/signature";
import { holdersOf } from "#internal/approvals/version";

const ALLOWED_SIGNERS = "allowed_signers";

/** Files of an earlier export could pass for votes of this one. */
export function requireEmpty(directory: string): void {
  if (existsSync(directory) && readdirSync(directory).length > 0) {
    throw new Error(`--export: ${directory} is not empty: name a new directory`);
  }
}

/** Writes the files, and returns lines that tell the user how to check them. */
export function exportStatements(directory: string, { attempt, votes }: Judged, verdict: string): string[] {
  const { opening, state } = attempt;
  const parts = (signed: Signed) => ({ chainId: toHex(signed.chain), opening });
  const lines = [`wrote the statements to ${directory}. To check them without Quorate, read them and run there:`];

  function write(signer: string, kind: string, { signature }: Signed, statement: Statement): void {
    // The number keeps the files of similar names apart.
    const file = `${lines.length - 1}-${signer.replace(/[^\w.-]/g, "-")}-${kind.toLowerCase()}.txt`;
    writeFileSync(join(directory, file), statementText(statement));
    writeFileSync(join(directory, `${file}.sig`), signatureText(signature!));
    lines.push(
      signature!.kind.case === "ssh"
        ? `  ssh-keygen -Y verify -f ${ALLOWED_SIGNERS} -n ${NAMESPACE} -I ${principal(signer)} -s ${file}.sig < ${file}`
        : `  # ${file} has a post-quantum signature, which ssh-keygen cannot check`,
    );
  }

  mkdirSync(directory, { recursive: true });
  writeFileSync(join(directory, "verdict.txt"), `${verdict}\n`);
  writeFileSync(join(directory, ALLOWED_SIGNERS), allowedSigners(attempt));
  write(opening.signer, "request", attempt.signed, { action: "opening", ...parts(attempt.signed) });
  for (const { vote, signed, standing } of votes) {
    const kind = Choice[vote.choice] + (standing === "STANDS" ? "" : `-${standing}`);
    write(vote.signer, kind, signed, { action: "vote", ...parts(signed), vote });
  }
  if (state.cancellation?.signature) {
    write(opening.signer, "cancel", state.cancellation, { action: "cancellation", ...parts(state.cancellation) });
  }
  return lines;
}

function allowedSigners({ versions }: Attempt): string {
  const lines = holdersOf(versions[0]).flatMap(({ name, keys }) =>
    keys
      .filter(({ fingerprint }) => fingerprint.startsWith("SHA256:"))
      .map(({ text }) => `${principal(name)} namespaces="${NAMESPACE}" ${text}\n`),
  );
  return [...new Set(lines)].join("");
}

/** A name may have characters that mean something to a shell or to ssh-keygen, so those are percent-encoded. */
function principal(name: string): string {
  return name.replace(/[^\w./@-]/g, (character) => `%${character.charCodeAt(0).toString(16).toUpperCase()}`);
}
