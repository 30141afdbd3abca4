// Writes the statements of an attempt as files that ssh-keygen -Y verify checks. The signers come from the attempt's version.
import { existsSync, mkdirSync, readdirSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { Choice, signatureText, statementText, toHex, type Attempt, type Statement } from "@quorate/client";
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
export function exportStatements(directory: string, attempt: Attempt): string[] {
  const { opening, votes } = attempt;
  function write(file: string, signer: string, { signature }: Signed, statement: Statement): string {
    writeFileSync(join(directory, file), statementText(statement));
    writeFileSync(join(directory, `${file}.sig`), signatureText(signature!));
    return signature!.kind.case === "ssh"
      ? `  ssh-keygen -Y verify -f ${ALLOWED_SIGNERS} -n ${NAMESPACE} -I ${principal(signer)} -s ${file}.sig < ${file}`
      : `  # ${file} has a post-quantum signature, which ssh-keygen cannot check`;
  }

  mkdirSync(directory, { recursive: true });
  writeFileSync(join(directory, ALLOWED_SIGNERS), allowedSigners(attempt));
  const chainId = toHex(attempt.signed.chain);
  return [
    `wrote the opening and ${votes.length} ${votes.length === 1 ? "vote" : "votes"} to ${directory}. To check the signatures without Quorate, read the statements and run there:`,
    write("opening.txt", opening.signer, attempt.signed, { action: "opening", chainId, opening }),
    ...votes.map(({ vote, signed }, i) => {
      // The number keeps apart the keys of one person, and names that differ only in case.
      const file = `${i + 1}-${principal(vote.signer)}-${Choice[vote.choice].toLowerCase()}.txt`;
      return write(file, vote.signer, signed, { action: "vote", chainId: toHex(signed.chain), opening, vote });
    }),
  ];
}

function allowedSigners({ versions }: Attempt): string {
  const lines = holdersOf(versions[0]).flatMap(({ name, keys }) =>
    keys
      .filter(({ fingerprint }) => fingerprint.startsWith("SHA256:"))
      .map(({ text }) => `${principal(name)} namespaces="${NAMESPACE}" ${text}\n`),
  );
  return [...new Set(lines)].join("");
}

/** A name may have characters that mean something to ssh-keygen, a shell or a file system. Different names stay different. */
function principal(name: string): string {
  return name.replace(/[^\w.@-]|^-/g, (character) => `%${character.charCodeAt(0).toString(16)}`);
}
