package io.quorate.cli.approvals;

import io.quorate.api.rpc.DecisionJson;
import io.quorate.modules.BuiltInQueries.DecisionView;
import io.quorate.modules.BuiltInQueries.SignedView;
import io.quorate.modules.decisions.SignedBallot;
import io.quorate.modules.statements.Request;
import io.quorate.protocol.types.BlockHeader;
import java.util.Optional;

/** A signed decision, as a verified receipt has it after a block. */
record ProvenRequest(BlockHeader block, DecisionView decision, SignedView signed) {
    Request request() {
        return signed.request();
    }

    Optional<SignedBallot> ballot(String voter) {
        return signed.ballots().stream()
                .filter(ballot -> ballot.voter().equals(voter))
                .findFirst();
    }

    DecisionJson toJson() {
        return DecisionJson.whole(decision);
    }
}
