// approvals.md, Statements.
import { create, type MessageInitShape } from "@bufbuild/protobuf";
import { requireId, requireObject } from "../arguments.js";
import { toHex } from "../bytes.js";
import { wellFormed } from "../errors.js";
import {
  CallSchema,
  Choice,
  VoteSchema,
  VoteSignatureSchema,
  type Call,
  type Opening,
  type OpeningSchema,
  type Vote,
  type VoteSignature,
} from "../gen/quorate/approvals_pb.js";
import { requireSigner, type Signer } from "../keys.js";
import { operation, type Operation } from "../operations.js";
import { requireFieldTypes } from "../protobuf.js";
import { idOf, nextVersionOf, openingHash, readOpening, requestOf } from "./opening.js";
import { signText } from "./signature.js";
import { checkLine, checkName, formatTime, MAX_PERSON_LENGTH } from "./text.js";
import { versionHash } from "./version.js";

/** The parts of a text that a person or requester signs. A vote approves, rejects or withdraws. */
export type Statement = {
  /** In hex. Take it from your own genesis file. */
  readonly chainId: string;
  readonly opening: MessageInitShape<typeof OpeningSchema>;
} & (
  | { readonly action: "opening" }
  | { readonly action: "cancellation" }
  | { readonly action: "vote"; readonly vote: MessageInitShape<typeof VoteSchema> }
);

/**
 * The text to show to the signer, and to sign with `ssh-keygen -Y sign -n quorate-vote`.
 * @throws `FormatError` if a part is malformed
 */
export function statementText(statement: Statement): string {
  requireStatement(statement);
  const opening = readOpening(statement.opening);
  const { name, number } = idOf(opening);
  const { subjects, validUntil } = requestOf(opening);
  const next = nextVersionOf(opening);
  const kind = name.amendment ? "amendment" : "request";
  const lines = [
    `quorate-${kind}-${statement.action}-v1`,
    `chain: ${statement.chainId}`,
    `policy: ${name.policy}`,
    `version: ${toHex(opening.version)}`,
    `${kind}: ${name.name}`,
    `attempt: ${number}`,
    `hash: ${openingHash(opening)}`,
    ...(next ? [`next-version: ${versionHash(next)}`] : []),
    ...subjects.map(({ name, sha256 }) => `subject: sha256:${toHex(sha256)} ${name}`),
    ...(validUntil === undefined ? [] : [`valid-until: ${formatTime(validUntil)}`]),
    ...signerLines(statement, opening),
  ];
  return lines.map((line) => `${line}\n`).join("");
}

function requireStatement(statement: Statement): void {
  requireObject("the statement", statement);
  requireId("the chain id of a statement", statement.chainId);
  const isKnown = ["opening", "cancellation", "vote"].includes(statement.action);
  wellFormed(isKnown, 'the action of a statement must be "opening", "cancellation" or "vote"');
}

function signerLines(statement: Statement, opening: Opening): string[] {
  switch (statement.action) {
    case "opening":
      return [
        `signer: ${opening.signer}`,
        `deadline: ${formatTime(opening.deadline)}`,
        ...(requestOf(opening).renewal ? ["renewal: yes"] : []),
      ];
    case "cancellation":
      return [`signer: ${opening.signer}`];
    case "vote": {
      const { signer, number, choice, comment } = readVote(statement.vote);
      return [
        `signer: ${signer}`,
        `number: ${number}`,
        `vote: ${Choice[choice].toLowerCase()}`,
        ...(comment === "" ? [] : [`comment: ${comment}`]),
      ];
    }
  }
}

function readVote(given: MessageInitShape<typeof VoteSchema>): Vote {
  requireFieldTypes(VoteSchema, given);
  const vote = create(VoteSchema, given);
  checkName("a signer", vote.signer, MAX_PERSON_LENGTH);
  wellFormed(vote.number >= 1, "statements are numbered from 1");
  wellFormed(
    [Choice.APPROVE, Choice.REJECT, Choice.WITHDRAW].includes(vote.choice),
    "a vote must approve, reject or withdraw",
  );
  checkLine("a comment", vote.comment, 256);
  return vote;
}

/**
 * Signs a statement. An Ed25519 key signs as `ssh-keygen` would.
 * @throws `FormatError` if a part of the statement is malformed
 */
export async function signStatement(signer: Signer, statement: Statement): Promise<VoteSignature> {
  requireSigner(signer);
  return signText(signer, statementText(statement));
}

/** The operation that carries a signed statement. An operator or instance key of any member may send it. */
export function statementOperation(statement: Statement, signature: VoteSignature): Operation {
  requireFieldTypes(VoteSignatureSchema, signature);
  return operation("approvals", CallSchema, callOf(statement, signature));
}

export function callOf(statement: Statement, signature?: VoteSignature): Call {
  requireStatement(statement);
  const opening = readOpening(statement.opening);
  switch (statement.action) {
    case "opening":
      return create(CallSchema, { kind: { case: "open", value: { opening, signature } } });
    case "cancellation":
      return create(CallSchema, { kind: { case: "cancel", value: { attempt: opening.id, signature } } });
    case "vote": {
      const vote = readVote(statement.vote);
      const value = { attempt: opening.id, vote, signature };
      return create(CallSchema, { kind: { case: vote.choice === Choice.APPROVE ? "approve" : "oppose", value } });
    }
  }
}
