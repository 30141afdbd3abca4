export { nextVoteNumber, type Attempt, type CastVote } from "./approvals/attempt.js";
export { subjectOf, type Subject } from "./approvals/opening.js";
export { parseSignature, policyKey, signatureText, type VoterKey } from "./approvals/signature.js";
export { signStatement, statementOperation, statementText, type Statement } from "./approvals/statement.js";
export { normalizeComment, normalizeDescription } from "./approvals/text.js";
export type { JudgedVote, Lapse, RequestStatus, Verdict } from "./approvals/verdict.js";
export * from "./approvals/verify.js";
export { policyPin, type KeyHolder, type PolicyVersion } from "./approvals/version.js";
export { fromHex, toHex, type Content } from "./bytes.js";
export type { Header, Validator } from "./consensus.js";
export {
  FormatError,
  HistoryChangedError,
  QuorateError,
  ReceiptRefusedError,
  UnsupportedSchemeError,
  type ReceiptCheck,
} from "./errors.js";
export { Choice, type VoteSignature } from "./gen/quorate/approvals_pb.js";
export { QuorumKind, Status, Weighting } from "./gen/quorate/quorum_pb.js";
export { parseGenesis, type Genesis } from "./genesis.js";
export { stringifyJson, type Json, type JsonObject } from "./json.js";
export { addressOf, createSigner, generateSeed, type SchemeName, type Signer } from "./keys.js";
export * from "./operations.js";
export * from "./receipt/answers.js";
export type { ContentFacts } from "./receipt/content.js";
export type { DecisionFacts } from "./receipt/decision.js";
export { verifyExport, type ExportOptions, type LogExport } from "./receipt/export.js";
export type { Claim } from "./receipt/form.js";
export type { LogEntry, LogRange, OpenRangeQuery, RangeQuery } from "./receipt/range.js";
export { parsePin, verifyAnyReceipt, type Pin, type Proven } from "./receipt/verify.js";
export * from "./rpc/client.js";
export * from "./rpc/errors.js";
export { IncompleteAppendError, type AppendOutcome } from "./rpc/log-append.js";
export type { Appended, LogTerms } from "./rpc/logs.js";
export type { NamedProducer } from "./rpc/named-producer.js";
export type { EntryContent, NewEntry, NumberedEntry } from "./rpc/new-entry.js";
export type { NodeAddress } from "./rpc/nodes.js";
export type { TokenOptions } from "./rpc/token.js";
export * from "./rpc/options.js";
export type { About } from "./rpc/proving.js";
export type { Submission } from "./rpc/submission.js";
export type { Filter, Notification, Position, Progress, SubscribeOptions } from "./rpc/subscription.js";
export { parseSshKey, type SshKey } from "./ssh.js";
export * from "./transaction.js";
