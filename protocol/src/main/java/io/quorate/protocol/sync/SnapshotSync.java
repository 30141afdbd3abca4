package io.quorate.protocol.sync;

import io.quorate.crypto.signature.PublicKey;
import io.quorate.crypto.signature.SignatureScheme;
import io.quorate.protocol.codec.SnapshotContent.Reply;
import io.quorate.protocol.ingress.Input;
import io.quorate.protocol.limits.PeerLimits;
import io.quorate.protocol.port.BlockStore;
import io.quorate.protocol.port.EpochRules;
import io.quorate.protocol.port.Network;
import io.quorate.protocol.receipt.ReceiptVerifier;
import io.quorate.protocol.receipt.TrustedBlock;
import io.quorate.protocol.types.BlockHeader;
import io.quorate.protocol.types.BlockTime;
import io.quorate.protocol.types.Height;
import io.quorate.protocol.types.PeerId;
import io.quorate.protocol.types.Receipt.Step;
import io.quorate.protocol.types.Rejection;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * Fetches a snapshot into a staging store: at once for a node whose store is empty, and for a running node when it is
 * left behind (network.md, Left behind). It only reads the node's store, so the replica runs on until the snapshot is
 * verified.
 *
 * <p>A deterministic step machine. One thread owns it, and reads {@link #status} after each step. An exception is
 * fatal.
 */
public final class SnapshotSync implements AutoCloseable {
    /** The period over which the progress by blocks is measured: 10 s. */
    private static final int PROGRESS_TICKS = 40;
    /** The period after which too little progress justifies a snapshot, whatever the peers claim to have: 2 min. */
    private static final int UNCONFIRMED_TICKS = 12 * PROGRESS_TICKS;

    /** Failed downloads after which a node without a store starts from genesis. */
    private static final int MAX_BOOTSTRAP_ATTEMPTS = 25;
    /**
     * The time for the first download, before offers are compared again: 60 s. It doubles whenever it runs out. So the
     * only server of a snapshot cannot hold a node by answering just in time, and a state of any size is fetched in the
     * end. A download with an honest server has no timeout, which would only discard its progress.
     */
    private static final long DOWNLOAD_TIMEOUT_TICKS = 240;

    private final SyncConfig config;
    private final Supplier<EpochRules> rules;
    private final BlockStore store;
    private final Restoration restoration;
    private final ReceiptVerifier verifier;
    private final SyncPeers peers;
    private final Predicate<PublicKey> own;
    private final boolean bootstrap;

    private SyncStatus status;
    private Optional<OfferRound> round = Optional.empty();
    private Optional<SnapshotDownload> download = Optional.empty();
    private Optional<TrustedBlock> unconfirmed;
    private Position lastMeasured;

    /** The beginning of the period in which a snapshot is on offer, and the node tries to catch up without it. */
    private Optional<Position> offeredSince = Optional.empty();

    private boolean joining;
    private boolean finished;
    private long downloadTimeoutTicks = DOWNLOAD_TIMEOUT_TICKS;
    private long ticks;
    private int attempts;

    /** The time of the node's last final block in one tick. */
    private record Position(long tick, BlockTime head) {}

    /**
     * Creates the machine, which closes {@code restoration} in the end.
     *
     * @param rules those of the epoch after the store's head; not called while the store is empty
     * @param configured whether the operator named a peer, as a bootnode or reserved node
     * @param own whether a consensus key is this node's
     */
    public SnapshotSync(
            SyncConfig config,
            Supplier<EpochRules> rules,
            SignatureScheme votes,
            BlockStore store,
            Restoration restoration,
            Network network,
            PeerLimits limits,
            Predicate<PeerId> configured,
            Predicate<PublicKey> own) {
        this.config = config;
        this.rules = rules;
        this.store = store;
        this.restoration = restoration;
        this.verifier = new ReceiptVerifier(config.genesis(), votes, (kind, name) -> Optional.empty());
        this.peers = new SyncPeers(network, limits, configured);
        this.own = own;
        this.bootstrap = store.head().isEmpty();
        this.status = bootstrap ? new SyncStatus.Discovering() : new SyncStatus.Following();
        this.unconfirmed = config.trusted();
        TrustAnchor anchor = TrustAnchor.of(config, store.head());
        this.lastMeasured = new Position(0, anchor.time());
        this.joining = anchor.height().equals(store.oldest());
    }

    /** The status after the last step. */
    public SyncStatus status() {
        return status;
    }

    /**
     * Returns the number of ticks up to the next one in which this machine may act, which is at least 1. Its owner may
     * pass them together when that one is due.
     */
    public int ticksToNextAction() {
        boolean busy = bootstrap || round.isPresent() || download.isPresent() || unconfirmed.isPresent();
        return busy ? 1 : (int) (PROGRESS_TICKS - ticks % PROGRESS_TICKS);
    }

    /**
     * Takes one input: a change of connections, a snapshot message from {@code Ingress}, or a tick. Ignores requests.
     */
    public void step(BlockTime now, Input input) {
        switch (input) {
            case Input.Connected connected -> peers.connected(connected.peer(), connected.validator());
            case Input.Disconnected disconnected -> peers.disconnected(disconnected.peer());
            case Input.InvalidMessage rejected ->
                peers.reject(rejected.from(), rejected.peerFault(), rejected.reason());
            case Input.Fired _ when !finished -> onTick(now);
            case Input.Received received
            when received.content() instanceof Input.Content.Snapshot snapshot && peers.has(received.from()) -> {
                if (snapshot.content() instanceof Reply reply) {
                    round.ifPresent(open -> open.onReply(received.from(), reply, now));
                } else {
                    download.ifPresent(running -> running.onReply(received.from(), snapshot.content()));
                }
            }
            default -> {}
        }
        round.filter(OfferRound::isOver).ifPresent(this::decide);
        download.ifPresent(this::checkDownload);
    }

    private TrustAnchor anchor() {
        return TrustAnchor.of(config, store.head());
    }

    private void onTick(BlockTime now) {
        if (bootstrap && ticks == 0) {
            discover();
        }
        if (++ticks % PROGRESS_TICKS == 0 && !bootstrap) {
            measureProgress(now);
        }
        unconfirmed
                .filter(trustedBlock -> !trustedBlock.height().isAfter(anchor().height()))
                .ifPresent(this::confirm);
        round.ifPresent(OfferRound::onTick);
        download.ifPresent(SnapshotDownload::onTick);
    }

    /** The trusted block binds a node that reaches its height by blocks, too. */
    private void confirm(TrustedBlock trustedBlock) {
        unconfirmed = Optional.empty();
        BlockStore.ifReadable(() -> store.header(trustedBlock.height()))
                .filter(header -> !trustedBlock.is(header))
                .ifPresent(header -> finish(new SyncStatus.Forked(trustedBlock, header.id())));
    }

    /** Moving is not enough: a Byzantine peer that alone has the old blocks could serve them as slowly as it likes. */
    private void measureProgress(BlockTime now) {
        TrustAnchor head = anchor();
        Duration period = config.tick().multipliedBy(PROGRESS_TICKS);
        EpochRules epoch = rules.get();
        boolean current =
                !now.isAfter(head.time().plus(period).plus(epoch.parameters().blockInterval()));
        boolean gaining = hasGainedSince(lastMeasured);
        lastMeasured = position();
        if (download.isPresent()) {
            return;
        }
        if (current) {
            joining &= head.height().equals(store.oldest());
            restoration.discard();
        }
        // consensus.md, Parameters and upgrades: a later state would need the missing upgrade, too
        if (current || !epoch.isSupported()) {
            round = Optional.empty();
            offeredSince = Optional.empty();
            status = new SyncStatus.Following();
        } else if (gaining) {
            // A round that has begun goes on, or a peer could end each one with a burst of blocks.
            status = new SyncStatus.Following();
        } else if (round.isEmpty()) {
            discover();
        }
    }

    private Position position() {
        return new Position(ticks, anchor().time());
    }

    /** Returns whether the node has advanced more than a quarter faster than the chain grows. */
    private boolean hasGainedSince(Position earlier) {
        Duration period = config.tick().multipliedBy(ticks - earlier.tick());
        return anchor().time().isAfter(earlier.head().plus(period).plus(period.dividedBy(4)));
    }

    /**
     * Notes that a round has ended, and returns whether the peers have had their time to serve the blocks and have
     * failed. This does not depend on what any peer claims (network.md, Left behind).
     */
    private boolean hasCatchUpFailed(boolean offered) {
        if (!offered || offeredSince.isEmpty()) {
            offeredSince = offered ? Optional.of(position()) : Optional.empty();
            return false;
        }
        if (ticks - offeredSince.get().tick() < UNCONFIRMED_TICKS) {
            return false;
        }
        if (hasGainedSince(offeredSince.get())) {
            offeredSince = Optional.of(position());
            return false;
        }
        return true;
    }

    private void discover() {
        download = Optional.empty();
        Height staged = restoration.current().map(BlockHeader::height).orElse(Height.ZERO);
        round = Optional.of(new OfferRound(peers, verifier, anchor(), staged, bootstrap));
    }

    private void decide(OfferRound over) {
        round = Optional.empty();
        Height head = anchor().height();
        List<OfferRound.Candidate> offered = over.candidatesAbove(head);
        boolean takesAny = bootstrap || hasCatchUpFailed(!offered.isEmpty());
        List<OfferRound.Candidate> needed = offered.stream()
                .filter(candidate -> takesAny || over.confirmsMissing(head.next(), candidate, own))
                .toList();
        Optional<OfferRound.Candidate> usable = needed.stream()
                .filter(candidate -> obstacle(over, candidate).isEmpty())
                .findFirst();
        if (usable.isPresent()) {
            List<PeerId> servers = over.servers(usable.get());
            peers.attempt(usable.get().offer().set(), servers);
            restoration.choose(usable.get().offer().header());
            download = Optional.of(new SnapshotDownload(peers, restoration, usable.get(), servers, config.partBytes()));
            status = new SyncStatus.Downloading(usable.get().height(), servers.size());
            return;
        }
        finished = bootstrap;
        status = needed.isEmpty() ? new SyncStatus.Following() : blocked(over, needed.getFirst(), head);
    }

    private SyncStatus blocked(OfferRound over, OfferRound.Candidate best, Height head) {
        List<Step> path = best.offer().path();
        Height boundary = path.get(Math.max(0, path.size() - 2)).header().height();
        boolean endsEpoch =
                !best.offer().set().hash().equals(best.offer().header().validators());
        return new SyncStatus.Blocked(
                obstacle(over, best).orElseThrow(),
                best.height(),
                boundary.isAfter(head) && !endsEpoch ? boundary : best.height());
    }

    private Optional<SyncStatus.Obstacle> obstacle(OfferRound over, OfferRound.Candidate candidate) {
        boolean mayDiscard = switch (config.history()) {
            case KEEP -> false;
            case KEEP_ONCE_SYNCED -> joining;
            case DISCARD -> true;
        };
        // Trust is checked first, so that an operator is never advised to discard an archive for a snapshot that is
        // not proven.
        return over.trustObstacle(candidate)
                .or(() -> config.haltHeight()
                        .filter(candidate.height()::isAfter)
                        .map(halt -> SyncStatus.Obstacle.HALT_HEIGHT))
                .or(() -> mayDiscard ? Optional.empty() : Optional.of(SyncStatus.Obstacle.ARCHIVE));
    }

    /** Ends a download that is no longer needed, complete, timed out or without servers. */
    private void checkDownload(SnapshotDownload running) {
        OfferRound.Candidate candidate = running.candidate();
        if (!candidate.height().isAfter(anchor().height())) {
            download = Optional.empty();
            restoration.discard();
            status = new SyncStatus.Following();
        } else if (restoration.isComplete()) {
            Optional<Rejection> problem = restoration.seal(candidate.offer());
            if (problem.isEmpty()) {
                finish(new SyncStatus.Restored(candidate.height()));
            } else {
                // Only this peer's offer is rejected. The downloaded state is kept, because another peer's offer may
                // still prove it.
                peers.rejectOffer(candidate.author(), problem.get().message());
                retry();
            }
        } else if (running.ticks() >= downloadTimeoutTicks && !running.hasHonestServer()) {
            downloadTimeoutTicks *= 2;
            retry();
        } else if (!running.hasServers()) {
            retry();
        }
    }

    private void retry() {
        if (bootstrap && ++attempts >= MAX_BOOTSTRAP_ATTEMPTS) {
            finish(new SyncStatus.Following());
        } else {
            discover();
        }
    }

    private void finish(SyncStatus last) {
        finished = true;
        round = Optional.empty();
        download = Optional.empty();
        status = last;
    }

    /** Closes the staging store. What is staged stays for the next start. */
    @Override
    public void close() {
        restoration.close();
    }
}
