package io.quorate.protocol.scheduling;

import io.quorate.protocol.ingress.Ingress;
import io.quorate.protocol.ingress.Input;
import io.quorate.protocol.ingress.MessageFootprint;
import io.quorate.protocol.ingress.VerificationResult;
import io.quorate.protocol.limits.LimitTree;
import io.quorate.protocol.limits.PeerLimits;
import io.quorate.protocol.limits.Rate;
import io.quorate.protocol.limits.Resource;
import io.quorate.protocol.limits.ResourceScope;
import io.quorate.protocol.limits.Scheduler;
import io.quorate.protocol.limits.Slice;
import io.quorate.protocol.port.BlockVerifier;
import io.quorate.protocol.types.Block;
import io.quorate.protocol.types.Epoch;
import io.quorate.protocol.types.Message;
import io.quorate.protocol.types.PeerId;
import io.quorate.protocol.types.Transaction;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.ToLongFunction;

/**
 * Queues the messages of peers, has them verified in slices, and puts the results into the {@link Inbox} (network.md,
 * Scheduling). The caller provides the workers of each {@link Lane}.
 *
 * <p>A member's short consensus messages are verified by the receiving thread, up to a rate, because that costs less
 * than waking a worker. Messages of a near future epoch are held until its validator set is known. Thread-safe.
 */
public final class VerificationQueues implements BlockVerifier {
    /** The most that a client can submit. Real evidence, which may be longer, has messages of its own. */
    private static final int MAX_PUBLIC_TRANSACTION_BYTES = 2 * Transaction.MAX_BYTES;

    private static final int FEW_SIGNATURES = 3;
    private static final long SHORT_BYTES = 4_096;

    /** Votes are held for this many epochs ahead. A node that is further behind catches up by blocks instead. */
    private static final int VOTE_EPOCHS_AHEAD = 2;

    /** Catch-up requests this many blocks in advance, and each block may end an epoch. */
    private static final int BLOCK_EPOCHS_AHEAD = 256;

    /** Each lane has its own workers, so that transactions delay no block, and neither delays a vote. */
    public enum Lane {
        CONSENSUS,
        BLOCKS,
        TRANSACTIONS;

        private static Lane of(Message message) {
            return switch (message.kind()) {
                case PROPOSAL,
                        COMPACT_PROPOSAL,
                        VOTE,
                        CERTIFICATE,
                        STATUS,
                        VOTE_REQUEST,
                        BLOCK_REQUEST,
                        RANGE_REQUEST,
                        EVIDENCE,
                        HISTORY_REQUEST,
                        HISTORY_RESPONSE,
                        SNAPSHOT -> CONSENSUS;
                case BLOCK_RESPONSE, BLOCK_TRANSACTIONS -> BLOCKS;
                case TRANSACTIONS -> TRANSACTIONS;
            };
        }
    }

    private final Ingress ingress;
    private final Inbox inbox;
    private final PeerLimits peers;
    private final LimitTree limits;
    private final BooleanSupplier isValidator;
    private final ToLongFunction<Transaction> price;
    private final ReceivedTransactions recent;
    private final Rate inlineVotes;
    private final Rate verifyTime;
    private final Rate admissionTime;
    private final Rate transactionBytes;
    private final Scheduler<Slice> consensus;
    private final Scheduler<Slice> blocks;
    private final Scheduler<Slice> transactions;
    private final Scheduler<Verification> held = new Scheduler<>();

    // guarded by this
    private long dropped;
    private long repeated;

    /**
     * Creates empty queues.
     *
     * @param isValidator whether this node is one of the current set
     * @param price what a public peer pays of {@link Resource#TRANSACTION_BYTES} for an admitted transaction
     */
    public VerificationQueues(
            Ingress ingress,
            Inbox inbox,
            PeerLimits peers,
            BooleanSupplier isValidator,
            ToLongFunction<Transaction> price) {
        this.ingress = ingress;
        this.inbox = inbox;
        this.peers = peers;
        this.limits = peers.tree();
        this.isValidator = isValidator;
        this.price = price;
        this.recent = new ReceivedTransactions(limits::nanos);
        this.inlineVotes = limits.rate(Resource.INLINE_VOTES);
        this.verifyTime = limits.rate(Resource.VERIFY_TIME);
        this.admissionTime = limits.rate(Resource.ADMISSION_TIME);
        this.transactionBytes = limits.rate(Resource.TRANSACTION_BYTES);
        this.consensus = new Scheduler<>(verifyTime::waitNanos);
        this.blocks = new Scheduler<>(verifyTime::waitNanos);
        // consensus.md, Forwarding: with two workers, a short message would overtake a long one of its connection.
        this.transactions =
                Scheduler.serial(scope -> Math.max(admissionTime.waitNanos(scope), transactionBytes.waitNanos(scope)));
    }

    /** Returns the slices that wait for the workers of a lane. */
    public Scheduler<Slice> queue(Lane lane) {
        return switch (lane) {
            case CONSENSUS -> consensus;
            case BLOCKS -> blocks;
            case TRANSACTIONS -> transactions;
        };
    }

    /**
     * Handles a received message without blocking. Like {@link Slice#run}, it returns an action that the caller must
     * run.
     */
    public Runnable receive(PeerId from, Message received) {
        Message message = ingress.reduce(received);
        Verification verification = new Verification(from, message);
        if (message instanceof Message.TransactionsMessage batch && Ingress.readsState(batch)) {
            recent.add(verification.scope, batch);
        } else if (message instanceof Message.StatusMessage) {
            // Statuses go on when the transactions have ended.
            recent.dropOld();
        }
        if (!verification.scope.isReserved()) {
            return isTooLongForThePublic(message) ? this::countDropped : verification::enqueue;
        }
        return verifiesInline(verification) ? verification.run() : verification::enqueue;
    }

    @Override
    public void verify(PeerId from, Message message) {
        new Verification(from, message).enqueue();
    }

    private static boolean isTooLongForThePublic(Message message) {
        return message instanceof Message.TransactionsMessage batch
                && batch.transactions().stream().anyMatch(each -> each.size() > MAX_PUBLIC_TRANSACTION_BYTES);
    }

    private boolean verifiesInline(Verification one) {
        return switch (one.message.kind()) {
            case VOTE -> inlineVotes.tryCharge(one.scope, 1);
            case CERTIFICATE, BLOCK_RESPONSE, BLOCK_TRANSACTIONS, EVIDENCE, HISTORY_RESPONSE -> false;
            case TRANSACTIONS -> !Ingress.readsState(one.message);
            case STATUS, VOTE_REQUEST, BLOCK_REQUEST, RANGE_REQUEST, SNAPSHOT -> true;
            case PROPOSAL, COMPACT_PROPOSAL, HISTORY_REQUEST -> {
                int signatures = one.bytes > SHORT_BYTES ? Integer.MAX_VALUE : ingress.cost(one.message);
                yield signatures <= FEW_SIGNATURES
                        && limits.rate(Resource.INLINE_SIGNATURES).tryCharge(one.scope, signatures);
            }
        };
    }

    /** One message on its way through the queues. Only one thread at a time has it. */
    private final class Verification implements Slice {
        private final PeerId from;
        private final Message message;
        private final ResourceScope scope;
        private final Lane lane;
        private final long bytes;
        private final AdmissionTime meter;
        private final Epoch knownAtArrival = ingress.latestEpoch();
        private VerificationResult<Input.Received> verdict;

        Verification(PeerId from, Message message) {
            this.from = from;
            this.message = message;
            this.scope = peers.connection(from);
            this.lane = Lane.of(message);
            this.bytes = Math.max(Inbox.MIN_QUEUED_BYTES, MessageFootprint.of(message));
            this.meter = new AdmissionTime(admissionTime, scope);
            this.verdict = new VerificationResult.Paused<>(() -> ingress.verify(from, message, meter));
        }

        void enqueue() {
            queue(lane).add(task());
        }

        private Scheduler.Task<Slice> task() {
            Resource room = switch (lane) {
                case CONSENSUS -> Resource.CONSENSUS_QUEUE;
                case BLOCKS -> Resource.BULK_QUEUE;
                case TRANSACTIONS -> Resource.TRANSACTION_QUEUE;
            };
            return new Scheduler.Task<>(
                    scope, limits.capacity(room), bytes, this::takeTurn, VerificationQueues.this::countDropped);
        }

        /** A worker outlives an exception, so the turn must end in any case. */
        private Runnable takeTurn() {
            try {
                Runnable then = run();
                return () -> {
                    try {
                        then.run();
                    } finally {
                        queue(lane).endTurn(scope);
                    }
                };
            } catch (RuntimeException | Error e) {
                queue(lane).endTurn(scope);
                throw e;
            }
        }

        @Override
        public Runnable run() {
            if (Ingress.readsState(message)) {
                // The peer does not pay for all of this slice, because the signers of new transactions pay for those.
                meter.run(this::advance);
            } else if (isValidator.getAsBoolean()) {
                verifyTime.run(scope, this::advance);
            } else {
                // A full node may have only public peers to learn the chain from, so its workers are its only limit.
                advance();
            }
            return this::passOn;
        }

        private void advance() {
            long begin = limits.nanos();
            verdict = verdict.resumeUntil(() -> isSliceOver(begin));
        }

        private void passOn() {
            if (verdict instanceof VerificationResult.Undecided<Input.Received> undecided) {
                hold(undecided.epoch());
            } else if (!(verdict instanceof VerificationResult.Paused<Input.Received>)) {
                deliver(withReceived(Ingress.input(from, verdict).orElseThrow()));
            } else if (lane == Lane.CONSENSUS) {
                // An honest peer relays the long proposals of others, and its own messages must not wait for them.
                enqueue();
            } else {
                queue(lane).resume(task());
            }
        }

        private Input withReceived(Input input) {
            if (input instanceof Input.Received received
                    && received.content() instanceof Input.Content.NewCompactProposal content) {
                List<Transaction> named = recent.find(((Message.CompactProposal) message).names());
                return new Input.Received(
                        from,
                        message,
                        received.known(),
                        new Input.Content.NewCompactProposal(content.vote(), content.entry(), named));
            }
            return input;
        }

        private void hold(Epoch epoch) {
            long ahead = epoch.number() - knownAtArrival.number();
            if (ahead > 0 && ahead <= (lane == Lane.BLOCKS ? BLOCK_EPOCHS_AHEAD : VOTE_EPOCHS_AHEAD)) {
                held.add(new Scheduler.Task<>(
                        scope,
                        limits.capacity(Resource.NEXT_EPOCH),
                        bytes,
                        this,
                        VerificationQueues.this::countDropped));
                // The epoch may have begun meanwhile, and the held messages may have been released without this one.
                if (!epoch.isAfter(ingress.latestEpoch())) {
                    onEpoch();
                }
            }
        }

        private void deliver(Input input) {
            long due = 0;
            if (input instanceof Input.Received received) {
                if (received.isRepeated()) {
                    countRepeated();
                }
                // The price depends on which transactions are new, so it is computed before the replica gets them.
                if (!scope.isReserved() && received.message() instanceof Message.TransactionsMessage admitted) {
                    due = admitted.transactions().stream().mapToLong(price).sum();
                }
            }
            if (inbox.offer(scope, input, bytes) && due > 0) {
                transactionBytes.charge(scope, due);
            }
        }
    }

    private boolean isSliceOver(long begin) {
        return limits.nanos() - begin >= Slice.NANOS;
    }

    /** Forgets what was kept for the transactions of a final block. */
    public void finalized(Block block) {
        ingress.finalized(block);
        recent.finalized(block.transactions());
    }

    /** Queues the held messages again. Call this when an epoch has begun; it verifies nothing on the calling thread. */
    public void onEpoch() {
        // All are taken first, because workers hold those of later epochs again.
        List<Verification> released = new ArrayList<>();
        for (var next = held.poll(); next.isPresent(); next = held.poll()) {
            released.add(next.get().work());
        }
        released.forEach(one -> new Verification(one.from, one.message).enqueue());
    }

    private synchronized void countDropped() {
        dropped++;
    }

    private synchronized void countRepeated() {
        repeated++;
    }

    /** Returns the number of messages dropped so far, without those that the inbox has dropped. */
    public synchronized long dropped() {
        return dropped;
    }

    /** Returns the number of messages so far that contained nothing new, and so were not verified. */
    public synchronized long repeated() {
        return repeated;
    }
}
