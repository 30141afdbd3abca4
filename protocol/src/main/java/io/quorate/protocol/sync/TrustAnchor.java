package io.quorate.protocol.sync;

import io.quorate.protocol.codec.SnapshotContent.Offer;
import io.quorate.protocol.codec.SnapshotContent.Reply;
import io.quorate.protocol.port.BlockStore.Head;
import io.quorate.protocol.receipt.Outcome;
import io.quorate.protocol.receipt.ReceiptVerifier;
import io.quorate.protocol.receipt.TrustedBlock;
import io.quorate.protocol.types.BlockTime;
import io.quorate.protocol.types.Epoch;
import io.quorate.protocol.types.Evidence;
import io.quorate.protocol.types.Genesis;
import io.quorate.protocol.types.Height;
import io.quorate.protocol.types.ValidatorSet;
import java.util.Optional;

/**
 * The block from which a snapshot must be proven: the node's last final block, or the operator's trusted block if that
 * is later. See network.md, Left behind.
 *
 * @param height the height of the node's last final block
 * @param time its time
 * @param epoch the epoch of the next block
 * @param set the validators of that epoch
 * @param trustedBlock the trusted block, if it is above that height
 */
record TrustAnchor(Height height, BlockTime time, Epoch epoch, ValidatorSet set, Optional<TrustedBlock> trustedBlock) {
    static TrustAnchor of(SyncConfig config, Optional<Head> head) {
        return of(config.genesis(), head, config.trusted());
    }

    static TrustAnchor of(Genesis genesis, Optional<Head> head, Optional<TrustedBlock> trusted) {
        return head.map(last -> new TrustAnchor(
                        last.block().height(),
                        last.block().header().time(),
                        last.epoch().epoch(),
                        last.epoch().set(),
                        trusted.filter(trustedBlock ->
                                trustedBlock.height().isAfter(last.block().height()))))
                .orElseGet(() ->
                        new TrustAnchor(Height.ZERO, genesis.time(), Epoch.ZERO.next(), genesis.validators(), trusted));
    }

    /** Whether nothing but genesis is trusted. */
    boolean isGenesis() {
        return trustedBlock.isEmpty() && height.equals(Height.ZERO);
    }

    /**
     * Checks an offer's path, and returns the first failed check, if any. Unless the path begins at genesis, the offer
     * may still be invented from end to end: see {@link #proves}.
     */
    Optional<Outcome.Unproven> checkPath(Offer offer, ReceiptVerifier verifier) {
        return isGenesis() ? verifier.verify(offer.path()) : verifier.verifyFromFirst(offer.path());
    }

    /** Whether a reply proves its offer from this anchor. The offer has passed {@link #checkPath}. */
    boolean proves(Reply reply, Offer offer, ReceiptVerifier verifier) {
        if (trustedBlock.isEmpty()) {
            return verifier.links(height, set, reply.link(), offer.path());
        }
        if (trustedBlock.get().height().equals(offer.header().height())) {
            return trustedBlock.get().is(offer.header());
        }
        return reply.trusted()
                .filter(shown -> trustedBlock.get().is(shown.header())
                        && shown.next().hash().equals(shown.header().nextValidators()))
                .filter(shown -> verifier.links(shown.header().height(), shown.next(), reply.link(), offer.path()))
                .isPresent();
    }

    /**
     * Whether validators that have left could have signed a fork without risk. A node without a block has only genesis
     * to trust, whether it fetches blocks or a snapshot.
     */
    boolean hasExpired(ValidatorSet offered, BlockTime now) {
        return trustedBlock.isEmpty()
                && height.isAfter(Height.ZERO)
                && now.isAfter(time.plus(Evidence.WINDOW))
                && !set.hasSamePowers(offered);
    }
}
