package io.quorate.simulator.cluster;

import io.quorate.chain.store.TableKeys;
import io.quorate.crypto.hash.Hash;
import io.quorate.crypto.merkle.SparseMerkleProof;
import io.quorate.modules.values.KvModule;
import io.quorate.protocol.evidence.Offence;
import io.quorate.protocol.port.Application;
import io.quorate.protocol.port.Observer;
import io.quorate.protocol.port.StateKey;
import io.quorate.protocol.types.Block;
import io.quorate.protocol.types.Certificate;
import io.quorate.protocol.types.Evidence;
import io.quorate.protocol.types.Height;
import io.quorate.protocol.types.Rejection;
import io.quorate.protocol.types.Round;
import io.quorate.protocol.types.TransactionId;
import io.quorate.protocol.types.TransactionResult;
import io.quorate.protocol.types.ValidatorIndex;
import io.quorate.protocol.types.Vote;
import io.quorate.protocol.types.VoteSubject;
import io.quorate.simulator.check.Invariant;
import io.quorate.simulator.check.Violation;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Passes the events of a node's replica to the checker, the observer of the run and the clients. */
final class ReplicaObserver implements Observer {
    /** Maximum number of certificates in one step. More indicate an endless loop. */
    private static final int MAX_CERTIFICATES_PER_STEP = 10_000;

    private final World world;
    private final SimulatedNode node;
    private final Connections connections;
    private final ExpectedEvidence expectedEvidence;
    /** Certificates of the current step. A kill before the end of the step discards them. */
    private final List<Certificate> stepCertificates = new ArrayList<>();

    private final List<Offence> stepOffences = new ArrayList<>();

    ReplicaObserver(World world, SimulatedNode node, Connections connections, ExpectedEvidence expectedEvidence) {
        this.world = world;
        this.node = node;
        this.connections = connections;
        this.expectedEvidence = expectedEvidence;
    }

    /** Checks that the new evidence of a step was sent to all peers. It leaves last, after the step's votes. */
    void checkGossip() {
        stepOffences.forEach(
                offence -> world.checker().checkGossiped(node.validator(), offence, connections.peerWithout(offence)));
        stepOffences.clear();
    }

    /** Discards the certificates and offences of the current step. */
    void forgetStep() {
        stepOffences.clear();
        stepCertificates.clear();
    }

    @Override
    public void cast(Vote vote) {
        node.sync().ifPresent(sync -> sync.lag().cast(vote));
    }

    @Override
    public void counted(Vote vote) {
        node.sync().ifPresent(sync -> sync.lag().counted(vote));
    }

    @Override
    public void heard(Vote vote) {
        node.sync().ifPresent(sync -> sync.lag().heard(vote));
    }

    @Override
    public void entered(Round round, ValidatorIndex leader, Optional<Certificate> by) {
        node.sync().ifPresent(sync -> sync.lag().entered(round, leader, by));
        if (node.isHonest()) {
            world.checker().entered(node.validator(), round);
            world.progressCheck()
                    .ifPresent(progressCheck -> progressCheck.entered(
                            world.honest().indexOf(node), round, world.queue().now()));
            world.statistics().entered(round);
        }
        int leads = world.keys()
                .validator(node.set(round.epoch()).orElseThrow().get(leader).key());
        world.checker().led(round, leads);
        world.clients().entered(node, round, leads);
        world.report(observer -> observer.entered(world.queue().now(), node.number(), round, leads));
    }

    @Override
    public void proposed(Round round, ValidatorIndex leader, Block block) {
        world.report(observer -> observer.proposed(world.queue().now(), node.number(), round, block));
    }

    @Override
    public void certified(Certificate certificate) {
        if (node.isHonest()) {
            // The quorum is checked at once. Otherwise a vote that rests on the certificate would be reported, not its
            // cause.
            node.store()
                    .epoch(certificate.round().epoch())
                    .ifPresent(start -> world.checker().checkQuorum(node.validator(), certificate, start.set()));
            stepCertificates.add(certificate);
            if (stepCertificates.size() > MAX_CERTIFICATES_PER_STEP) {
                throw new Violation(Invariant.RUNNING, "node " + node.number() + " is in an endless loop");
            }
        }
        world.report(observer -> observer.certified(world.queue().now(), node.number(), certificate));
    }

    /** Reports the certificates of a completed step to the checker. */
    void reportCertificates() {
        for (Certificate certificate : stepCertificates) {

            world.checker().certified(node.validator(), certificate);
            expectedEvidence.received(certificate);
        }
        stepCertificates.clear();
    }

    @Override
    public void refused(VoteSubject subject, Rejection rejection) {
        if (!node.diskChanges().isBarredByImport(subject.round())) {
            world.checker().refused(node.validator(), subject, rejection.message());
        }
    }

    @Override
    public void invalid(Round round, ValidatorIndex leader, Block block, Rejection rejection) {
        if (node.isHonest()) {
            world.checker().invalid(node.validator(), round, block, rejection.message());
        }
        world.report(
                observer -> observer.invalid(world.queue().now(), node.number(), round, block, rejection.message()));
    }

    @Override
    public void evidenceFound(Evidence evidence) {
        if (node.isHonest()) {
            world.evidenceFound(node, evidence);
            stepOffences.addAll(Offence.of(evidence));
            world.report(observer -> observer.evidenceFound(world.queue().now(), node.number(), evidence));
        }
    }

    @Override
    public void finalized(
            Round round,
            Block block,
            List<TransactionResult> results,
            List<Application.Event> events,
            Optional<Certificate> certificate) {
        node.backlogLimit().ifPresent(limit -> limit.finalized(round, block, results, events, certificate));
        if (node.isHonest()) {
            world.checker().finalized(node.validator(), block, results);
            if (node.store().height().equals(block.height())) {
                world.checker().checkState(block.id(), node.store().state());
            }
            node.prerequisites().checkReport(node.validator(), block, certificate, this::mustBeInJournal);
            world.addToFingerprint(node, block.id().hash().hashCode());
            world.progressCheck()
                    .ifPresent(progressCheck -> progressCheck.finalized(
                            world.honest().indexOf(node),
                            block.height(),
                            world.queue().now()));
            // If several blocks became final together, the store has only the state of the last one.
            if (node.store().height().equals(block.height())) {
                checkRoot(block);
            }
            world.clients().finalized(node, block, results);
        }
        world.report(observer -> observer.finalized(world.queue().now(), node.number(), round, block));
    }

    /** A signer's vote is durable at the signer, and may have been cast through another node. */
    private boolean mustBeInJournal(Vote vote) {
        return node.keys().isOwn(vote) && !node.signerLink().isRemote();
    }

    /** Checks that the state after a block has the root that its header names. */
    void checkRoot(Block block) {
        StateKey key = TableKeys.of(KvModule.VALUES, "mark");
        Hash root = block.header().stateRoot();
        SparseMerkleProof proof = node.store().state().prove(key);
        boolean proven = node.store()
                .state()
                .get(key)
                .map(value -> proof.includes(root, key.toBytes(), value))
                .orElseGet(() -> proof.excludes(root, key.toBytes()));
        if (!proven) {
            throw new Violation(
                    Invariant.EQUAL_STATES,
                    "the state of node " + node.number() + " does not have the root that " + block + " names");
        }
    }

    @Override
    public void halted(Height height) {
        world.report(observer -> observer.halted(world.queue().now(), node.number(), height));
    }

    @Override
    public void submitted(TransactionId transaction, Optional<Rejection> rejection) {
        world.clients().answered(node, transaction, rejection);
    }
}
