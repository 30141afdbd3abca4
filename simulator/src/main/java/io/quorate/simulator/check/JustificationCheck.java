package io.quorate.simulator.check;

import io.quorate.protocol.port.BlockStore.EpochStart;
import io.quorate.protocol.types.BlockHeader;
import io.quorate.protocol.types.BlockId;
import io.quorate.protocol.types.BlockTime;
import io.quorate.protocol.types.Epoch;
import io.quorate.protocol.types.Round;
import io.quorate.protocol.types.View;
import io.quorate.protocol.types.VoteKind;
import io.quorate.protocol.types.VoteSubject;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/**
 * Checks the hypotheses H4 to H6 of consensus.md, Safety, for the votes of one honest node, in the form in which the
 * proof uses them: the certificates that justify a vote must exist.
 *
 * <p>The {@link SignatureLog} decides which certificates exist. The node's disk supplies only headers, which their ids
 * determine, and the block on which the node began an epoch, which is checked too. If the disk lacks them, as after it
 * was replaced, the part of a check that needs them is left out. Whether the disk may lack them is the subject of
 * {@link Invariant#DURABLE_PREREQUISITES}.
 */
public final class JustificationCheck {
    private final int node;
    private final SignatureLog signatures;
    private final Function<Epoch, Duration> durations;
    private final Function<Epoch, Optional<EpochStart>> starts;
    private final Function<BlockId, Optional<BlockHeader>> headers;

    /** The start of the epoch of the node's previous vote, which need not be checked again. */
    private Optional<EpochStart> checkedStart = Optional.empty();

    /**
     * Creates the check for a node.
     *
     * @param durations gives the duration of an epoch that has begun
     * @param starts looks up on the node's disk how an epoch began
     * @param headers looks up a block's header on the node's disk
     */
    public JustificationCheck(
            int node,
            SignatureLog signatures,
            Function<Epoch, Duration> durations,
            Function<Epoch, Optional<EpochStart>> starts,
            Function<BlockId, Optional<BlockHeader>> headers) {
        this.node = node;
        this.signatures = signatures;
        this.durations = durations;
        this.starts = starts;
        this.headers = headers;
    }

    /**
     * Checks a vote that the node sends, or requests from its signer.
     *
     * @throws Violation if the vote breaks a hypothesis
     */
    public void check(VoteSubject vote) {
        starts.apply(vote.round().epoch()).ifPresent(start -> {
            switch (vote.kind()) {
                case NOTARIZE -> {
                    checkStart(Invariant.H4_JUSTIFIED_PARENT, vote, start);
                    checkH4(vote, start);
                    checkH6(vote, start);
                }
                case FINALIZE -> {
                    checkStart(Invariant.H5_FINALIZE_NOTARIZED, vote, start);
                    checkH5(vote, start);
                }
                case NULLIFY -> {} // A nullify needs no justification.
            }
        });
    }

    /** An epoch must begin on a finalized last block of the epoch before, and with the set that this block names. */
    private void checkStart(Invariant hypothesis, VoteSubject vote, EpochStart start) {
        if (checkedStart.filter(start::equals).isPresent()) {
            return;
        }
        Optional<BlockHeader> header = headers.apply(start.block());
        if (header.isPresent()
                && !(header.get().nextValidators().equals(start.set().hash())
                        && header.get().time().equals(start.time()))) {
            throw violation(hypothesis, vote, "its epoch has another set or time than the block that it begins on");
        }
        // The first epoch begins on genesis, which has no finalization.
        Optional<EpochStart> before =
                start.epoch().number() > 1 ? starts.apply(start.epoch().plus(-1)) : Optional.empty();
        if (before.isPresent()
                && !(isOver(before.get(), start.time())
                        && signatures.isFinalized(
                                start.block(),
                                before.get().epoch(),
                                before.get().set()))) {
            throw violation(hypothesis, vote, "its epoch does not begin on a finalized last block");
        }
        checkedStart = Optional.of(start);
    }

    private void checkH4(VoteSubject vote, EpochStart start) {
        View parentView = vote.parentView();
        List<BlockId> certified = parentView.number() == 0
                ? List.of(start.block())
                : signatures.certifiedBlocks(new Round(start.epoch(), parentView), start.set());
        if (certified.isEmpty()) {
            throw violation(Invariant.H4_JUSTIFIED_PARENT, vote, "no block is certified in view " + parentView);
        }
        Optional<BlockId> parent = headers.apply(vote.block()).map(BlockHeader::parent);
        if (parent.isPresent() && !certified.contains(parent.get()) && !certified.contains(vote.block())) {
            throw violation(
                    Invariant.H4_JUSTIFIED_PARENT,
                    vote,
                    "view " + parentView + " certifies neither the block nor its parent");
        }
        for (View view = parentView.next(); view.isBefore(vote.view()); view = view.next()) {
            if (!signatures.hasCertificate(VoteSubject.nullify(new Round(start.epoch(), view)), start.set())) {
                throw violation(Invariant.H4_JUSTIFIED_PARENT, vote, "no quorum has nullified view " + view);
            }
        }
    }

    private void checkH5(VoteSubject vote, EpochStart start) {
        if (!signatures.hasCertificate(vote.as(VoteKind.NOTARIZE), start.set())) {
            throw violation(Invariant.H5_FINALIZE_NOTARIZED, vote, "no quorum has notarized that subject");
        }
    }

    private void checkH6(VoteSubject vote, EpochStart start) {
        Optional<BlockHeader> parent =
                headers.apply(vote.block()).map(BlockHeader::parent).flatMap(headers);
        if (parent.isPresent() && isOver(start, parent.get().time())) {
            throw violation(Invariant.H6_NO_CHILD_OF_LAST_BLOCK, vote, "the block's parent ends the epoch");
        }
    }

    /** Whether a block of this time ends an epoch. See consensus.md, Epochs. */
    private boolean isOver(EpochStart start, BlockTime time) {
        return time.millis() - start.time().millis()
                >= durations.apply(start.epoch()).toMillis();
    }

    private Violation violation(Invariant hypothesis, VoteSubject vote, String problem) {
        return new Violation(hypothesis, "node " + node + " signs " + vote + ", but " + problem);
    }
}
