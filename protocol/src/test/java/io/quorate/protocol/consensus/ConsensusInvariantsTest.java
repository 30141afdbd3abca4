package io.quorate.protocol.consensus;

import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import io.quorate.crypto.hash.Hash;
import io.quorate.protocol.Samples;
import io.quorate.protocol.port.BlockStore.EpochStart;
import io.quorate.protocol.port.EpochRules;
import io.quorate.protocol.types.BlockId;
import io.quorate.protocol.types.BlockTime;
import io.quorate.protocol.types.Certificate;
import io.quorate.protocol.types.CoreInvariant;
import io.quorate.protocol.types.Epoch;
import io.quorate.protocol.types.Height;
import io.quorate.protocol.types.Parameters;
import io.quorate.protocol.types.Round;
import io.quorate.protocol.types.StorageBudget;
import io.quorate.protocol.types.ValidatorSet;
import io.quorate.protocol.types.View;
import io.quorate.protocol.types.VoteKind;
import io.quorate.protocol.types.VoteSubject;
import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** The assertions of consensus fire when the state is changed in a way that the rules never ask for. */
class ConsensusInvariantsTest {
    private static final BlockId BLOCK = new Samples(1).blockId();
    private static final VoteSubject NOTARIZE = VoteSubject.notarize(Round.of(1, 5), View.ZERO, BLOCK);

    private final EpochState epoch = inViewFive();
    private final ViewState view = epoch.view(epoch.current());

    private static EpochState inViewFive() {
        ValidatorSet set = new Samples(1).validatorSet();
        EpochStart start = new EpochStart(new Epoch(1), BLOCK, Height.ZERO, BlockTime.EPOCH, Hash.ZERO, set);
        Duration second = Duration.ofSeconds(1);
        Parameters parameters = new Parameters(
                second, second, Duration.ofHours(1), Parameters.MAX_LIMITS, 500, 100, StorageBudget.DEFAULT);
        EpochState epoch = new EpochState(start, new EpochRules(parameters, Optional.empty()), Optional.empty());
        epoch.enter(new View(5), Optional.empty());
        return epoch;
    }

    private static void assertViolates(CoreInvariant invariant, Runnable action) {
        assertThatIllegalStateException().isThrownBy(action::run).withMessageContaining(invariant.name());
    }

    private void assertMustNotCast(CoreInvariant invariant, VoteSubject vote) {
        assertViolates(invariant, () -> OwnVotes.requireConsistent(epoch, view, vote));
    }

    @Test
    void theViewOnlyRises() {
        assertViolates(CoreInvariant.VIEW_RISES, () -> epoch.enter(new View(5), Optional.empty()));
        assertViolates(CoreInvariant.VIEW_RISES, () -> epoch.enter(new View(4), Optional.empty()));
    }

    @Test
    void theFinalizedViewNeverFalls() {
        epoch.finalize(new View(3));
        assertViolates(CoreInvariant.FINALIZED_VIEW_RISES, () -> epoch.finalize(new View(2)));
    }

    @Test
    void onlyTheCurrentViewIsNullified() {
        assertMustNotCast(CoreInvariant.VOTES_IN_CURRENT_VIEW, VoteSubject.nullify(Round.of(1, 4)));
    }

    @Test
    void aBlockWithoutANotarizationIsNotFinalized() {
        assertMustNotCast(CoreInvariant.FINALIZES_ONLY_NOTARIZED, NOTARIZE.as(VoteKind.FINALIZE));
    }

    @Test
    void aViewIsNeverBothNullifiedAndFinalized() {
        Certificate any = new Samples(1).certificate();
        view.recordCertificate(new Certificate(NOTARIZE, any.signers(), any.signatures()));
        view.recordRequested(VoteKind.NULLIFY);
        assertMustNotCast(CoreInvariant.NEVER_NULLIFIES_AND_FINALIZES, NOTARIZE.as(VoteKind.FINALIZE));

        view.recordRequested(VoteKind.FINALIZE);
        assertMustNotCast(CoreInvariant.NEVER_NULLIFIES_AND_FINALIZES, VoteSubject.nullify(epoch.round()));
    }
}
