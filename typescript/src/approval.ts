// receipts.md, Evaluation.
import { equal, hash, type Content } from "./bytes.js";
import type { Header } from "./consensus.js";
import { PolicyUnmetError, type PolicyCheck } from "./errors.js";
import { OpenSchema, Status, type Decision_Rules } from "./gen/quorate/quorum_pb.js";
import type { Policy } from "./policy.js";
import { encode } from "./protobuf.js";
import { readDecision } from "./receipt/decision.js";
import { verifyAnyReceipt } from "./receipt/verify.js";

/** A decision that met a policy. Only {@link requireApproval} returns this type. */
export interface Approval {
  readonly topic: string;
  readonly value: string;
  /** The electors with weight that voted for the value. Empty if the decision is pruned. */
  readonly approvers: string[];
  readonly block: Header;
}

/**
 * Returns only if the receipt proves that the policy's electors decided the topic for the value. It needs no node.
 * **Take neither the topic nor the value from the receipt.**
 * @throws `ReceiptRefusedError` if the receipt proves nothing, {@link PolicyUnmetError} if it proves no approval
 */
export function requireApproval(
  policy: Policy,
  receipt: Content,
  expected: { topic: string; value: string },
): Approval {
  const { topic, value } = expected;
  const { block, claim } = verifyAnyReceipt(policy.genesis, receipt, policy.trusted);
  const isOnTopic = claim.kind === "entry" && claim.entry.kind === "decision" && claim.entry.name === topic;
  const decision = isOnTopic && readDecision(claim.entry, block.timeMillis);
  demand("topic", decision, `the receipt shows no decision on ${topic}`);

  const { status, unapprovedResult: result, ballots } = decision;
  const { rules, opener, pruned } = decision.record;
  demand("electors", rules && hasElectorate(rules, policy), "its electors, groups or thresholds are not the policy's");
  demand("rule", rules.quorum === policy.rules.quorum, "its quorum is not the policy's");
  demand("rule", rules.weighting === policy.rules.weighting, "its weighting is not the policy's");
  demand("opener", !policy.opener || equal(policy.opener, opener), "another key opened it");
  const isClosed = [Status.DECIDED, Status.NO_CONSENSUS, Status.EXPIRED].includes(status);
  demand("closed", isClosed, "it is still open: fetch a new receipt when it has closed");
  demand("result", result !== undefined, "it closed without a result");
  demand("result", result === value, `it is decided for ${JSON.stringify(result)}, not ${JSON.stringify(value)}`);

  // A vote without weight adds nothing to the result, so it neither approves nor can its key be a veto.
  const inFavour = ballots.filter((ballot) => ballot.counted && ballot.value === value && ballot.weight > 0n);
  if (policy.keys) {
    demand("keys", !pruned, "its votes are pruned: use a receipt from before that");
    for (const ballot of inFavour) {
      const allowed = policy.keys.filter(({ elector }) => elector === ballot.instance);
      const isAllowed = allowed.length === 0 || allowed.some(({ key }) => equal(key, ballot.key));
      demand("keys", isAllowed, `${ballot.instance} voted with a key that the policy does not name`);
    }
  }
  return { topic, value, approvers: inFavour.map((ballot) => ballot.instance), block };
}

function demand(check: PolicyCheck, condition: unknown, reason: string): asserts condition {
  if (!condition) throw new PolicyUnmetError(check, reason);
}

function hasElectorate(rules: Decision_Rules, policy: Policy): boolean {
  const { electorate } = policy.rules;
  const grouping = electorate.case === "grouped" ? electorate.value : { groups: [], required: 0, perGroup: 0 };
  return (
    rules.electorateHash !== undefined &&
    equal(rules.electorateHash, hash(encode(OpenSchema, { electorate }))) &&
    rules.groups === grouping.groups.length &&
    rules.requiredGroups === grouping.required &&
    rules.perGroup === grouping.perGroup
  );
}
