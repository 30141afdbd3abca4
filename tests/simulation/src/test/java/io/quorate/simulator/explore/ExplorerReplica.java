package io.quorate.simulator.explore;

import io.quorate.protocol.ingress.Ingress;
import io.quorate.protocol.ingress.Input;
import io.quorate.protocol.ingress.TransactionCheck;
import io.quorate.protocol.limits.PeerLimits;
import io.quorate.protocol.memory.MemoryBlockStore;
import io.quorate.protocol.memory.MemoryDisk;
import io.quorate.protocol.memory.MemorySigningJournal;
import io.quorate.protocol.mempool.MempoolConfig;
import io.quorate.protocol.port.BlockStore;
import io.quorate.protocol.port.Network;
import io.quorate.protocol.port.Observer;
import io.quorate.protocol.port.SigningJournal;
import io.quorate.protocol.port.Timer;
import io.quorate.protocol.port.VotingKeys;
import io.quorate.protocol.replica.Replica;
import io.quorate.protocol.replica.ReplicaConfig;
import io.quorate.protocol.replica.ReplicaPorts;
import io.quorate.protocol.scheduling.RangeServer;
import io.quorate.protocol.types.Block;
import io.quorate.protocol.types.BlockTime;
import io.quorate.protocol.types.Certificate;
import io.quorate.protocol.types.Message;
import io.quorate.protocol.types.PeerFault;
import io.quorate.protocol.types.PeerId;
import io.quorate.protocol.types.Rejection;
import io.quorate.protocol.types.Round;
import io.quorate.protocol.types.SigningState;
import io.quorate.protocol.types.TransactionResult;
import io.quorate.protocol.types.ValidatorIndex;
import io.quorate.protocol.types.VoteKind;
import io.quorate.protocol.types.VoteSubject;
import io.quorate.simulator.check.Checker;
import io.quorate.simulator.cluster.VotePrerequisites;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * A real replica with its disk, for tests that control every event. It acts only when a method is called, and passes
 * each sent message to the test.
 */
final class ExplorerReplica implements Network, Observer {
    private final ExplorerChain explorerChain;
    private final Checker checker;
    private final boolean honest;
    private final Outgoing outgoing;
    private final Consumer<Certificate> certified;
    private final List<PeerId> peers;
    private final MemoryDisk disk = new MemoryDisk();
    private final Deque<Map.Entry<PeerId, Message>> wantedBlocks = new ArrayDeque<>();
    private final List<Timer> armed = new ArrayList<>();
    private final List<Timer> spentTimeouts = new ArrayList<>();
    private final List<Certificate> newCertificates = new ArrayList<>();
    final int number;
    final int validator;
    final MemoryBlockStore store = new MemoryBlockStore(disk);
    final MemorySigningJournal journal = new MemorySigningJournal(disk, 10_000);
    private final VotePrerequisites votePrerequisites = new VotePrerequisites(journal::durable, store);
    /** Whether the next start asks the others for its votes. Otherwise it trusts its journal, and signs at once. */
    boolean asks;

    /** The votes that it sent before its disk was replaced. The new disk may lack what they rest on. */
    private List<VoteSubject> olderThanDisk = List.of();

    private Replica replica;
    private BlockTime clock;
    private int charges;

    /** Receives the messages that a replica sends. If {@code to} is empty, the message goes to all. */
    interface Outgoing {
        void sent(int from, Optional<PeerId> to, Message message);
    }

    ExplorerReplica(
            ExplorerChain explorerChain,
            Checker checker,
            int number,
            int validator,
            boolean honest,
            List<PeerId> peers,
            Outgoing outgoing,
            Consumer<Certificate> certified) {
        this.explorerChain = explorerChain;
        this.checker = checker;
        this.number = number;
        this.validator = validator;
        this.honest = honest;
        this.peers = peers;
        this.outgoing = outgoing;
        this.certified = certified;
        // Each node has a slightly different clock, so that two nodes with one key make different blocks.
        this.clock = new BlockTime(1_000 + number);
        this.replica = open();
    }

    static PeerId peer(int number) {
        return new PeerId("node0000" + number);
    }

    private Replica open() {
        if (honest) {
            checker.restarting(validator, store.height());
        }
        ReplicaConfig config = new ReplicaConfig(explorerChain.genesis, new MempoolConfig(100, 1 << 20, 100));
        Replica opened = new Replica(
                asks ? config : config.resuming(),
                new ReplicaPorts(
                        this,
                        PeerLimits.ofValidators(() -> 0),
                        (from, block) -> wantedBlocks.add(Map.entry(from, block)),
                        (timer, delay) -> arm(timer),
                        store,
                        journal,
                        explorerChain.ledger,
                        VotingKeys.of(explorerChain.signer(validator)),
                        Optional.empty(),
                        this),
                explorerChain.verifier);
        opened.start(clock);
        journal.sync();
        reportCertificates();
        if (honest) {
            checker.restarted(validator, store.height());
        }
        return opened;
    }

    void connect(int other, int otherValidator) {
        step(new Input.Connected(
                peer(other), Optional.of(explorerChain.signer(otherValidator).publicKey())));
    }

    Replica replica() {
        return replica;
    }

    Round round() {
        return replica.snapshot().round();
    }

    private void step(Input input) {
        replica.step(clock, List.of(input)::forEach);
        // As if a status followed. Otherwise it would be part of the state whether each finalization is synced yet.
        // A crash before this call loses a finalization whose block was reported.
        journal.sync();
        reportCertificates();
        while (!wantedBlocks.isEmpty()) {
            Map.Entry<PeerId, Message> wanted = wantedBlocks.remove();
            receive(wanted.getKey(), wanted.getValue());
        }
    }

    private void reportCertificates() {
        for (Certificate certificate : newCertificates) {
            checker.checkQuorum(validator, certificate, explorerChain.set);
            certified.accept(certificate);
        }
        newCertificates.clear();
    }

    /** Delivers a message. Returns false if the message was rejected, or its epoch is not known yet. */
    boolean receive(PeerId from, Message message) {
        if (message instanceof Message.RangeRequest request) {
            RangeServer ranges = new RangeServer(store, replica::height, this, PeerLimits.ofValidators(() -> 0));
            ranges.receive(from, request);
            for (var next = ranges.queue().poll();
                    next.isPresent();
                    next = ranges.queue().poll()) {
                next.get().work().run().run();
            }
            return true;
        }
        // The entrance holds nothing from one message to the next: the explorer itself delivers messages again.
        Ingress ingress = new Ingress(
                explorerChain.verifier,
                explorerChain.signer(validator).publicKey()::equals,
                replica,
                TransactionCheck.NONE);
        Optional<Input> input = ingress.receive(from, message);
        input.ifPresent(this::step);
        return input.filter(Input.Received.class::isInstance).isPresent();
    }

    /** The number of penalties that the replica gave to peers. */
    int charges() {
        return charges;
    }

    /** The order of events covers every length of the view timer, so it may expire as soon as its view has begun. */
    private void arm(Timer timer) {
        if (timer instanceof Timer.Idle begun) {
            keep(timer);
            keep(new Timer.ViewEnd(begun.round()));
        } else if (!(timer instanceof Timer.Delta)) {
            keep(timer);
        }
    }

    /** Only the earliest timeout of a view has an effect, so a later one is no part of the replica's state. */
    private void keep(Timer timer) {
        if (!spentTimeouts.contains(timer)) {
            armed.remove(timer);
            armed.add(timer);
        }
    }

    /** For all but the leader, the end of the block interval only starts the view timer. */
    private boolean matters(Timer timer) {
        return !(timer instanceof Timer.Idle idle)
                || replica.leader(idle.round()).equals(replica.snapshot().self());
    }

    /** Fires the first armed timer of a kind that belongs to the current round. Returns false if there is none. */
    boolean fire(Class<? extends Timer> kind) {
        Round round = round();
        for (Timer timer : List.copyOf(armed)) {
            boolean stale = timer instanceof Timer.OfRound of && !of.round().equals(round);
            if (stale) {
                armed.remove(timer);
            } else if (kind.isInstance(timer) && matters(timer)) {
                armed.remove(timer);
                // A replica that does not sign yet may give the view its full time again when it begins to.
                if (timer instanceof Timer.ViewEnd && replica.snapshot().signing() == SigningState.SIGNING) {
                    spentTimeouts.add(timer);
                }
                step(new Input.Fired(timer));
                return true;
            }
        }
        return false;
    }

    /** Whether a timer of this kind and of the current round is armed. */
    boolean awaits(Class<? extends Timer> kind) {
        Round round = round();
        return armed.stream()
                .anyMatch(timer -> kind.isInstance(timer)
                        && matters(timer)
                        && !(timer instanceof Timer.OfRound of && !of.round().equals(round)));
    }

    /** Restarts the replica after a crash, with the contents of its disk. */
    void restart(DiskRemains diskRemains) {
        disk.recover();
        journal.crash(diskRemains.journal ? journal.unsynced() : 0);
        if (!diskRemains.store) {
            votePrerequisites.fallbackHeight().ifPresent(height -> checker.losesPower(validator, height));
            store.losePower();
        }
        armed.clear();
        spentTimeouts.clear();
        newCertificates.clear();
        replica = open();
    }

    /** Replaces the disk by an older copy. The next start is later, so that the replica would propose another block. */
    void replaceDisk(List<SigningJournal.Entry> oldJournal, List<BlockStore.Commit> oldBlocks) {
        journal.restore(oldJournal);
        store.restore(oldBlocks);
        if (honest) {
            olderThanDisk = checker.sentBy(validator);
            checker.rolledBack(validator, store.height());
        }
        wait(Duration.ofMillis(100));
        asks = true;
    }

    /** The number of votes in the journal that were sent before the disk was replaced. */
    long votesOlderThanDisk() {
        return journal.durable().votes().stream()
                .filter(olderThanDisk::contains)
                .count();
    }

    /** Kills the replica before one of its next disk calls, counted from 0. */
    void killBefore(int call) {
        disk.killAfter(2L * call);
    }

    /** Advances the replica's clock. */
    void wait(Duration time) {
        clock = clock.plus(time);
    }

    @Override
    public void send(PeerId peer, Message message) {
        check(message);
        outgoing.sent(number, Optional.of(peer), message);
    }

    @Override
    public void broadcast(Message message) {
        check(message);
        outgoing.sent(number, Optional.empty(), message);
    }

    private void check(Message message) {
        message.carriedVote()
                .filter(one -> honest && one.validator().number() == validator)
                .ifPresent(one -> {
                    boolean old = olderThanDisk.contains(one.subject());
                    // An old vote of a final round is only relayed, like that of any other validator.
                    boolean relayed = old
                            && journal.durable().certificates().stream()
                                    .anyMatch(held -> held.kind() == VoteKind.FINALIZE
                                            && !one.subject().round().isAfter(held.round()));
                    checker.sent(
                            validator,
                            one.subject(),
                            relayed || journal.durable().isDurable(one.subject()));
                    if (!old) {
                        votePrerequisites.checkVote(validator, one.subject());
                    }
                });
    }

    @Override
    public void penalize(PeerId peer, PeerFault peerFault, String reason) {
        charges++;
        // A node that isn't among the peers is the second one with a key, and as Byzantine as the first.
        if (honest && peers.contains(peer)) {
            checker.accused(validator, peers.indexOf(peer), reason);
        }
    }

    @Override
    public void entered(Round round, ValidatorIndex leader, Optional<Certificate> by) {
        if (honest) {
            checker.entered(validator, round);
        }
    }

    @Override
    public void certified(Certificate certificate) {
        if (honest) {
            newCertificates.add(certificate);
        }
    }

    @Override
    public void invalid(Round round, ValidatorIndex leader, Block block, Rejection rejection) {
        // The leaders of later epochs depend on the block that starts them.
        if (honest && round.epoch().number() == 1) {
            checker.invalid(validator, explorerChain.leader(round.view().number()), round, block, rejection.message());
        }
    }

    @Override
    public void refused(VoteSubject subject, Rejection rejection) {
        checker.refused(validator, subject, rejection.message());
    }

    @Override
    public void finalized(
            Round round,
            Block block,
            List<TransactionResult> results,
            List<io.quorate.protocol.port.Application.Event> events,
            Optional<Certificate> certificate) {
        if (honest) {
            checker.finalized(validator, block, results);
        }
    }

    /** Runs the repair timer until every missing block has been requested. */
    void repair() {
        for (int tick = 0; tick < 5; tick++) {
            fire(Timer.Repair.class);
        }
    }
}
