// Writes the votes that a policy counts as files that ssh-keygen -Y verify checks. Other votes are left out, because
// ssh-keygen knows nothing of withdrawals and would call them good. The signers come from the policy.
import { existsSync, mkdirSync, readdirSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { signatureText, type Approver, type JudgedVote, type Policy } from "@quorate/client";
import { NAMESPACE } from "#internal/approvals/signature";
import { formatTime } from "#internal/approvals/statement";

const ALLOWED_SIGNERS = "allowed_signers";

/** Files of an earlier export could pass for votes of this one. */
export function requireEmpty(directory: string): void {
  if (existsSync(directory) && readdirSync(directory).length > 0) {
    throw new Error(`--export: ${directory} is not empty: name a new directory`);
  }
}

/** Writes the files, and returns lines that tell the user how to check them. */
export function exportVotes(directory: string, policy: Policy, votes: readonly JudgedVote[]): string[] {
  const approvers = policy.groups.flat();
  const counted = votes.filter(({ verdict }) => verdict === "counts");
  const amount = counted.length === 1 ? "1 vote that counts" : `${counted.length} votes that count`;
  const lines = [`wrote ${amount} to ${directory}. To check them without Quorate, read the statements and run there:`];
  mkdirSync(directory, { recursive: true });
  writeFileSync(join(directory, ALLOWED_SIGNERS), approvers.flatMap(allowedSigners).join(""));
  for (const [i, vote] of counted.entries()) {
    // The number keeps names apart that differ only in case or in the place of the slash.
    const file = `${i + 1}-${vote.voter.replace("/", "-")}.txt`;
    writeFileSync(join(directory, file), vote.statement);
    writeFileSync(join(directory, `${file}.sig`), signatureText(vote.signature));
    const approver = approvers.find(({ name }) => name === vote.voter)!;
    lines.push(`  ${command(vote, approver, file)}`);
  }
  return lines;
}

function command({ signature, voter, timeMillis }: JudgedVote, { keys }: Approver, file: string): string {
  if (signature.kind.case !== "ssh") return `# ${file} has a post-quantum signature, which ssh-keygen cannot check`;
  const hasPeriod = keys.some(({ validFrom, validUntil }) => validFrom !== undefined || validUntil !== undefined);
  const time = hasPeriod ? ` -O verify-time=${sshTime(timeMillis)}` : "";
  return `ssh-keygen -Y verify -f ${ALLOWED_SIGNERS} -n ${NAMESPACE} -I ${voter}${time} -s ${file}.sig < ${file}`;
}

/** For ssh-keygen the last second belongs to the period, and for a policy it does not. It reads no time up to 1970. */
function allowedSigners({ name, keys }: Approver): string[] {
  const sshKeys = keys.filter(({ key }) => key.fingerprint.startsWith("SHA256:"));
  return sshKeys.map(({ key, validFrom = 0n, validUntil }) => {
    const from = validFrom > 0n ? `,valid-after="${sshTime(validFrom)}"` : "";
    const until = validUntil === undefined ? "" : `,valid-before="${sshTime(validUntil - 1000n)}"`;
    return `${name} namespaces="${NAMESPACE}"${from}${until} ${key.text}\n`;
  });
}

function sshTime(millis: bigint): string {
  return formatTime(millis).replace(/[-:T]|\.\d+/g, "");
}
