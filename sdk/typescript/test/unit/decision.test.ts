import assert from "node:assert/strict";
import { test } from "node:test";
import { create } from "@bufbuild/protobuf";
import { QuorumKind, Status } from "@quorate/client";
import { DecisionSchema } from "@quorate/client/proto/quorum";
import { EntryClaimSchema } from "@quorate/client/proto/wire";
import { encode } from "#internal/protobuf";
import { readDecision } from "#internal/receipt/decision";

/** The status at its deadline of a plurality of five electors, of which three have no weight. */
function statusOfPlurality(votes: number, weightlessVotes: number): Status | undefined {
  const value = encode(DecisionSchema, {
    rules: { quorum: QuorumKind.PLURALITY, totalInstances: 5, weightlessInstances: 3, ballot: { deadline: 10n } },
    count: { votes, weightlessVotes },
  });
  return readDecision(create(EntryClaimSchema, { value }), 10n)?.status;
}

test("only electors with weight count towards the quorum of a plurality", () => {
  assert.equal(statusOfPlurality(4, 3), Status.EXPIRED);
  assert.equal(statusOfPlurality(2, 0), Status.DECIDED);
});
