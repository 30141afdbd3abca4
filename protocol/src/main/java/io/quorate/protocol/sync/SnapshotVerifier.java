package io.quorate.protocol.sync;

import io.quorate.crypto.signature.SignatureScheme;
import io.quorate.protocol.codec.SnapshotContent.Offer;
import io.quorate.protocol.codec.SnapshotContent.Reply;
import io.quorate.protocol.port.BlockStore.Head;
import io.quorate.protocol.receipt.ReceiptVerifier;
import io.quorate.protocol.receipt.TrustedBlock;
import io.quorate.protocol.types.BlockTime;
import io.quorate.protocol.types.Genesis;
import io.quorate.protocol.types.Height;
import java.util.Optional;

/**
 * Verifies the block of a snapshot file or a disk from the latest trusted block, by the rule of snapshot sync: see
 * verifying.md, The trusted block. Thread-safe.
 *
 * @param own the last final block of the verifying party's own node
 * @param trusted a block that it knows to be final. If that is not above {@code own}, the caller compares it with its
 *     store
 */
public record SnapshotVerifier(
        Genesis genesis, SignatureScheme votes, Optional<Head> own, Optional<TrustedBlock> trusted) {
    /** Trusts genesis only. */
    public SnapshotVerifier(Genesis genesis, SignatureScheme votes) {
        this(genesis, votes, Optional.empty(), Optional.empty());
    }

    /** The block that verification begins at; empty for genesis. */
    public Optional<TrustedBlock> start() {
        return anchor().trustedBlock()
                .or(() -> own.map(head -> TrustedBlock.of(head.block().header()))
                        .filter(trustedBlock -> trustedBlock.height().isAfter(Height.ZERO)));
    }

    private TrustAnchor anchor() {
        return TrustAnchor.of(genesis, own, trusted);
    }

    /** Why a block is not accepted. */
    public enum Problem {
        /** Its certificates are invalid, or do not follow from each other or from genesis. */
        INVALID,
        /** Its proof begins at a later block than genesis, and no block is trusted. */
        NEEDS_TRUSTED,
        /** It is below the trusted block. */
        OLDER,
        /** It is another block at the trusted height. */
        CONFLICTING,
        /** No certificates lead to it from the trusted block: it is of a fork, or the proof begins elsewhere. */
        UNLINKED,
        /** The own block is older than the evidence window, and the validator set has changed. */
        EXPIRED
    }

    /** A problem, and its description for people. */
    public record FailedCheck(Problem problem, String reason) {}

    /** Verifies a reply that has an offer; empty if it is accepted. */
    public Optional<FailedCheck> verify(Reply proof, BlockTime now) {
        Offer offer = proof.offer().orElseThrow();
        ReceiptVerifier verifier = new ReceiptVerifier(genesis, votes, (kind, name) -> Optional.empty());
        if (anchor().isGenesis() && proof.trusted().isPresent() && !verifier.beginsAtGenesis(offer.path())) {
            return reject(
                    Problem.NEEDS_TRUSTED,
                    "the snapshot is not proven from genesis, but from block "
                            + proof.trusted().get().header().height());
        }
        Optional<FailedCheck> invalid =
                anchor().checkPath(offer, verifier).map(refused -> new FailedCheck(Problem.INVALID, refused.reason()));
        if (invalid.isPresent()
                || start().filter(trustedBlock -> !trustedBlock.is(offer.header()))
                        .isEmpty()) {
            return invalid;
        }
        TrustedBlock start = start().orElseThrow();
        Height height = offer.header().height();
        if (start.height().isAfter(height)) {
            return reject(Problem.OLDER, "block " + height + " is below the trusted block " + start.height());
        }
        if (start.height().equals(height)) {
            return reject(
                    Problem.CONFLICTING,
                    "block " + TrustedBlock.of(offer.header()) + " is not the trusted block " + start);
        }
        if (!anchor().proves(proof, offer, verifier)) {
            return reject(
                    Problem.UNLINKED,
                    "no certificates lead from the trusted block " + start.height() + " to block " + height);
        }
        return anchor().hasExpired(
                                offer.set(), BlockTime.max(now, offer.header().time()))
                ? reject(
                        Problem.EXPIRED,
                        "the trusted block " + start.height()
                                + " is older than the evidence window, and the validator set has changed")
                : Optional.empty();
    }

    private static Optional<FailedCheck> reject(Problem problem, String reason) {
        return Optional.of(new FailedCheck(problem, reason));
    }
}
