package io.quorate.simulator.check;

import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import io.quorate.crypto.hash.Hash;
import io.quorate.crypto.signature.Signer;
import io.quorate.protocol.codec.SigningBytes;
import io.quorate.protocol.port.BlockStore.EpochStart;
import io.quorate.protocol.types.BlockHeader;
import io.quorate.protocol.types.BlockId;
import io.quorate.protocol.types.BlockTime;
import io.quorate.protocol.types.ChainId;
import io.quorate.protocol.types.Epoch;
import io.quorate.protocol.types.Height;
import io.quorate.protocol.types.Round;
import io.quorate.protocol.types.Validator;
import io.quorate.protocol.types.ValidatorIndex;
import io.quorate.protocol.types.ValidatorSet;
import io.quorate.protocol.types.View;
import io.quorate.protocol.types.VoteKind;
import io.quorate.protocol.types.VoteSubject;
import io.quorate.protocol.types.VotingPower;
import io.quorate.simulator.scheme.SimulatedScheme;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Votes are judged by the signatures that keys have made. See consensus.md, Safety. */
class JustificationCheckTest {
    private static final ChainId CHAIN = new ChainId(Hash.ZERO);
    private static final long EPOCH_MILLIS = 1_000;

    private final SignatureLog signatures = new SignatureLog();
    private final List<Signer> keys = IntStream.range(0, 3)
            .mapToObj(i -> signatures.recording(new SimulatedScheme(1).named("validator " + i)))
            .toList();
    /** Validator 0 and any other are a quorum, but the other two together are not. */
    private final ValidatorSet set = set(3, 2, 1);

    private final Map<Epoch, EpochStart> starts = new TreeMap<>();
    private final Map<BlockId, BlockHeader> headers = new TreeMap<>();
    private final JustificationCheck check = new JustificationCheck(
            0,
            signatures,
            epoch -> Duration.ofMillis(EPOCH_MILLIS),
            epoch -> Optional.ofNullable(starts.get(epoch)),
            block -> Optional.ofNullable(headers.get(block)));

    private final BlockId genesis = block(new BlockId(Hash.ZERO), 0);
    private final BlockId first = block(genesis, EPOCH_MILLIS - 1);
    private final BlockId last = block(first, EPOCH_MILLIS);

    JustificationCheckTest() {
        begin(1, genesis, set);
    }

    @Test
    void aFinalizeNeedsNotarizeVotesWithTwoThirdsOfThePower() {
        VoteSubject notarize = notarize(1, 1, 0, first);
        sign(notarize, 1, 2);
        assertBreaks(Invariant.H5_FINALIZE_NOTARIZED, notarize.as(VoteKind.FINALIZE));

        VoteSubject other = notarize(1, 2, 0, first);
        sign(other, 0, 2);
        check.check(other.as(VoteKind.FINALIZE));
    }

    @Test
    void aNotarizeNeedsACertifiedParentViewAndANullificationOfEachViewSince() {
        assertBreaks(Invariant.H4_JUSTIFIED_PARENT, notarize(1, 2, 1, last));

        sign(notarize(1, 1, 0, first), 0, 1);
        check.check(notarize(1, 2, 1, last));
        assertBreaks(Invariant.H4_JUSTIFIED_PARENT, notarize(1, 2, 1, block(genesis, 5)));
        assertBreaks(Invariant.H4_JUSTIFIED_PARENT, notarize(1, 3, 1, last));

        sign(VoteSubject.nullify(Round.of(1, 2)), 0, 1);
        check.check(notarize(1, 3, 1, last));
    }

    @Test
    void theLastBlockMayBeNotarizedAgainButHasNoChild() {
        sign(notarize(1, 2, 1, last), 0, 1);

        check.check(notarize(1, 3, 2, last));
        assertBreaks(Invariant.H6_NO_CHILD_OF_LAST_BLOCK, notarize(1, 3, 2, block(last, EPOCH_MILLIS)));
    }

    @Test
    void anEpochBeginsOnAFinalizedLastBlockWithTheSetThatItNames() {
        sign(notarize(1, 1, 0, first).as(VoteKind.FINALIZE), 0, 1);
        begin(2, first, set);
        assertBreaks(Invariant.H4_JUSTIFIED_PARENT, notarize(2, 1, 0, last));

        VoteSubject vote = notarize(2, 1, 0, block(last, EPOCH_MILLIS));
        sign(notarize(1, 2, 1, last), 0, 1);
        begin(2, last, set);
        assertBreaks(Invariant.H4_JUSTIFIED_PARENT, vote);

        sign(notarize(1, 2, 1, last).as(VoteKind.FINALIZE), 0, 1);
        check.check(vote);

        begin(2, last, set(1, 1, 1));
        assertBreaks(Invariant.H4_JUSTIFIED_PARENT, vote);
    }

    private void assertBreaks(Invariant hypothesis, VoteSubject vote) {
        assertThatExceptionOfType(Violation.class)
                .isThrownBy(() -> check.check(vote))
                .extracting(Violation::invariant)
                .isEqualTo(hypothesis);
    }

    private void sign(VoteSubject subject, int... validators) {
        for (int validator : validators) {
            keys.get(validator).sign(SigningBytes.of(CHAIN, subject));
        }
    }

    private static VoteSubject notarize(long epoch, long view, long parentView, BlockId block) {
        return VoteSubject.notarize(Round.of(epoch, view), new View(parentView), block);
    }

    private ValidatorSet set(long... powers) {
        return ValidatorSet.of(IntStream.range(0, powers.length)
                .mapToObj(i -> new Validator(keys.get(i).publicKey(), new VotingPower(powers[i])))
                .toList());
    }

    private void begin(long number, BlockId block, ValidatorSet validators) {
        Epoch epoch = new Epoch(number);
        starts.put(
                epoch,
                new EpochStart(epoch, block, Height.ZERO, headers.get(block).time(), Hash.ZERO, validators));
    }

    /** The check reads only a header's parent, time and next set. */
    private BlockId block(BlockId parent, long millis) {
        BlockHeader header = new BlockHeader(
                BlockHeader.VERSION,
                CHAIN,
                Epoch.ZERO,
                Height.ZERO,
                parent,
                new ValidatorIndex(0),
                new BlockTime(millis),
                0,
                0,
                0,
                Hash.ZERO,
                Hash.ZERO,
                Hash.ZERO,
                set.hash(),
                set.hash());
        headers.put(header.id(), header);
        return header.id();
    }
}
