package io.quorate.simulator.check;

import io.quorate.chain.store.TableReader;
import io.quorate.protocol.consensus.ConsensusConfig;
import io.quorate.protocol.evidence.Offence;
import io.quorate.protocol.mempool.MempoolConfig;
import io.quorate.protocol.port.ReadableState;
import io.quorate.protocol.port.SigningJournal;
import io.quorate.protocol.replica.ReplicaSnapshot;
import io.quorate.protocol.types.Block;
import io.quorate.protocol.types.BlockId;
import io.quorate.protocol.types.Certificate;
import io.quorate.protocol.types.Epoch;
import io.quorate.protocol.types.Evidence;
import io.quorate.protocol.types.Genesis;
import io.quorate.protocol.types.Height;
import io.quorate.protocol.types.Misbehaviour;
import io.quorate.protocol.types.Parameters;
import io.quorate.protocol.types.Round;
import io.quorate.protocol.types.Transaction;
import io.quorate.protocol.types.TransactionId;
import io.quorate.protocol.types.TransactionResult;
import io.quorate.protocol.types.ValidatorIndex;
import io.quorate.protocol.types.ValidatorSet;
import io.quorate.protocol.types.VoteKind;
import io.quorate.protocol.types.VoteSubject;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.IntPredicate;
import java.util.function.Predicate;

/**
 * Checks the invariants of a run from outside, and throws a {@link Violation} when one does not hold. Receives the
 * events of honest nodes only. Compares the messages that left a node and the blocks that it finalized, and trusts no
 * state of the node itself.
 */
public final class Checker {
    private static final int MAX_ROUNDS = 8_192;
    private static final int MAX_OFFENCES = 512;

    private final List<NodeRecord> nodes = new ArrayList<>();
    /** By the first epoch in which they apply. */
    private final TreeMap<Epoch, Parameters> parameters = new TreeMap<>();

    private final ChainCheck chain;
    private final ProposalCheck proposalCheck;
    private final TreeMap<Round, Certified> certified = new TreeMap<>();
    /** Proven equivocations with a description of the proof; limited in number. */
    private final Map<Offence, String> proven = new LinkedHashMap<>();

    private final IntPredicate honest;
    /**
     * Whether certificates or chains contradicted each other. Some invariants are not guaranteed any more after that.
     */
    private boolean agreementLost;

    private boolean resultsDiffer;

    /** What the checker knows of one node. */
    private static final class NodeRecord {
        private final LatestVotes signed = new LatestVotes();
        /**
         * The rounds in which the node lost a vote with its disk and no other node had to report it. In these rounds it
         * may contradict itself.
         */
        private final Set<Round> forgotten = new LinkedHashSet<>();
        /** The equivocations that the node was sent, whether or not it detected them. */
        private final ObservedEquivocations observed = new ObservedEquivocations();

        private Round entered = Round.GENESIS;
        /** The height up to which the node reported blocks to its clients since it started. */
        private Height reported = Height.ZERO;
        /** The highest height that the node reported before its latest start. */
        private Height reportedBefore = Height.ZERO;
    }

    private static final class Certified {
        private Optional<VoteSubject> notarized = Optional.empty();
        private Optional<VoteSubject> finalized = Optional.empty();
        private boolean nullified;
    }

    /** Creates a checker for a number of nodes, some of them honest, with the checks of the applications. */
    public Checker(
            Genesis genesis,
            int nodes,
            IntPredicate honest,
            Predicate<Transaction> validSignature,
            Predicate<Transaction> createdByNode,
            List<BlockCheck> applications) {
        parameters.put(Epoch.ZERO, genesis.parameters());
        this.chain = new ChainCheck(genesis, this::parameters, validSignature, createdByNode, applications);
        this.honest = honest;
        this.proposalCheck = new ProposalCheck(honest);
        for (int i = 0; i < nodes; i++) {
            this.nodes.add(new NodeRecord());
        }
    }

    /**
     * Agreement was violated and reported: turns off the invariants that may fail as a consequence.
     *
     * <p>With too many Byzantine validators, certificates can contradict each other, and nodes can finalize different
     * blocks. A node that learns of a finalization against its own stops. After a fork, blocks no longer follow each
     * other in one chain. Epochs of the same number may have different validator sets, so that a round may have two
     * leaders, and honest nodes may penalize each other.
     *
     * <p>All other invariants depend on one node or on signatures alone. They hold with any number of Byzantine
     * validators: no honest node contradicts itself, is proven guilty or punished, sends a vote that is not durable,
     * or loses a block that it reported.
     */
    public void agreementIsLost() {
        agreementLost = true;
    }

    /** The chain names the parameters of an epoch. Without this call, those of the epoch before apply. */
    public void epochBegins(Epoch epoch, Parameters named) {
        parameters.put(epoch, named);
    }

    /** The parameters of an epoch that has begun. */
    public Parameters parameters(Epoch epoch) {
        return parameters.floorEntry(epoch).getValue();
    }

    /** Checks the rules by which a node runs its current epoch. */
    public void checkRules(int node, ReplicaSnapshot snapshot) {
        Epoch epoch = snapshot.round().epoch();
        if (!snapshot.rules().parameters().equals(parameters(epoch))) {
            throw new Violation(
                    Invariant.EPOCH_RULES,
                    "node " + node + " runs epoch " + epoch + " with "
                            + snapshot.rules().parameters() + ", not " + parameters(epoch));
        }
        if (!snapshot.rules().isSupported()
                && sentBy(node).stream()
                        .anyMatch(vote -> !epoch.isAfter(vote.round().epoch()))) {
            throw new Violation(
                    Invariant.EPOCH_RULES, "node " + node + " votes in epoch " + epoch + " without its upgrade");
        }
    }

    /** A client submitted a transaction. */
    public void submitted(Transaction transaction) {
        chain.submitted(transaction);
    }

    /** A node sent a vote of its own. Checks the hypotheses H1 to H3, and that the vote is durable. */
    public void sent(int node, VoteSubject subject, boolean durable) {
        LatestVotes signed = nodes.get(node).signed;
        if (!hasForgotten(node, subject.round())) {
            Contradictions.check("node " + node, signed.of(subject.round()), subject);
        }
        signed.add(subject);
        if (!durable) {
            throw new Violation(
                    Invariant.PERSIST_BEFORE_SEND,
                    "node " + node + " sent " + subject + ", which a crash would make it forget");
        }
    }

    /** Whether a node sent this vote of its own before, in one of its latest rounds. */
    public boolean hasSent(int node, VoteSubject subject) {
        return nodes.get(node).signed.has(subject);
    }

    /** The votes of its own that a node sent in its latest rounds. */
    public List<VoteSubject> sentBy(int node) {
        return nodes.get(node).signed.subjects();
    }

    /**
     * A node begins to sign although its journal lacks a vote that it had sent. {@code reported} says whether other
     * nodes had to report that vote to it.
     */
    public void forgot(int node, VoteSubject subject, boolean reported) {
        // consensus.md, Before the first vote of a process
        if (reported) {
            throw new Violation(
                    Invariant.HONEST_SIGNING,
                    "node " + node + " signs again without knowing its " + subject
                            + ", which others held all the time");
        }
        nodes.get(node).forgotten.add(subject.round());
    }

    /** Whether a node lost a vote that nobody had to report to it, so that it may be punished although it is honest. */
    public boolean hasLostVotes(int node) {
        return !nodes.get(node).forgotten.isEmpty();
    }

    private boolean hasForgotten(int node, Round round) {
        return nodes.get(node).forgotten.contains(round);
    }

    /**
     * A node sent a new nullify vote after the network healed. {@code faultFree} says whether all nodes are honest and
     * the network is fast. Then no view is given up, except that of a leader that has just come back.
     */
    public void nullified(int node, VoteSubject nullify, boolean faultFree) {
        if (faultFree && !wasLeaderSilent(nullify.round())) {
            throw new Violation(
                    Invariant.NO_SPURIOUS_TIMEOUT,
                    "node " + node + " sent " + nullify + " though all nodes are honest and the network is fast");
        }
    }

    /** consensus.md, Silent leaders: the view of a leader that was silent for some views is skipped at once. */
    private boolean wasLeaderSilent(Round round) {
        Optional<Integer> leader = proposalCheck.leader(round);
        Optional<Round> from = proposalCheck.before(round, ConsensusConfig.SKIP_AFTER_VIEWS);
        Optional<Round> to = proposalCheck.before(round, ConsensusConfig.SKIP_AFTER_VIEWS / 2);
        if (leader.isEmpty() || from.isEmpty() || to.isEmpty()) {
            return false;
        }
        return !hasSentBetween(leader.get(), from.get(), to.get());
    }

    private boolean hasSentBetween(int node, Round from, Round to) {
        return sentBy(node).stream()
                .map(VoteSubject::round)
                .anyMatch(round -> !from.isAfter(round) && !round.isAfter(to));
    }

    /** From now on a proposal of an honest leader may be found invalid, since a module is not deterministic. */
    public void expectDifferentResults() {
        resultsDiffer = true;
    }

    /** A node found the proposal of a round's leader invalid. This may happen before any node entered the round. */
    public void invalid(int node, Round round, Block block, String reason) {
        if (agreementLost || resultsDiffer) {
            return;
        }
        proposalCheck.invalid(
                round, "node " + node + " finds " + block + ", proposed in round " + round + ", invalid: " + reason);
    }

    /** A node found a proposal invalid in a round whose leader is known. */
    public void invalid(int node, int leader, Round round, Block block, String reason) {
        led(round, leader);
        invalid(node, round, block, reason);
    }

    /** Returns a recent round and the rounds that were entered after it, each with its leader. */
    public SortedMap<Round, Integer> leadersFrom(Round first) {
        return proposalCheck.leadersFrom(first);
    }

    /** The latest round that a node has entered. */
    public Round latestRound() {
        return proposalCheck.latest();
    }

    /** The first nullified round of some leaders, from some views after a round on. */
    public Optional<Round> firstLostView(Round since, int skippedViews, IntPredicate leaders) {
        return proposalCheck.from(since).entrySet().stream()
                .skip(skippedViews)
                .filter(led -> leaders.test(led.getValue()))
                .map(Map.Entry::getKey)
                .filter(round -> Optional.ofNullable(certified.get(round))
                        .filter(seen -> seen.nullified)
                        .isPresent())
                .findFirst();
    }

    /** Records the leader of a round. */
    public void led(Round round, int leader) {
        if (!agreementLost) {
            proposalCheck.led(round, leader);
        }
    }

    /** A node's safety rules refused a vote that it wanted to sign. */
    public void refused(int node, VoteSubject subject, String reason) {
        if (honest.test(node)) {
            throw new Violation(
                    Invariant.HONEST_SIGNING, "node " + node + " wanted to sign " + subject + ": refused, " + reason);
        }
    }

    /** A node entered a round. */
    public void entered(int node, Round round) {
        if (!round.isAfter(nodes.get(node).entered)) {
            throw new Violation(
                    Invariant.MONOTONICITY,
                    "node " + node + " entered round " + round + " after round " + nodes.get(node).entered);
        }
        nodes.get(node).entered = round;
        nodes.get(node).observed.entered(round);
    }

    /** Whether a node must accept and keep a vote of this round if it arrives now. */
    public boolean mustAccept(int node, Round round) {
        return nodes.get(node).observed.mustAccept(round);
    }

    /**
     * Whether a node must accept a proposal of this round if it arrives now: it is in that epoch, and the proposer
     * leads the round.
     */
    public boolean mustAccept(int node, Round round, int proposer) {
        return nodes.get(node).observed.isIn(round.epoch())
                && mustAccept(node, round)
                && proposalCheck.isLedBy(round, proposer);
    }

    /** Whether a node has received this vote. */
    public boolean hasReceived(int node, VoteSubject subject, ValidatorIndex validator) {
        return nodes.get(node).observed.holds(subject, validator);
    }

    /** A node received a vote of a Byzantine validator, in a step that has ended. */
    public void received(int node, VoteSubject subject, ValidatorIndex validator) {
        nodes.get(node).observed.received(subject, validator);
    }

    /** A node ended a step: equivocations of rounds that it has entered are proven from now on. */
    public void stepped(int node) {
        for (Offence offence : nodes.get(node).observed.due()) {
            prove(offence, "what node " + node + " was sent");
        }
    }

    /** Checks that a certificate has a quorum, by the powers of its epoch's set. */
    public void checkQuorum(int node, Certificate certificate, ValidatorSet set) {
        // consensus.md, Powers and quorums: computed here, not by the code under test
        BigInteger power = BigInteger.ZERO;
        BigInteger total = BigInteger.ZERO;
        for (ValidatorIndex index : set.indexes()) {
            BigInteger units = BigInteger.valueOf(set.get(index).power().units());
            total = total.add(units);
            power = certificate.signers().contains(index) ? power.add(units) : power;
        }
        if (power.multiply(BigInteger.valueOf(3)).compareTo(total.multiply(BigInteger.TWO)) < 0) {
            throw new Violation(
                    Invariant.QUORUM,
                    "node " + node + " takes " + power + " of " + total + " for a quorum of " + certificate.subject());
        }
    }

    /** A node formed or received a certificate. */
    public void certified(int node, Certificate certificate) {
        VoteSubject subject = certificate.subject();
        Certified round = certified.computeIfAbsent(subject.round(), unknown -> new Certified());
        if (certified.size() > MAX_ROUNDS) {
            certified.pollFirstEntry();
        }
        switch (subject.kind()) {
            case NOTARIZE -> {
                compare(node, round.notarized, subject);
                compare(node, round.finalized.map(other -> other.as(VoteKind.NOTARIZE)), subject);
                round.notarized = Optional.of(subject);
            }
            case FINALIZE -> {
                compare(node, round.finalized, subject);
                compare(node, round.notarized, subject.as(VoteKind.NOTARIZE));
                round.finalized = Optional.of(subject);
            }
            case NULLIFY -> round.nullified = true;
        }
        if (round.nullified && round.finalized.isPresent() && !agreementLost) {
            throw new Violation(
                    Invariant.EXCLUSION,
                    "round " + subject.round() + " is both nullified and finalized, as node " + node + " sees");
        }
    }

    private void compare(int node, Optional<VoteSubject> before, VoteSubject now) {
        before.filter(subject -> !agreementLost && !subject.equals(now)).ifPresent(other -> {
            throw new Violation(Invariant.EXCLUSION, "node " + node + " holds " + now + ", another holds " + other);
        });
    }

    /** A node reported a finalized block to its clients. */
    public void finalized(int node, Block block, List<TransactionResult> results) {
        Height reported = nodes.get(node).reported;
        if (!block.height().equals(reported.next())) {
            throw new Violation(
                    Invariant.MONOTONICITY, "node " + node + " finalized " + block + " after height " + reported);
        }
        nodes.get(node).reported = block.height();
        chain.finalized(node, block, results, agreementLost);
    }

    /**
     * A node loses power while the finalizations above a height are not durable. It may start without those blocks.
     * They stay in the checker's chain, so nothing else may become final in their place.
     */
    public void losesPower(int node, Height guaranteed) {
        NodeRecord known = nodes.get(node);
        known.reported = Collections.min(List.of(known.reported, guaranteed));
        known.reportedBefore = Collections.min(List.of(known.reportedBefore, guaranteed));
    }

    /** An honest node has this state after a block that it has reported as final. */
    public void checkState(BlockId block, ReadableState state) {
        if (!agreementLost) {
            chain.checkState(block, new TableReader(state));
        }
    }

    /** A node starts with a block that was committed but never reported: the next of the chain. */
    public void kept(Block block, List<TransactionResult> results) {
        chain.extend(block, results, agreementLost);
    }

    /** The height up to which a node has reported blocks to its clients. */
    public Height reported(int node) {
        return nodes.get(node).reported;
    }

    /** A node's disk was replaced by an older copy, made when the node had reported blocks up to this height. */
    public void rolledBack(int node, Height height) {
        nodes.get(node).reported = height;
        nodes.get(node).reportedBefore = height;
    }

    /** Forgets all proofs that no node holds any more, after a disk was lost. */
    public void forgetProofs(Predicate<Offence> held) {
        proven.keySet().removeIf(held.negate());
    }

    /**
     * A node starts, with its block store at this height. Blocks that the store lacks have to be recovered from the
     * journal.
     */
    public void restarting(int node, Height height) {
        NodeRecord known = nodes.get(node);
        known.reportedBefore = known.reported.isAfter(known.reportedBefore) ? known.reported : known.reportedBefore;
        known.reported = height;
        known.entered = Round.GENESIS;
        known.observed.restart();
    }

    /** A step of a node was interrupted while it reported finalized blocks; the node is at this height. */
    public void resumed(int node, Height height) {
        nodes.get(node).reported = height;
    }

    /** A node has started and is at this height. */
    public void restarted(int node, Height height) {
        if (nodes.get(node).reportedBefore.isAfter(height)) {
            throw new Violation(
                    Invariant.DURABILITY,
                    "node " + node + " reported height " + nodes.get(node).reportedBefore + " and is back at "
                            + height);
        }
    }

    /** A node stopped because its replica threw an exception. */
    public void stopped(int node, RuntimeException why) {
        // After a fork a replica may stop by its own consistency check. Any other exception is a bug.
        if (!agreementLost || !(why instanceof IllegalStateException)) {
            throw new Violation(Invariant.RUNNING, "node " + node + ": " + why, why);
        }
    }

    /** An honest node penalized a peer for a fault. */
    public void penalized(int by, int node, String with) {
        if (!agreementLost) {
            accused(by, node, with);
        }
    }

    /** An honest node holds proof against a node for a fault in this round, or its chain punishes that node. */
    public void accused(int by, int node, Round round, String of) {
        if (!hasForgotten(node, round)) {
            accused(by, node, of);
        }
    }

    /** An honest node holds proof against a node, or its chain punishes that node. */
    public void accused(int by, int node, String of) {
        if (honest.test(node)) {
            throw new Violation(Invariant.HONEST_ACCUSED, "node " + by + " accuses node " + node + " of " + of);
        }
    }

    /** An honest node holds evidence of a fault. Anybody must be able to verify it offline. */
    public void proven(Evidence evidence, boolean verifies) {
        if (!verifies) {
            throw new Violation(Invariant.HONEST_ACCUSED, "evidence does not verify: " + evidence);
        }
        // An invalid proposal is neither pooled nor punished while its validator has no stake.
        if (evidence.misbehaviour() != Misbehaviour.INVALID_PROPOSAL) {
            Offence.of(evidence).forEach(offence -> prove(offence, evidence.toString()));
        }
    }

    private void prove(Offence offence, String by) {
        if (proven.size() < MAX_OFFENCES) {
            proven.putIfAbsent(offence, by);
        }
    }

    /**
     * A node added evidence to its pool. {@code skipped} is a peer to which it did not send that evidence, if there is
     * one.
     */
    public void checkGossiped(int node, Offence offence, Optional<Integer> skipped) {
        skipped.ifPresent(peer -> {
            throw new Violation(
                    Invariant.EVIDENCE_SPREADS,
                    "node " + node + " did not send node " + peer + " the evidence of " + offence);
        });
    }

    /** Checks the sizes of a node's collections after a step. */
    public void bounded(int node, ReplicaSnapshot snapshot, List<SigningJournal.Entry> live, MempoolConfig mempool) {
        new ReplicaBounds(node).check(ReplicaBounds.Held.of(snapshot, live), mempool);
    }

    /** The first proven offence that a predicate rejects: one that a node neither holds nor finds on its chain. */
    public Optional<Offence> firstNotHeld(Predicate<Offence> held) {
        return proven.keySet().stream().filter(held.negate()).findFirst();
    }

    /** A description of the proof of an offence. */
    public String proof(Offence offence) {
        return Optional.ofNullable(proven.get(offence)).orElse("evidence that was pooled");
    }

    /** The finalized block at a height, if there is one. */
    public Optional<BlockId> finalBlock(long height) {
        return chain.block(height);
    }

    /** Whether any honest node has finalized a transaction. */
    public boolean isFinal(TransactionId id) {
        return chain.isFinal(id);
    }

    /** Height of the finalized chain. */
    public long height() {
        return chain.height();
    }

    /** Number of finalized transactions. */
    public long transactions() {
        return chain.transactions();
    }
}
