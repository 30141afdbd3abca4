package io.quorate.protocol.sync;

import io.quorate.crypto.signature.PublicKey;
import io.quorate.protocol.codec.SnapshotContent.Offer;
import io.quorate.protocol.codec.SnapshotContent.Query;
import io.quorate.protocol.codec.SnapshotContent.Reply;
import io.quorate.protocol.receipt.ReceiptVerifier;
import io.quorate.protocol.receipt.TrustedBlock;
import io.quorate.protocol.types.BlockTime;
import io.quorate.protocol.types.Height;
import io.quorate.protocol.types.PeerFault;
import io.quorate.protocol.types.PeerId;
import io.quorate.protocol.types.Signers;
import io.quorate.protocol.types.ValidatorIndex;
import io.quorate.protocol.types.ValidatorSet;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BiPredicate;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** One round of asking all peers which blocks and which snapshot they have. Only a peer's first reply is verified. */
final class OfferRound {
    private static final int RETRY_TICKS = 4;
    /** The wait for further replies after the first one: 3 s. */
    private static final int SETTLE_TICKS = 12;
    /** Untrusted peers can keep a known one busy for some seconds, and would then choose the snapshot: 15 s. */
    private static final int KNOWN_PEER_TIMEOUT_TICKS = 60;
    /** The wait for any reply: 30 s. */
    private static final int TIMEOUT_TICKS = 120;
    /** An offer holds a block. Beyond this number, the least preferred is dropped. */
    private static final int MAX_CANDIDATES = 8;
    /** Known peers are tried this often before an offer that only untrusted peers make. */
    private static final int UNTRUSTED_ATTEMPT_PENALTY = 2;

    private final SyncPeers peers;
    private final ReceiptVerifier verifier;
    private final TrustAnchor anchor;
    private final Query query;
    private final Map<PeerId, Blocks> replies = new TreeMap<>();
    private final List<Candidate> candidates = new ArrayList<>();
    private boolean expired;
    private int ticks;
    private int firstReplyTick;

    /** The blocks that a peer claims to have. */
    private record Blocks(Height oldest, Height head) {}

    /**
     * A snapshot that is proven from genesis, from the trust anchor, or from both.
     *
     * @param author who sent this copy of the offer
     * @param servers all peers that offer a snapshot of the same block
     * @param anchored whether it is proven from the trust anchor
     */
    record Candidate(Offer offer, ServerTally.Server author, List<PeerId> servers, boolean anchored) {
        Height height() {
            return offer.header().height();
        }
    }

    /**
     * @param staged the snapshot of which a part is here, or 0
     * @param bootstrap whether peers are to offer a snapshot even if they have the next block
     */
    OfferRound(SyncPeers peers, ReceiptVerifier verifier, TrustAnchor anchor, Height staged, boolean bootstrap) {
        this.peers = peers;
        this.verifier = verifier;
        this.anchor = anchor;
        this.query = new Query(
                anchor.height(),
                anchor.epoch(),
                anchor.trustedBlock().map(TrustedBlock::height).orElse(Height.ZERO),
                staged,
                bootstrap);
    }

    void onTick() {
        replies.keySet().removeIf(peer -> !peers.has(peer));
        if (ticks++ % RETRY_TICKS == 0) {
            pending().forEach(peer -> peers.send(peer, query));
        }
    }

    private List<PeerId> pending() {
        return peers.all().stream().filter(peer -> !replies.containsKey(peer)).toList();
    }

    void onReply(PeerId from, Reply reply, BlockTime now) {
        if (replies.containsKey(from)) {
            return;
        }
        firstReplyTick = replies.isEmpty() ? ticks : firstReplyTick;
        replies.put(from, new Blocks(reply.oldest(), reply.head()));
        reply.offer()
                .filter(offer -> offer.header().height().isAfter(anchor.height()))
                .ifPresent(offer -> anchor.checkPath(offer, verifier)
                        .ifPresentOrElse(
                                refused -> peers.reject(from, PeerFault.INVALID_CERTIFICATE, refused.reason()),
                                () -> add(from, reply, offer, now)));
    }

    private void add(PeerId from, Reply reply, Offer offer, BlockTime now) {
        ServerTally.Server author = peers.server(offer.set(), from);
        Candidate before = candidates.stream()
                .filter(known -> known.offer().header().equals(offer.header()))
                .findFirst()
                .orElseGet(() -> new Candidate(offer, author, List.of(), false));
        boolean anchored = before.anchored() || anchor.proves(reply, offer, verifier);
        if (!anchored && !verifier.beginsAtGenesis(offer.path())) {
            // An offer that follows neither from genesis nor from the trusted block proves nothing, and is ignored. It
            // is not a fault, because an honest peer may lack the epochs since that block.
            return;
        }
        candidates.removeIf(known -> known.offer().header().equals(offer.header()));
        // If one offer shows that the validator set has changed since a trusted block that is too old, all offers are
        // refused, because former validators could forge an offer in which the set is unchanged. A forged offer can
        // also claim any time, so only a block that is proven from the trusted block may advance the time used here.
        expired |= anchor.hasExpired(
                offer.set(), anchored ? BlockTime.max(now, offer.header().time()) : now);
        // The epoch's first block in an offer can be checked only against the whole state, so its author matters.
        int order = peers.byCredibility().compare(author, before.author());
        boolean replaces = order == 0 ? hasBetterPath(offer, before.offer()) : order < 0;
        candidates.add(new Candidate(
                replaces ? offer : before.offer(),
                replaces ? author : before.author(),
                Stream.concat(before.servers().stream().filter(peers::has), Stream.of(from))
                        .toList(),
                anchored));
        if (candidates.size() > MAX_CANDIDATES) {
            candidates.sort(preference());
            candidates.removeFirst();
        }
    }

    /**
     * The restored node's receipts may have to begin with the path, so no single peer should make it long or useless.
     */
    private boolean hasBetterPath(Offer offer, Offer other) {
        boolean fromGenesis = verifier.beginsAtGenesis(offer.path());
        return fromGenesis == verifier.beginsAtGenesis(other.path())
                ? offer.path().size() < other.path().size()
                : fromGenesis;
    }

    boolean isOver() {
        if (replies.isEmpty()) {
            return ticks >= TIMEOUT_TICKS;
        }
        if (ticks < KNOWN_PEER_TIMEOUT_TICKS
                && pending().stream().anyMatch(peer -> peers.isKnown(anchor.set(), peer))) {
            return false;
        }
        boolean complete = pending().isEmpty()
                && replies.size() > 1
                && replies.keySet().stream().anyMatch(peer -> peers.isKnown(anchor.set(), peer));
        return complete || ticks - firstReplyTick >= SETTLE_TICKS || ticks >= TIMEOUT_TICKS;
    }

    /** The offers above a height that a connected peer serves, the most preferred first. */
    List<Candidate> candidatesAbove(Height head) {
        return candidates.stream()
                .filter(candidate ->
                        candidate.height().isAfter(head) && !servers(candidate).isEmpty())
                .sorted(preference().reversed())
                .toList();
    }

    /** Anybody can show a certified block, so the height counts less than who offers it. */
    private Comparator<Candidate> preference() {
        return Comparator.comparing(Candidate::anchored)
                .thenComparingInt(candidate -> -servers(candidate).stream()
                        .mapToInt(peer -> peers.attempts(setOf(candidate), peer)
                                + (isKnown(candidate, peer) ? 0 : UNTRUSTED_ATTEMPT_PENALTY))
                        .min()
                        .orElse(Integer.MAX_VALUE))
                .thenComparing(candidate -> !isOutdated(candidate))
                .thenComparing(candidate -> candidate.height().equals(query.staged()))
                .thenComparing(candidate -> servers(candidate).stream().anyMatch(peers::isConfigured))
                .thenComparing(candidate -> peers.includesHonest(setOf(candidate), servers(candidate)))
                .thenComparing(Candidate::height);
    }

    /** Whether an honest validator has pruned the block after a snapshot, so that the node may be left behind again. */
    private boolean isOutdated(Candidate candidate) {
        return peers.includesHonest(
                setOf(candidate),
                replied((peer, blocks) ->
                        blocks.oldest().number() - 1 > candidate.height().number()));
    }

    private List<PeerId> replied(BiPredicate<PeerId, Blocks> condition) {
        return replies.entrySet().stream()
                .filter(reply -> peers.has(reply.getKey()) && condition.test(reply.getKey(), reply.getValue()))
                .map(Map.Entry::getKey)
                .toList();
    }

    /** The peers to fetch from. Untrusted ones could serve just in time for ever, so they are used only if needed. */
    List<PeerId> servers(Candidate candidate) {
        List<PeerId> connected = candidate.servers().stream().filter(peers::has).toList();
        List<PeerId> known =
                connected.stream().filter(peer -> isKnown(candidate, peer)).toList();
        return known.stream().allMatch(peer -> peers.attempts(setOf(candidate), peer) > 0) ? connected : known;
    }

    private boolean isKnown(Candidate candidate, PeerId peer) {
        return peers.isKnown(setOf(candidate), peer);
    }

    /** The latest validators that are proven from the anchor. */
    private ValidatorSet setOf(Candidate candidate) {
        return candidate.anchored() ? candidate.offer().set() : anchor.set();
    }

    /** Why the anchor does not justify a snapshot, if it does not. */
    Optional<SyncStatus.Obstacle> trustObstacle(Candidate candidate) {
        if (expired) {
            return Optional.of(SyncStatus.Obstacle.TRUST_EXPIRED);
        }
        SyncStatus.Obstacle unproven = anchor.trustedBlock().isPresent()
                ? SyncStatus.Obstacle.NO_PROOF_FROM_TRUSTED
                : SyncStatus.Obstacle.NO_PROOF_FROM_HEAD;
        return candidate.anchored() ? Optional.empty() : Optional.of(unproven);
    }

    /**
     * Whether enough peers say that they lack a block. One that has not replied counts as having it.
     *
     * @param own whether a consensus key is this node's
     */
    boolean confirmsMissing(Height block, Candidate candidate, Predicate<PublicKey> own) {
        // network.md, Left behind
        ValidatorSet set = setOf(candidate);
        // A validator that merely has not reached the block does not show that it is pruned: a Byzantine validator may
        // be withholding the block's finalization.
        List<PeerId> lacking = replied((peer, blocks) -> blocks.oldest().isAfter(block)
                || (block.isAfter(blocks.head()) && peers.indexIn(set, peer).isEmpty()));
        List<PeerId> known =
                peers.all().stream().filter(peer -> peers.isKnown(set, peer)).toList();
        if (known.isEmpty()) {
            return peers.isMajority(lacking);
        }
        Signers withSelf = peers.signers(set, lacking);
        boolean byValidators = withSelf.count() > 0;
        for (ValidatorIndex index : set.indexes()) {
            withSelf = own.test(set.get(index).key()) ? withSelf.with(index) : withSelf;
        }
        return peers.includesHonest(set, lacking)
                || (byValidators && set.isQuorum(withSelf))
                || lacking.containsAll(known);
    }
}
