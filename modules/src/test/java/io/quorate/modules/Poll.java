package io.quorate.modules;

import static io.quorate.modules.LedgerTestChain.ANNA;
import static io.quorate.modules.LedgerTestChain.BEN;

import io.quorate.chain.module.Operation;
import io.quorate.crypto.hash.Hash;
import io.quorate.crypto.hash.Sha256;
import io.quorate.modules.LedgerQueries.DecisionView;
import io.quorate.modules.ballots.BallotRule;
import io.quorate.modules.ballots.Commitment;
import io.quorate.modules.decisions.Decision.Status;
import io.quorate.modules.decisions.DecisionRules;
import io.quorate.modules.decisions.Electorate;
import io.quorate.modules.decisions.QuorumKind;
import io.quorate.modules.decisions.Weighting;
import io.quorate.modules.quorum.QuorumOperation.CastVote;
import io.quorate.modules.quorum.QuorumOperation.CommitBallot;
import io.quorate.modules.quorum.QuorumOperation.OpenDecision;
import io.quorate.modules.quorum.QuorumOperation.PruneDecision;
import io.quorate.modules.quorum.QuorumOperation.RegisterInstance;
import io.quorate.modules.quorum.QuorumOperation.RevealBallot;
import io.quorate.modules.quorum.QuorumResult;
import io.quorate.protocol.types.BlockTime;
import io.quorate.protocol.types.Bytes;
import io.quorate.protocol.types.Rejection;
import io.quorate.protocol.types.Transaction;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * A test helper for one decision, "lunch". Anna opens it, and Ben's instances vote. Each call executes a block one
 * second after the last.
 */
final class Poll {
    static final String TOPIC = "lunch";

    final LedgerTestChain chain;
    private final BlockTime start;

    Poll(LedgerTestChain chain, String... instances) {
        this.chain = chain;
        for (String id : instances) {
            chain.succeed(BEN, new RegisterInstance(id));
        }
        start = chain.time();
    }

    static Poll of(String... instances) {
        return new Poll(LedgerTestChain.fresh(), instances);
    }

    /** The time this many seconds after the registration of the instances. */
    BlockTime at(int seconds) {
        return start.plus(Duration.ofSeconds(seconds));
    }

    /** Sets the time of the next block, in seconds after the registration of the instances. */
    Poll then(int seconds) {
        chain.nextAt(at(seconds));
        return this;
    }

    static Electorate listed(String... instances) {
        return new Electorate.Listed(List.of(instances));
    }

    static DecisionRules rules(Electorate electorate, QuorumKind quorum) {
        return rules(electorate, quorum, BallotRule.withoutDeadline());
    }

    static DecisionRules rules(Electorate electorate, QuorumKind quorum, BallotRule ballot) {
        return new DecisionRules(electorate, quorum, Weighting.EQUAL, ballot);
    }

    BallotRule until(int seconds) {
        return new BallotRule.Open(Optional.of(at(seconds)));
    }

    BallotRule secret(int commits, int reveals) {
        return new BallotRule.Secret(at(commits), at(reveals));
    }

    Poll open(DecisionRules rules) {
        chain.succeed(ANNA, new OpenDecision(TOPIC, rules));
        return this;
    }

    FailureCode refusedOpen(DecisionRules rules) {
        return chain.fail(ANNA, new OpenDecision(TOPIC, rules));
    }

    /** Casts votes such as {@code a=soup b=stew} and returns the status after them. */
    Status vote(String votes) {
        Status status = Status.OPEN;
        for (String vote : votes.split(" ", -1)) {
            String[] parts = vote.split("=", -1);
            status = ((QuorumResult.Voted) chain.succeed(BEN, cast(parts[0], parts[1]))).status();
        }
        return status;
    }

    FailureCode refusedVote(String instance, String value) {
        return chain.fail(BEN, cast(instance, value));
    }

    static CastVote cast(String instance, String value) {
        return new CastVote(instance, TOPIC, value, Optional.empty());
    }

    /** The fixed nonce of an instance. */
    static Bytes nonce(String instance) {
        return Bytes.of(Sha256.hash(instance.getBytes(StandardCharsets.UTF_8)).toBytes());
    }

    static Hash commitment(String instance, String value) {
        return Commitment.of(LedgerTestChain.CHAIN, TOPIC, instance, value, nonce(instance));
    }

    static CommitBallot committing(String instance, String value) {
        return new CommitBallot(instance, TOPIC, commitment(instance, value));
    }

    static RevealBallot revealing(String instance, String value) {
        return new RevealBallot(instance, TOPIC, value, nonce(instance));
    }

    /** Makes commitments in one block and returns their total number. */
    int commit(String votes) {
        Operation[] operations = List.of(votes.split(" ", -1)).stream()
                .map(vote -> committing(vote.split("=", -1)[0], vote.split("=", -1)[1]))
                .toArray(Operation[]::new);
        return ((QuorumResult.Committed) chain.succeed(BEN, operations)).commitCount();
    }

    FailureCode refusedCommit(String instance, String value) {
        return chain.fail(BEN, committing(instance, value));
    }

    /** Reveals votes in one block and returns the status after them. */
    Status reveal(String votes) {
        Operation[] operations = List.of(votes.split(" ", -1)).stream()
                .map(vote -> revealing(vote.split("=", -1)[0], vote.split("=", -1)[1]))
                .toArray(Operation[]::new);
        return ((QuorumResult.Voted) chain.succeed(BEN, operations)).status();
    }

    FailureCode refusedReveal(String instance, String value) {
        return chain.fail(BEN, revealing(instance, value));
    }

    /** The code with which nodes withhold a transaction while the last finalized block has this time. */
    Optional<String> withheldAt(int seconds, Transaction transaction) {
        return chain.ledger()
                .checkAdmission(chain.state(), at(seconds), transaction)
                .map(Rejection::code);
    }

    FailureCode refusedPrune() {
        return chain.fail(ANNA, new PruneDecision(TOPIC));
    }

    DecisionView view() {
        return chain.decision(TOPIC).orElseThrow();
    }

    /** The decision at a later time, if there are no blocks until then. */
    DecisionView viewAt(int seconds) {
        return chain.queries().decision(TOPIC, at(seconds)).orElseThrow();
    }
}
