package io.quorate.protocol.replica;

import io.quorate.crypto.signature.PublicKey;
import io.quorate.crypto.signature.Signer;
import io.quorate.protocol.codec.SigningBytes;
import io.quorate.protocol.consensus.GuardedApplication;
import io.quorate.protocol.ingress.Ingress;
import io.quorate.protocol.ingress.Input;
import io.quorate.protocol.ingress.Verifier;
import io.quorate.protocol.limits.LimitTree;
import io.quorate.protocol.limits.PeerLimits;
import io.quorate.protocol.limits.ResourceScope;
import io.quorate.protocol.limits.WorkClocks;
import io.quorate.protocol.memory.MemoryBlockStore;
import io.quorate.protocol.memory.MemoryDisk;
import io.quorate.protocol.memory.MemorySigningJournal;
import io.quorate.protocol.mempool.MempoolConfig;
import io.quorate.protocol.mempool.TransactionFilter;
import io.quorate.protocol.port.Application;
import io.quorate.protocol.port.HeuristicFilter;
import io.quorate.protocol.port.Network;
import io.quorate.protocol.port.Observer;
import io.quorate.protocol.port.SigningJournal;
import io.quorate.protocol.port.Timer;
import io.quorate.protocol.port.TrafficClass;
import io.quorate.protocol.port.VotingKeys;
import io.quorate.protocol.scheduling.RangeServer;
import io.quorate.protocol.types.Block;
import io.quorate.protocol.types.BlockId;
import io.quorate.protocol.types.BlockProposal;
import io.quorate.protocol.types.BlockTime;
import io.quorate.protocol.types.Certificate;
import io.quorate.protocol.types.Evidence;
import io.quorate.protocol.types.Height;
import io.quorate.protocol.types.HistoryAnswer;
import io.quorate.protocol.types.Message;
import io.quorate.protocol.types.Misbehaviour;
import io.quorate.protocol.types.NullifyReason;
import io.quorate.protocol.types.PeerFault;
import io.quorate.protocol.types.PeerId;
import io.quorate.protocol.types.Rejection;
import io.quorate.protocol.types.Round;
import io.quorate.protocol.types.Signers;
import io.quorate.protocol.types.SigningChange;
import io.quorate.protocol.types.Status;
import io.quorate.protocol.types.Transaction;
import io.quorate.protocol.types.TransactionId;
import io.quorate.protocol.types.ValidatorIndex;
import io.quorate.protocol.types.View;
import io.quorate.protocol.types.Vote;
import io.quorate.protocol.types.VoteKind;
import io.quorate.protocol.types.VoteSubject;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Runs one real replica. The test plays the other validators: it has all keys, decides which messages arrive and
 * which timers fire, and reads the replica's actions as lines of text.
 */
final class Solo implements Network {
    /** The answers that a peer gets before the clock advances, if they take no time (network.md, Serving). */
    static final int ANSWERS_AT_ONCE = 5_001;

    /** Loses the requests of the resolver, so that only those of searches remain. */
    static final HeuristicFilter WITHOUT_RESOLVER = new HeuristicFilter() {
        @Override
        public Optional<PeerId> route(PeerId answer) {
            return Optional.empty();
        }
    };

    final TestChain chain;
    final int self;
    final MemoryBlockStore store = new MemoryBlockStore();
    final HashScheme transactionScheme = new HashScheme();
    final MemoryDisk disk = new MemoryDisk();
    final MemorySigningJournal journal;
    final List<Sent> sent = new ArrayList<>();
    final List<Transaction> pooled = new ArrayList<>();
    final List<Timer> armed = new ArrayList<>();
    /** The delay with which each timer was last armed. */
    final Map<Timer, Duration> delays = new LinkedHashMap<>();

    final List<Rejection> refusedTransactions = new ArrayList<>();
    final List<PeerFault> faults = new ArrayList<>();
    final List<NullifyReason> nullifyReasons = new ArrayList<>();
    final List<SigningChange> signingChanges = new ArrayList<>();
    final List<String> trace = new ArrayList<>();
    /** The validators whose votes arrived after their quorum was complete. */
    final List<ValidatorIndex> lateVoters = new ArrayList<>();

    Application application = new LogApplication();
    boolean hasKey = true;
    HeuristicFilter filter = HeuristicFilter.NONE;
    /** Used instead of its local key. */
    Optional<VotingKeys> keys = Optional.empty();

    boolean listens;

    Optional<Height> haltHeight = Optional.empty();
    boolean halted;

    /** Whether the connections have room for answers. */
    boolean hasRoom = true;

    boolean hasRoomForProposals = true;

    boolean connectsAtStart = true;
    Listener listener = new Listener() {};

    /** The blocks of which a copy is on its way to every peer. */
    final Set<BlockId> onItsWay = new TreeSet<>();

    /**
     * Whether all other validators answer at each start that they have no votes of this one, so that it may sign at
     * once.
     */
    boolean othersAnswer = true;

    Optional<Signer> account = Optional.empty();
    MempoolConfig mempool = new MempoolConfig(10_000, 16 << 20, 10_000);
    int refusals;
    BlockTime clock = new BlockTime(1_000);
    /** The monotonic clock, which advances with each tick. */
    private long nanos;

    private final Map<PeerId, Optional<PublicKey>> peerKeys = new TreeMap<>();

    private final PeerLimits limits = new PeerLimits(new LimitTree(WorkClocks.of(() -> nanos)), this::scope);
    private final RangeServer ranges = new RangeServer(store, () -> replica().height(), this, limits);
    private final Deque<Map.Entry<PeerId, Message>> wantedBlocks = new ArrayDeque<>();
    private final Verifier verifier;
    private Optional<Ingress> ingress = Optional.empty();
    private final TreeMap<BlockId, String> names = new TreeMap<>();
    private Optional<Replica> replica = Optional.empty();

    /** Learns at once what the replica does, so that several replicas can be connected. */
    interface Listener extends Observer {
        default void sent(Sent sent) {}

        default void armed(Timer timer, Duration delay) {}
    }

    /** A message sent to one peer, or to all if {@code to} is empty. */
    record Sent(Optional<PeerId> to, Message message) {}

    Solo(TestChain chain, int self) {
        this(chain, self, 400);
    }

    Solo(TestChain chain, int self, int journalFullAt) {
        this(chain, self, journalFullAt, TestChain.SCHEME);
    }

    Solo(TestChain chain, int self, int journalFullAt, HashScheme votes) {
        this.chain = chain;
        this.self = self;
        this.journal = new MemorySigningJournal(disk, journalFullAt);
        this.verifier = Verifier.of(chain.genesis, votes, transactionScheme);
        name("root", chain.root);
    }

    Block name(String name, Block block) {
        names.put(block.id(), name);
        return block;
    }

    Solo start() {
        ReplicaPorts replicaPorts = new ReplicaPorts(
                this,
                limits,
                (from, block) -> wantedBlocks.add(Map.entry(from, block)),
                (timer, delay) -> {
                    armed.add(timer);
                    delays.put(timer, delay);
                    listener.armed(timer, delay);
                },
                store,
                journal,
                application,
                keys.orElse(hasKey ? VotingKeys.of(TestChain.signer(self)) : VotingKeys.of()),
                account,
                observer());
        Replica created = new Replica(
                new ReplicaConfig(chain.genesis, mempool)
                        .withDoppelgangerCheck(listens)
                        .haltingAt(haltHeight)
                        .withFilter(filter),
                replicaPorts,
                verifier);
        created.start(clock);
        replica = Optional.of(created);
        ingress = Optional.of(new Ingress(
                verifier,
                TestChain.signer(self).publicKey()::equals,
                created,
                new TransactionFilter(new GuardedApplication(application), store)));
        for (int i = 0; i < chain.set.size(); i++) {
            if (i != self && connectsAtStart) {
                int peer = i;
                step(new Input.Connected(
                        peer(peer), Optional.of(TestChain.signer(peer).publicKey())));
            }
        }
        if (othersAnswer) {
            others().forEach(peer -> answerHistory(peer, Round.GENESIS));
        }
        sent.removeIf(one -> one.message() instanceof Message.StatusMessage
                || (othersAnswer && one.message() instanceof Message.HistoryRequest));
        return this;
    }

    private List<Integer> others() {
        return IntStream.range(0, chain.set.size())
                .filter(i -> i != self)
                .boxed()
                .toList();
    }

    /**
     * A validator answers this replica's latest history request with the given votes of this replica and its latest
     * finalized round.
     */
    Solo answerHistory(int responder, Round finalized, VoteSubject... held) {
        List<Vote> votes =
                Arrays.stream(held).map(subject -> chain.vote(self, subject)).toList();
        return answerHistory(responder, responder, finalized, votes);
    }

    /** The same with any votes, and signed and sent by {@code signer} in the name of {@code responder}. */
    Solo answerHistory(int responder, int signer, Round finalized, List<Vote> votes) {
        List<Message.HistoryRequest> asked = sent(Message.HistoryRequest.class);
        if (asked.isEmpty()) {
            return this;
        }
        HistoryAnswer answer = new HistoryAnswer(
                asked.get(asked.size() - 1).query(), TestChain.signer(responder).publicKey(), finalized, true, votes);
        return from(
                signer,
                new Message.HistoryResponse(
                        answer, TestChain.signer(signer).sign(SigningBytes.of(chain.genesis.chain(), answer))));
    }

    /** Kills the replica, and starts it again with the contents of its disk. */
    Solo restart() {
        journal.crash(0);
        armed.clear();
        sent.clear();
        trace.add("> restart");
        return start();
    }

    Replica replica() {
        return replica.orElseThrow();
    }

    static PeerId peer(int index) {
        return new PeerId("peer" + index);
    }

    void step(Input... inputs) {
        for (Input input : inputs) {
            if (input instanceof Input.Connected connected) {
                peerKeys.put(connected.peer(), connected.validator());
            }
        }
        replica().step(clock, List.of(inputs)::forEach);
        runWorkers();
    }

    /** Does the work that a node does outside the replica's thread. */
    private void runWorkers() {
        while (!wantedBlocks.isEmpty()) {
            Map.Entry<PeerId, Message> wanted = wantedBlocks.remove();
            Optional<Input> verified = ingress.orElseThrow().receive(wanted.getKey(), wanted.getValue());
            replica().step(clock, verified::ifPresent);
        }
        for (var next = ranges.queue().poll();
                next.isPresent();
                next = ranges.queue().poll()) {
            next.get().work().run().run();
        }
    }

    /** A peer belongs to the validator whose key it has proved, or else to the public. */
    private ResourceScope scope(PeerId peer) {
        return peerKeys.getOrDefault(peer, Optional.empty())
                .map(key -> ResourceScope.validatorOf(key.toHex()))
                .orElseGet(() -> ResourceScope.publicHost(peer.text(), "host"))
                .connection(peer.text());
    }

    /** Delivers a message from a validator's node, with the same checks as in a real node. */
    Solo from(int peer, Message message) {
        return from(peer(peer), message);
    }

    Solo from(PeerId peer, Message message) {
        if (message instanceof Message.VoteMessage cast) {
            trace.add(
                    "> " + text(cast.vote().subject()) + " from " + cast.vote().validator());
        } else if (message instanceof Message.CertificateMessage certificateMessage) {
            trace.add("> " + text(certificateMessage.certificate()) + " by "
                    + certificateMessage.certificate().signers());
        } else if (message instanceof Message.ProposalMessage proposalMessage) {
            trace.add("> proposal "
                    + text(proposalMessage.proposal().vote().subject()).replace("notarize ", ""));
        } else if (message instanceof Message.BlockResponse blockResponse) {
            trace.add("> block " + name(blockResponse.block().id()));
        }
        if (message instanceof Message.RangeRequest request) {
            ranges.receive(peer, request);
            runWorkers();
        } else {
            ingress.orElseThrow().receive(peer, message).ifPresent(this::step);
        }
        return this;
    }

    /** Passes votes of their authors through the ingress, while the replica takes no step. */
    Input[] ingress(Vote... votes) {
        return Arrays.stream(votes)
                .flatMap(vote ->
                        ingress
                                .orElseThrow()
                                .receive(peer(vote.validator().number()), new Message.VoteMessage(vote))
                                .stream())
                .toArray(Input[]::new);
    }

    /** Returns whether a peer's message would wake the replica. */
    boolean isUrgent(int peer, Message message) {
        return ((Input.Received)
                        ingress.orElseThrow().receive(peer(peer), message).orElseThrow())
                .isUrgent();
    }

    Solo votes(VoteSubject subject, int... validators) {
        for (int validator : validators) {
            from(validator, new Message.VoteMessage(chain.vote(validator, subject)));
        }
        return this;
    }

    Solo certify(VoteSubject subject, int... signers) {
        return from(signers[0], new Message.CertificateMessage(chain.certificate(subject, signers)));
    }

    /** The leader of a view of the first epoch proposes. */
    Solo propose(Block block, long view, long parentView) {
        int leader = chain.leader(view);
        Vote vote = chain.vote(leader, notarizes(view, parentView, block));
        return from(leader, new Message.ProposalMessage(new BlockProposal(block, vote), Optional.empty()));
    }

    Solo status(int peer, Round round, long height, Round finalized) {
        Status status = new Status(round, new Height(height), finalized, Signers.none(chain.set.size()));
        return from(peer, new Message.StatusMessage(status));
    }

    /** Fires the latest armed timer of a kind, and discards the others of that kind. */
    Solo fire(Class<? extends Timer> kind) {
        List<Timer> due = armed.stream().filter(kind::isInstance).toList();
        armed.removeAll(due);
        if (!due.isEmpty()) {
            trace.add("> timer " + kind.getSimpleName());
            Timer last = due.get(due.size() - 1);
            nanos += last instanceof Timer.Tick ? Replica.TICK.toNanos() : 0;
            step(new Input.Fired(last));
        }
        return this;
    }

    /** Lets the view timer of the current round expire. If it does not run yet, the block interval ends first. */
    Solo timeOut() {
        Round round = round();
        if (!isTimerRunning()) {
            fire(Timer.Idle.class);
        }
        while (round().equals(round) && armed.contains(new Timer.Delta(round))) {
            fire(Timer.Delta.class);
        }
        return round().equals(round) ? fire(Timer.ViewEnd.class) : this;
    }

    /** Ends the view timer without counting its Deltas, of which a timer that has backed off has thousands. */
    Solo timeOutAtOnce() {
        armed.add(new Timer.ViewEnd(round()));
        return fire(Timer.ViewEnd.class);
    }

    boolean isTimerRunning() {
        return armed.contains(new Timer.Delta(round())) || armed.contains(new Timer.ViewEnd(round()));
    }

    /** Lets some Deltas of the view timer pass. */
    Solo deltas(int count) {
        for (int delta = 0; delta < count; delta++) {
            clock = clock.plus(delta());
            fire(armed.contains(new Timer.Delta(round())) ? Timer.Delta.class : Timer.ViewEnd.class);
        }
        return this;
    }

    /** Lets the wait before a request pass. */
    Solo resolve() {
        return repairTicks(2);
    }

    /** Fires the repair timer, of which eight ticks make one Delta. */
    Solo repairTicks(int ticks) {
        for (int tick = 0; tick < ticks; tick++) {
            fire(Timer.Repair.class);
        }
        return this;
    }

    static Round round(long view) {
        return Round.of(1, view);
    }

    static VoteSubject notarizes(long view, long parentView, Block block) {
        return VoteSubject.notarize(round(view), new View(parentView), block.id());
    }

    static VoteSubject finalizes(long view, long parentView, Block block) {
        return VoteSubject.finalize(round(view), new View(parentView), block.id());
    }

    static VoteSubject nullifies(long view) {
        return VoteSubject.nullify(round(view));
    }

    /** The votes of its own that the replica sent, in order. */
    List<VoteSubject> cast() {
        return sent.stream()
                .map(Sent::message)
                .flatMap(message -> message.carriedVote().stream())
                .filter(vote -> vote.validator().number() == self)
                .map(Vote::subject)
                .toList();
    }

    /** The messages of a kind that the replica broadcast. */
    <T extends Message> List<T> broadcast(Class<T> kind) {
        return sent.stream()
                .filter(one -> one.to().isEmpty())
                .map(Sent::message)
                .filter(kind::isInstance)
                .map(kind::cast)
                .toList();
    }

    <T extends Message> List<T> sent(Class<T> kind) {
        return sent.stream()
                .map(Sent::message)
                .filter(kind::isInstance)
                .map(kind::cast)
                .toList();
    }

    Round round() {
        return replica().snapshot().round();
    }

    long journalled(Class<? extends SigningJournal.Entry> kind) {
        return journal.entries().stream().filter(kind::isInstance).count();
    }

    // ---- the replica's actions as text

    private void record(String line) {
        trace.add("< " + line);
    }

    private String text(VoteSubject subject) {
        String epoch = subject.round().epoch().number() == 1
                ? ""
                : "e" + subject.round().epoch() + " ";
        String head = subject.kind().verb() + " " + epoch + "v" + subject.view();
        return subject.kind() == VoteKind.NULLIFY
                ? head
                : head + " " + name(subject.block()) + " on " + subject.parentView();
    }

    private String text(Certificate certificate) {
        VoteSubject subject = certificate.subject();
        return text(subject).replaceFirst(subject.kind().verb(), subject.kind().noun());
    }

    private String name(BlockId id) {
        return names.getOrDefault(id, "its own block");
    }

    /** The lines recorded since the last call. */
    String takeTrace() {
        String text = String.join("\n", trace);
        trace.clear();
        return text;
    }

    @Override
    public void send(PeerId peer, Message message) {
        sent.add(new Sent(Optional.of(peer), message));
        listener.sent(new Sent(Optional.of(peer), message));
        recordSent(peer + " ", message);
    }

    @Override
    public void broadcast(Message message) {
        sent.add(new Sent(Optional.empty(), message));
        listener.sent(new Sent(Optional.empty(), message));
        recordSent("", message);
    }

    @Override
    public boolean hasRoom(PeerId peer, TrafficClass traffic) {
        return hasRoom && (hasRoomForProposals || traffic != TrafficClass.PROPOSALS);
    }

    @Override
    public boolean isOnItsWay(PeerId peer, BlockId block, Duration transit) {
        return onItsWay.contains(block);
    }

    private void recordSent(String to, Message message) {
        if (message instanceof Message.VoteMessage cast
                && cast.vote().validator().number() == self) {
            record("send " + to + text(cast.vote().subject()));
        } else if (message instanceof Message.ProposalMessage proposalMessage
                && proposalMessage.proposal().vote().validator().number() == self) {
            record("propose " + to + text(proposalMessage.proposal().vote().subject()));
        } else if (message instanceof Message.CertificateMessage certificateMessage) {
            record("send " + to + text(certificateMessage.certificate()));
        } else if (message instanceof Message.VoteRequest request) {
            record("ask " + to + "votes v" + request.round().view());
        } else if (message instanceof Message.BlockRequest request) {
            record("ask " + to + "block " + name(request.block()));
        }
    }

    @Override
    public void penalize(PeerId peer, PeerFault peerFault, String reason) {
        faults.add(peerFault);
    }

    private Observer observer() {
        return new Observer() {
            @Override
            public void nullified(Round round, ValidatorIndex leader, NullifyReason reason) {
                nullifyReasons.add(reason);
            }

            @Override
            public void halted(Height height) {
                halted = true;
            }

            @Override
            public void signingChanged(SigningChange change) {
                signingChanges.add(change);
            }

            @Override
            public void pooled(Transaction transaction) {
                pooled.add(transaction);
            }

            @Override
            public void certified(Certificate certificate) {
                listener.certified(certificate);
            }

            @Override
            public void entered(Round round, ValidatorIndex leader, Optional<Certificate> by) {
                listener.entered(round, leader, by);
                record("enter " + (round.epoch().number() == 1 ? "" : "e" + round.epoch() + " ") + "v" + round.view());
            }

            @Override
            public void finalized(
                    Round round,
                    Block block,
                    List<io.quorate.protocol.types.TransactionResult> results,
                    List<Application.Event> events,
                    Optional<Certificate> certificate) {
                record("final " + name(block.id()));
                listener.finalized(round, block, results, events, certificate);
            }

            @Override
            public void invalid(Round round, ValidatorIndex leader, Block block, Rejection rejection) {
                record("invalid " + name(block.id()));
            }

            @Override
            public void unproposable(Round round, Optional<TransactionId> culprit, String reason) {
                record("unproposable: " + culprit.map(TransactionId::toString).orElse(reason));
            }

            @Override
            public void evidenceFound(Evidence evidence) {
                listener.evidenceFound(evidence);
                String accusedValidators = evidence.accused().stream()
                        .map(ValidatorIndex::toString)
                        .collect(Collectors.joining(" "));
                String offence = evidence.misbehaviour() == Misbehaviour.INVALID_PROPOSAL
                        ? "an invalid proposal in v" + evidence.round().view()
                        : evidence.votes().stream()
                                .map(vote -> text(vote.subject()))
                                .distinct()
                                .collect(Collectors.joining(", "));
                record("accuse " + accusedValidators + " of " + offence);
            }

            @Override
            public void submitted(TransactionId id, Optional<Rejection> rejection) {
                rejection.ifPresent(refusedTransactions::add);
            }

            @Override
            public void heard(Vote vote) {
                lateVoters.add(vote.validator());
            }

            @Override
            public void refused(VoteSubject subject, Rejection rejection) {
                refusals++;
                record("refused " + text(subject));
            }
        };
    }

    static Duration delta() {
        return Duration.ofMillis(250);
    }
}
