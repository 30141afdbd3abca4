package io.quorate.apps.approvals.cli;

import io.quorate.api.text.Quoted;
import io.quorate.apps.approvals.client.AttemptJson;
import io.quorate.modules.approvals.Attempt;
import io.quorate.modules.approvals.PolicyState;
import io.quorate.modules.approvals.Verdicts;
import io.quorate.modules.proto.ApprovalsProto.AttemptId;
import io.quorate.node.errors.OperatorException;
import io.quorate.protocol.types.BlockTime;
import java.util.List;
import java.util.Optional;

/**
 * A policy as a verified receipt has it. Its current version descends from the pin by signed amendments.
 *
 * @param attempts those of the name that the receipt is about, with valid signatures: see {@link PolicyState#latest}
 * @param now the time of this machine's clock or of the receipt's block, whichever is later
 */
record ProvenPolicy(PolicyState state, List<Attempt> attempts, BlockTime now) {

    /** @throws OperatorException if the name has no attempt */
    Attempt last(String name, boolean amendment) {
        if (attempts.isEmpty()) {
            throw OperatorException.failure(
                    "the policy " + state.name() + " has no " + (amendment ? "amendment " : "request ")
                            + Quoted.of(name) + ": quorate approval list --waiting shows what waits"
                            + (amendment ? "" : "; for an amendment, add --amendment"));
        }
        return attempts.getLast();
    }

    Optional<Attempt> attempt(AttemptId id) {
        return attempts.stream().filter(attempt -> attempt.id().equals(id)).findFirst();
    }

    AttemptJson describe(Attempt attempt) {
        return AttemptJson.of(attempt, Verdicts.of(attempt, now));
    }
}
