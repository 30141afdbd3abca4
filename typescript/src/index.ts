export { requireApproval, type Approval } from "./approval.js";
export { fromHex, toHex, type Content } from "./bytes.js";
export type { Header, Validator } from "./consensus.js";
export {
  FormatError,
  InvalidPolicyError,
  PolicyUnmetError,
  QuorateError,
  ReceiptRefusedError,
  UnsupportedSchemeError,
  type PolicyCheck,
  type ReceiptCheck,
} from "./errors.js";
export { QuorumKind, Status, Weighting } from "./gen/quorate/quorum_pb.js";
export { parseGenesis, type Genesis } from "./genesis.js";
export { stringifyJson, type Json, type JsonObject } from "./json.js";
export { addressOf, createSigner, generateSeed, type SchemeName, type Signer } from "./keys.js";
export * from "./operations.js";
export * from "./policy.js";
export * from "./receipt/answers.js";
export type { DecisionFacts } from "./receipt/decision.js";
export type { Claim } from "./receipt/form.js";
export * from "./receipt/verify.js";
export * from "./rpc/client.js";
export * from "./rpc/errors.js";
export type { Submission } from "./rpc/submission.js";
export type { Filter, Notification, Position, SubscribeOptions } from "./rpc/subscription.js";
export * from "./transaction.js";
