package io.quorate.protocol.evidence;

import io.quorate.crypto.signature.PublicKey;
import io.quorate.protocol.ingress.EpochSets;
import io.quorate.protocol.ingress.VerificationResult;
import io.quorate.protocol.ingress.Verifier;
import io.quorate.protocol.receipt.TrustedBlock;
import io.quorate.protocol.types.BlockHeader;
import io.quorate.protocol.types.BlockId;
import io.quorate.protocol.types.Certificate;
import io.quorate.protocol.types.Epoch;
import io.quorate.protocol.types.Evidence;
import io.quorate.protocol.types.Height;
import io.quorate.protocol.types.Round;
import io.quorate.protocol.types.Validator;
import io.quorate.protocol.types.ValidatorSet;
import io.quorate.protocol.types.VotingPower;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Compares the certificates that several nodes hold, and finds the validators that signed contradicting ones. See
 * consensus.md, Evidence (accountable safety).
 *
 * <p>If two nodes hold different final blocks, there is a round with two contradicting certificates. Their common
 * signers have at least a third of the power. All certificates are verified, so that forged ones accuse nobody.
 *
 * <p>Not thread-safe. Reads round by round, with one page of certificates per node in memory.
 */
public final class Forensics {
    private static final int PAGE_SIZE = 256;
    /** Maximum number of epochs that are searched for a height at which two nodes both hold a block. */
    private static final int MAX_EPOCHS = 100_000;

    private final List<Witness> nodes;
    private final ValidatorSet first;
    private final Optional<TrustedSet> trusted;
    private final Verifier verifier;
    private final Map<PublicKey, Finding> findings = new LinkedHashMap<>();

    /**
     * A guilty validator, with the first evidence found against it, which may accuse others too.
     *
     * @param power the validator's voting power in the epoch of the evidence
     * @param total the total voting power in that epoch
     */
    public record Finding(PublicKey validator, Evidence evidence, VotingPower power, VotingPower total) {}

    /**
     * A fork between the finalized chains of two nodes: the lowest height at which they hold different blocks. The real
     * fork may be lower, if one of them has removed old blocks.
     */
    public record Fork(Height height, int first, BlockId ofFirst, int second, BlockId ofSecond) {}

    /**
     * The result of a comparison.
     *
     * @param forks for each node, the fork to the first node before it in the list whose chain differs
     * @param findings one for each guilty validator, in the order of rounds
     */
    public record Report(List<Fork> forks, List<Finding> findings) {
        public Report {
            forks = List.copyOf(forks);
            findings = List.copyOf(findings);
        }

        /** Whether the guilty validators of some epoch hold at least a third of its power. */
        public boolean implicatesOneThird() {
            Map<Epoch, VotingPower> named = new TreeMap<>();
            for (Finding finding : findings) {
                VotingPower sum = named.merge(finding.evidence().round().epoch(), finding.power(), VotingPower::plus);
                if (Math.multiplyExact(3, sum.units()) >= finding.total().units()) {
                    return true;
                }
            }
            return false;
        }
    }

    /** The validator set that a trusted block names, and an epoch in which it votes. */
    public record TrustedSet(Epoch epoch, ValidatorSet set) {
        /**
         * Empty if no node has the block and that set. Both are checked by their hashes, so any node may supply them.
         */
        public static Optional<TrustedSet> find(List<Witness> nodes, TrustedBlock trustedBlock) {
            return nodes.stream()
                    .flatMap(node -> node.header(trustedBlock.height()).stream())
                    .filter(trustedBlock::is)
                    .findFirst()
                    .flatMap(header -> named(nodes, header));
        }

        private static Optional<TrustedSet> named(List<Witness> nodes, BlockHeader header) {
            Epoch own = header.epoch();
            Epoch epoch = header.nextValidators().equals(header.validators()) ? own : own.next();
            return nodes.stream()
                    .flatMap(node -> Stream.concat(node.epoch(own).stream(), node.epoch(own.next()).stream()))
                    .map(Witness.Start::set)
                    .filter(set -> set.hash().equals(header.nextValidators()))
                    .findFirst()
                    .map(set -> new TrustedSet(epoch, set));
        }

        /** Whether the set of an epoch is verified from this one. Earlier ones can only be verified from genesis. */
        public boolean covers(Epoch other) {
            return !other.isBefore(epoch);
        }
    }

    private Forensics(List<Witness> nodes, ValidatorSet first, Optional<TrustedSet> trusted, Verifier verifier) {
        this.trusted = trusted;
        this.nodes = List.copyOf(nodes);
        this.first = first;
        this.verifier = verifier;
    }

    /**
     * Compares the data of nodes of one chain, and verifies the evidence that the chain holds.
     *
     * @param first the validator set of the first epoch, from genesis
     */
    public static Report examine(List<Witness> nodes, ValidatorSet first, Verifier verifier) {
        return examine(nodes, first, Optional.empty(), verifier);
    }

    /**
     * The same, with the validator sets verified from a trusted one where it {@linkplain TrustedSet#covers covers}
     * them.
     */
    public static Report examine(
            List<Witness> nodes, ValidatorSet first, Optional<TrustedSet> trusted, Verifier verifier) {
        Forensics forensics = new Forensics(nodes, first, trusted, verifier);
        forensics.readRecorded();
        forensics.compareRounds();
        List<Fork> forks = new ArrayList<>();
        for (int other = 1; other < nodes.size(); other++) {
            for (int one = 0; one < other; one++) {
                Optional<Fork> fork = fork(nodes, one, other);
                if (fork.isPresent()) {
                    forks.add(fork.get());
                    break;
                }
            }
        }
        return new Report(forks, List.copyOf(forensics.findings.values()));
    }

    // ---- forks

    /** Finds the first difference by binary search, since equal blocks have equal ancestors. */
    private static Optional<Fork> fork(List<Witness> nodes, int first, int second) {
        long low = 0;
        long high = highest(nodes.get(first), nodes.get(second));
        if (high < 0 || differing(nodes, first, second, high).isEmpty()) {
            return Optional.empty();
        }
        while (low < high) {
            long middle = low + (high - low) / 2;
            if (differing(nodes, first, second, middle).isPresent()) {
                high = middle;
            } else {
                low = middle + 1;
            }
        }
        return differing(nodes, first, second, high);
    }

    /** The highest height at which both hold a block; -1 if there is none. */
    private static long highest(Witness one, Witness other) {
        long top = Math.min(top(one), top(other));
        if (top >= Math.max(one.oldest().number(), other.oldest().number())) {
            return top;
        }
        // One node has removed all blocks up to the other's head, except the last block of each epoch.
        long highest = -1;
        Epoch epoch = Epoch.ZERO.next();
        long height = start(one, epoch);
        // Heights must increase, and the number of epochs is limited, since a malicious node may report anything.
        while (height <= top && height > highest && epoch.number() < MAX_EPOCHS) {
            highest = height;
            epoch = epoch.next();
            height = start(one, epoch);
        }
        return highest;
    }

    /** The height of the previous epoch's last block; {@code Long.MAX_VALUE} if the epoch has not begun. */
    private static long start(Witness node, Epoch epoch) {
        return node.epoch(epoch).map(start -> start.height().number()).orElse(Long.MAX_VALUE);
    }

    private static long top(Witness node) {
        return node.head().map(Height::number).orElse(-1L);
    }

    private static Optional<Fork> differing(List<Witness> nodes, int first, int second, long height) {
        Height at = new Height(height);
        Optional<BlockId> one = nodes.get(first).header(at).map(BlockHeader::id);
        Optional<BlockId> other = nodes.get(second).header(at).map(BlockHeader::id);
        return one.isPresent() && other.isPresent() && !one.get().equals(other.get())
                ? Optional.of(new Fork(at, first, one.get(), second, other.get()))
                : Optional.empty();
    }

    // ---- rounds

    private Function<Epoch, Optional<ValidatorSet>> sets(Witness node) {
        ProvenSets early = new ProvenSets(node, Epoch.ZERO.next(), first, verifier);
        if (trusted.isEmpty()) {
            return early::of;
        }
        TrustedSet start = trusted.get();
        ProvenSets late = new ProvenSets(node, start.epoch(), start.set(), verifier);
        return epoch -> (start.covers(epoch) ? late : early).of(epoch);
    }

    /** Reads a node's certificates page by page, in the order of their rounds. */
    private static final class Reader {
        private final Witness node;
        private final Function<Epoch, Optional<ValidatorSet>> sets;
        private List<Certificate> page;
        private int next;

        Reader(Witness node, Function<Epoch, Optional<ValidatorSet>> sets) {
            this.node = node;
            this.sets = sets;
            this.page = node.certificates(Round.GENESIS, PAGE_SIZE);
        }

        Optional<Round> round() {
            return next < page.size() ? Optional.of(page.get(next).round()) : Optional.empty();
        }

        /** Reads the certificates of a round, if that is the next one. */
        List<Certificate> take(Round round) {
            List<Certificate> taken = new ArrayList<>();
            while (round().filter(round::equals).isPresent()) {
                taken.add(page.get(next++));
                if (next == page.size()) {
                    // The next page begins with the same round again, in case that it has more certificates.
                    page = node.certificates(round, PAGE_SIZE).stream()
                            .filter(certificate -> !taken.contains(certificate))
                            .toList();
                    next = 0;
                }
            }
            return taken;
        }
    }

    /** The chain keeps the proof of a penalty longer than nodes keep certificates. */
    private void readRecorded() {
        for (Witness node : nodes) {
            Function<Epoch, Optional<ValidatorSet>> sets = sets(node);
            node.recorded().stream()
                    .sorted(Comparator.comparing(Evidence::round))
                    .forEach(evidence -> sets.apply(evidence.round().epoch()).ifPresent(set -> find(evidence, set)));
        }
    }

    private record Held(Certificate certificate, ValidatorSet set) {}

    private void compareRounds() {
        List<Reader> readers =
                nodes.stream().map(node -> new Reader(node, sets(node))).toList();
        Optional<Round> round = lowestRound(readers);
        while (round.isPresent()) {
            List<Held> held = new ArrayList<>();
            for (Reader reader : readers) {
                for (Certificate certificate : reader.take(round.get())) {
                    reader.sets
                            .apply(round.get().epoch())
                            .filter(set -> certificate.signers().setSize() == set.size())
                            .ifPresent(set -> held.add(new Held(certificate, set)));
                }
            }
            compare(held);
            round = lowestRound(readers);
        }
    }

    private static Optional<Round> lowestRound(Collection<Reader> readers) {
        return readers.stream().flatMap(reader -> reader.round().stream()).min(Round::compareTo);
    }

    private void compare(List<Held> held) {
        for (int i = 0; i < held.size(); i++) {
            for (int j = i + 1; j < held.size(); j++) {
                Held one = held.get(i);
                Held other = held.get(j);
                if (one.set().equals(other.set())) {
                    Evidence.of(one.certificate(), other.certificate()).ifPresent(proof -> find(proof, one.set()));
                }
            }
        }
    }

    private void find(Evidence evidence, ValidatorSet set) {
        List<Validator> newlyAccused = evidence.accused().stream()
                .filter(index -> index.number() < set.size())
                .map(set::get)
                .filter(accused -> !findings.containsKey(accused.key()))
                .toList();
        EpochSets sets = EpochSets.of(evidence.round().epoch(), set);
        if (!newlyAccused.isEmpty() && verifier.evidence(evidence, sets) instanceof VerificationResult.Accepted<?>) {
            newlyAccused.forEach(accused ->
                    findings.put(accused.key(), new Finding(accused.key(), evidence, accused.power(), set.total())));
        }
    }
}
