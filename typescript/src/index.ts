export * from "./approvals/evaluate.js";
export * from "./approvals/operations.js";
export { parsePolicy, type Approver, type Policy } from "./approvals/policy.js";
export { parseSignature, signatureText, signStatement, type VoterKey } from "./approvals/signature.js";
export type { SignedBallot } from "./approvals/signed-decision.js";
export {
  requestHash,
  statementText,
  subjectOf,
  type Request,
  type Statement,
  type Subject,
} from "./approvals/statement.js";
export type { JudgedVote, VoteVerdict } from "./approvals/votes.js";
export { fromHex, toHex, type Content } from "./bytes.js";
export type { Header, Validator } from "./consensus.js";
export {
  FormatError,
  InvalidPolicyError,
  QuorateError,
  ReceiptRefusedError,
  UnsupportedSchemeError,
  type ReceiptCheck,
} from "./errors.js";
export { QuorumKind, Status, Weighting, type VoteSignature } from "./gen/quorate/quorum_pb.js";
export { parseGenesis, type Genesis } from "./genesis.js";
export { stringifyJson, type Json, type JsonObject } from "./json.js";
export { addressOf, createSigner, generateSeed, type SchemeName, type Signer } from "./keys.js";
export * from "./operations.js";
export * from "./receipt/answers.js";
export type { DecisionFacts } from "./receipt/decision.js";
export type { Claim } from "./receipt/form.js";
export * from "./receipt/verify.js";
export * from "./rpc/client.js";
export * from "./rpc/errors.js";
export type { NodeAddress } from "./rpc/nodes.js";
export type { Submission } from "./rpc/submission.js";
export type { Filter, Notification, Position, Progress, SubscribeOptions } from "./rpc/subscription.js";
export { parseSshKey, type SshKey } from "./ssh.js";
export * from "./transaction.js";
