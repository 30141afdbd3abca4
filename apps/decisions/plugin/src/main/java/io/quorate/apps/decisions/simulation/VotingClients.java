package io.quorate.apps.decisions.simulation;

import io.quorate.chain.module.Operation;
import io.quorate.crypto.signature.Signer;
import io.quorate.modules.ballots.BallotRule;
import io.quorate.modules.ballots.Commitment;
import io.quorate.modules.decisions.DecisionRules;
import io.quorate.modules.decisions.Electorate;
import io.quorate.modules.decisions.QuorumKind;
import io.quorate.modules.decisions.Weighting;
import io.quorate.modules.decisions.execution.QuorumCalls;
import io.quorate.protocol.types.BlockTime;
import io.quorate.protocol.types.Bytes;
import io.quorate.protocol.types.Transaction;
import io.quorate.simulator.module.ClientContext;
import io.quorate.simulator.time.SeededRandom;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * Simulated voters: open decisions of every kind, vote, and commit and reveal secret ballots. They often act twice, and
 * sometimes contradict earlier votes, act for others, or miss the time for it.
 */
final class VotingClients {
    private static final long PAUSE_MICROS = 60_000;
    private static final int MAX_DECISIONS = 6;

    private final ClientContext clients;
    private final List<Signer> voters;
    private final SeededRandom random;
    private final List<Decision> decisions = new ArrayList<>();
    private int opened;

    private record Decision(String name, DecisionRules rules) {
        boolean isSecret() {
            return rules.ballot() instanceof BallotRule.Secret;
        }
    }

    VotingClients(ClientContext clients) {
        this.clients = clients;
        this.voters = clients.instanceKeys();
        this.random = SeededRandom.of(clients.scenario().seed(), "assembly");
    }

    /** A vote on a topic that nobody has opened, and that changes twice a second. */
    static Transaction voteOnCurrentTopic(ClientContext clients, SeededRandom random) {
        List<Signer> voters = clients.instanceKeys();
        int voter = random.below(voters.size());
        String topic = clients.steadyMember().name("topic " + clients.queue().now() / 500_000);
        // The same voter may vote twice, for different values.
        String value = random.below(4) == 0 ? "no" : "yes";
        return clients.transaction(
                voters.get(voter), QuorumCalls.vote(clients.instance(voter), topic, value, Optional.of(voters.size())));
    }

    void start() {
        clients.afterPause(1 + random.below(PAUSE_MICROS), () -> {
            if (!clients.isStopped()) {
                submitSomething();
                start();
            }
        });
    }

    private void submitSomething() {
        if (decisions.isEmpty() || random.happens(0.15)) {
            open();
            return;
        }
        Decision decision = random.pick(decisions);
        int voter = random.below(voters.size());
        if (random.happens(0.05)) {
            submit(random.below(voters.size()), QuorumCalls.prune(decision.name()));
        } else if (decision.isSecret()) {
            ballot(decision, voter);
        } else {
            // The same voter may vote twice, for the same value or another.
            vote(decision, voter, value());
        }
    }

    private void open() {
        Decision decision = random.happens(0.1) && !decisions.isEmpty()
                ? new Decision(random.pick(decisions).name(), rules())
                : new Decision(clients.steadyMember().name("matter " + opened++), rules());
        decisions.add(decision);
        if (decisions.size() > MAX_DECISIONS) {
            decisions.removeFirst();
        }
        submit(random.below(voters.size()), QuorumCalls.open(decision.name(), decision.rules()));
    }

    private DecisionRules rules() {
        boolean listed = random.happens(0.5);
        int size = random.between(1, voters.size());
        Electorate electorate = listed
                ? new Electorate.Listed(
                        IntStream.range(0, size).mapToObj(clients::instance).toList())
                : new Electorate.Open(size);
        Weighting weighting = listed && random.happens(0.2) ? Weighting.STAKE : Weighting.EQUAL;
        long now = clients.nowMillis();
        BlockTime first = new BlockTime(now + random.between(50L, 3_000L));
        BallotRule ballot = switch (random.below(3)) {
            case 0 -> BallotRule.withoutDeadline();
            case 1 -> new BallotRule.Open(Optional.of(first));
            default -> new BallotRule.Secret(first, new BlockTime(first.millis() + random.between(50L, 3_000L)));
        };
        QuorumKind simple = listed ? QuorumKind.MAJORITY : QuorumKind.PLURALITY;
        return new DecisionRules(
                electorate, random.happens(0.5) ? simple : QuorumKind.SUPERMAJORITY, weighting, ballot);
    }

    private String value() {
        return random.happens(0.3) ? "no" : "yes";
    }

    private void vote(Decision decision, int voter, String value) {
        Optional<Integer> total =
                random.happens(0.1) ? Optional.of(random.between(1, voters.size())) : Optional.empty();
        submit(voter, QuorumCalls.vote(clients.instance(voter), decision.name(), value, total));
    }

    /**
     * Commits or reveals a secret ballot. A voter usually has the same value in all ballots, so that commitment and
     * reveal match.
     */
    private void ballot(Decision decision, int voter) {
        String value = random.happens(0.1) ? value() : voter % 2 == 0 ? "yes" : "no";
        Bytes nonce = Bytes.of(new byte[Commitment.NONCE_BYTES]);
        String instance = clients.instance(voter);
        if (random.happens(0.5)) {
            submit(
                    voter,
                    QuorumCalls.commit(
                            instance,
                            decision.name(),
                            Commitment.of(clients.chain(), decision.name(), instance, value, nonce)));
        } else {
            submit(voter, QuorumCalls.reveal(instance, decision.name(), value, nonce));
        }
    }

    /** Submits an operation. Some are signed by another voter, submitted twice, or about to expire. */
    private void submit(int voter, Operation operation) {
        Signer signer = voters.get(random.happens(0.05) ? random.below(voters.size()) : voter);
        Transaction transaction = random.happens(0.1)
                ? clients.expiring(signer, random.between(0L, 200L), operation)
                : clients.transaction(signer, operation);
        clients.submit(transaction);
        if (random.happens(0.15)) {
            clients.submit(transaction);
        }
    }
}
