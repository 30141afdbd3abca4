package io.quorate.simulator.cluster;

import io.quorate.crypto.signature.Signer;
import io.quorate.protocol.replica.Replica;
import io.quorate.protocol.types.Round;
import io.quorate.protocol.types.SigningState;
import io.quorate.protocol.types.ValidatorIndex;
import io.quorate.protocol.types.ValidatorSet;
import io.quorate.protocol.types.Vote;
import io.quorate.protocol.types.VoteSubject;
import io.quorate.simulator.check.Checker;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/**
 * Finds votes that a node sent earlier and that its journal lacks after a restart, and the nodes that can report them.
 * See consensus.md, Before the first vote of a process: if enough others held such a vote all the time, the node must
 * have it in its journal before its first new vote. Uses only the votes that left the node and those that other nodes
 * hold.
 */
final class LostVotes {
    private final World world;
    private final SimulatedNode node;
    private final Map<VoteSubject, Set<Witness>> missing = new LinkedHashMap<>();
    /**
     * Votes signed before the disk was replaced. The new disk may lack the certificates and blocks that justify them.
     */
    private final Set<VoteSubject> beforeReplacement = new LinkedHashSet<>();

    /** A node between two restarts. After a restart it may have forgotten the votes that it held. */
    private record Witness(int number, int incarnation) implements Comparable<Witness> {
        @Override
        public int compareTo(Witness other) {
            int byNumber = Integer.compare(number, other.number);
            return byNumber != 0 ? byNumber : Integer.compare(incarnation, other.incarnation);
        }
    }

    LostVotes(World world, SimulatedNode node) {
        this.world = world;
        this.node = node;
    }

    /** Wraps a signer, to run the check before each signature. */
    Signer watched(Signer signer) {
        return Signer.of(signer.publicKey(), message -> {
            signing();
            return signer.sign(message);
        });
    }

    /** The node starts with the content of its disk. */
    void starting() {
        missing.clear();
        for (VoteSubject subject : checker().sentBy(node.validator())) {
            if (!node.journal().durable().isDurable(subject)) {
                missing.put(subject, new TreeSet<>());
            }
        }
        if (missing.isEmpty()) {
            return;
        }
        for (SimulatedNode other : world.honest()) {
            other.replica().filter(replica -> other != node).ifPresent(replica -> ask(other, replica));
        }
    }

    private void ask(SimulatedNode other, Replica replica) {
        Round finalized = replica.snapshot().finalizedRound();
        Set<VoteSubject> held = new LinkedHashSet<>();
        ValidatorSet set = replica.snapshot().epoch().set();
        for (ValidatorIndex index : set.indexes()) {
            if (world.keys().validator(set.get(index).key()) == node.validator()) {
                replica.votesOf(index).stream().map(Vote::subject).forEach(held::add);
            }
        }
        missing.forEach((subject, witnesses) -> {
            // A node holds no votes below its finalized round, but lets no other node sign before that has finalized as
            // much.
            if (held.contains(subject) || !subject.round().isAfter(finalized)) {
                witnesses.add(new Witness(other.number(), other.incarnation()));
            }
        });
    }

    /** The disk of the node was replaced. */
    void diskReplaced() {
        beforeReplacement.addAll(checker().sentBy(node.validator()));
        // A vote may have been written, and so copied to the new disk, without being sent before the kill.
        beforeReplacement.addAll(node.journal().durable().votes());
    }

    /**
     * Whether a vote was signed before the disk was replaced. It may be sent again although the disk lacks what
     * justifies it.
     */
    boolean isOlderThanDisk(VoteSubject subject) {
        return beforeReplacement.contains(subject);
    }

    /** The node is about to sign: before its first new vote, checks that it knows the votes it sent earlier. */
    void signing() {
        if (missing.isEmpty() || !node.replica().map(LostVotes::signs).orElse(false)) {
            return;
        }
        Round finalized = node.replica().orElseThrow().snapshot().finalizedRound();
        missing.forEach((subject, witnesses) -> {
            if (subject.round().isAfter(finalized) && !node.journal().isWritten(subject)) {
                checker().forgot(node.validator(), subject, isKnownToEveryQuorum(subject, witnesses));
            }
        });
        missing.clear();
    }

    private static boolean signs(Replica replica) {
        return replica.snapshot().signing() == SigningState.SIGNING;
    }

    /** Whether every quorum contains a node that held the vote all the time. */
    private boolean isKnownToEveryQuorum(VoteSubject subject, Set<Witness> witnesses) {
        ValidatorSet set = world.machines().stream()
                .flatMap(one -> one.set(subject.round().epoch()).stream())
                .findFirst()
                .orElseThrow();
        List<Integer> reliable = witnesses.stream()
                .map(witness -> world.machine(witness.number()))
                .filter(one -> witnesses.contains(new Witness(one.number(), one.incarnation())))
                .map(SimulatedNode::validator)
                .toList();
        long total = 0;
        long others = 0;
        for (ValidatorIndex index : set.indexes()) {
            long power = set.get(index).power().units();
            total += power;
            others += reliable.contains(world.keys().validator(set.get(index).key())) ? 0 : power;
        }
        return 3 * others < 2 * total;
    }

    private Checker checker() {
        return world.checker();
    }
}
