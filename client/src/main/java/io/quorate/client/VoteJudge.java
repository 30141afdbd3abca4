package io.quorate.client;

import io.quorate.client.JudgedVote.Verdict;
import io.quorate.crypto.signature.SignatureScheme;
import io.quorate.modules.decisions.SignedBallot;
import io.quorate.modules.statements.Request;
import io.quorate.protocol.types.ChainId;
import io.quorate.protocol.types.Genesis;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * Decides whether a policy counts a vote. It builds the statement itself and verifies its signature, so the verdict does
 * not rest on the validators' word that somebody voted.
 *
 * @param scheme the scheme that genesis names
 */
record VoteJudge(Genesis genesis, SignatureScheme scheme, Policy policy) {
    JudgedVote judge(SignedBallot ballot, Request request, Expectation expected) {
        return new JudgedVote(ballot, verdict(ballot, request, expected));
    }

    private Verdict verdict(SignedBallot ballot, Request request, Expectation expected) {
        Optional<ChainId> predecessor = genesis.restart().map(Genesis.Restart::chain);
        if (!ballot.chain().equals(genesis.chain()) && !predecessor.equals(Optional.of(ballot.chain()))) {
            return Verdict.OTHER_CHAIN;
        }
        if (!ballot.signature().verifies(ballot.statement(expected.topic(), request), scheme)) {
            return Verdict.BAD_SIGNATURE;
        }
        if (ballot.withdrawal().isPresent()) {
            return Verdict.WITHDRAWN;
        }
        if (!ballot.value().equals(expected.value())) {
            return Verdict.OTHER_VALUE;
        }
        Optional<Approver> approver = policy.approver(ballot.voter());
        if (approver.isEmpty()) {
            return Verdict.NOT_IN_POLICY;
        }
        List<Approver.Key> periods = approver.get().keys().stream()
                .filter(key -> key.key().equals(ballot.signature().key()))
                .toList();
        if (periods.isEmpty()) {
            return Verdict.UNKNOWN_KEY;
        }
        Instant time = Instant.ofEpochMilli(ballot.time().millis());
        return periods.stream().anyMatch(key -> key.isValidAt(time)) ? Verdict.COUNTS : Verdict.KEY_NOT_VALID;
    }
}
