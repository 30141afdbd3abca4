import {
  BallotSchema,
  DecisionSchema,
  ElectorateSchema,
  QuorumKind,
  Status,
  type Ballot,
  type Decision,
  type Decision_Count,
  type Decision_Rules,
  type Elector,
} from "../gen/quorate/quorum_pb.js";
import type { EntryClaim } from "../gen/quorate/wire_pb.js";
import { tryDecode } from "../protobuf.js";

/** A decision under rules that its opener chose. Anybody can open one and win it alone: see `requireApproval`. */
export interface DecisionFacts {
  record: Decision;
  /** At the time of the proven block. */
  status: Status;
  /** The winning value, if it is decided. No policy has checked who voted. */
  unapprovedResult?: string;
  /** Empty if the electorate is open or the decision is pruned. */
  electors: Elector[];
  /** Oldest first. Empty if the decision is pruned. */
  ballots: Ballot[];
}

/** Returns nothing if the decision is absent or cannot be decoded. */
export function readDecision(entry: EntryClaim, timeMillis: bigint): DecisionFacts | undefined {
  const parts = (kind: string) => entry.parts.filter((part) => part.kind === kind);
  const record = tryDecode(DecisionSchema, entry.value);
  const electors = parts("electors").flatMap(({ value }) => tryDecode(ElectorateSchema, value)?.electors);
  const ballots = parts("ballot").map(({ value }) => tryDecode(BallotSchema, value));
  if (!record || !electors.every((elector) => !!elector) || !ballots.every((ballot) => !!ballot)) return undefined;
  const status = statusAt(record, timeMillis);
  const unapprovedResult = status === Status.DECIDED ? record.count?.leadingValue : undefined;
  return { record, status, unapprovedResult, electors, ballots: ballots.reverse() };
}

/** receipts.md, The status of a decision. */
function statusAt({ closing, rules, count }: Decision, time: bigint): Status {
  if (closing) return closing.status;
  if (!rules?.ballot) return Status.OPEN;
  const { deadline, commitDeadline } = rules.ballot;
  if (deadline !== undefined && deadline <= time) return statusAfterDeadline(rules, count);
  if (commitDeadline !== undefined) return time < commitDeadline ? Status.COMMITTING : Status.REVEALING;
  return Status.OPEN;
}

function statusAfterDeadline(rules: Decision_Rules, count?: Decision_Count): Status {
  const leading = count?.leading?.weight ?? 0n;
  switch (rules.quorum) {
    case QuorumKind.PLURALITY: {
      const votes = count ? count.votes - count.weightlessVotes : 0;
      return votes > (rules.totalInstances - rules.weightlessInstances) / 2 ? Status.DECIDED : Status.EXPIRED;
    }
    case QuorumKind.GROUPS:
      return leading >= rules.requiredGroups ? Status.DECIDED : Status.EXPIRED;
    default: {
      const total = rules.totalWeight;
      const threshold = rules.quorum === QuorumKind.MAJORITY ? total / 2n + 1n : total - total / 3n;
      if (leading >= threshold) return Status.DECIDED;
      return leading + total - (count?.weight ?? 0n) < threshold ? Status.NO_CONSENSUS : Status.EXPIRED;
    }
  }
}
