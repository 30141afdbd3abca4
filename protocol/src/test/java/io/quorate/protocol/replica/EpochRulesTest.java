package io.quorate.protocol.replica;

import static io.quorate.protocol.replica.Solo.finalizes;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.crypto.signature.Signature;
import io.quorate.protocol.ingress.Input;
import io.quorate.protocol.ingress.Verified;
import io.quorate.protocol.port.Application;
import io.quorate.protocol.port.MerkleState;
import io.quorate.protocol.port.ReadableState;
import io.quorate.protocol.port.SigningJournal;
import io.quorate.protocol.port.StateChanges;
import io.quorate.protocol.port.StateKey;
import io.quorate.protocol.port.Timer;
import io.quorate.protocol.types.Block;
import io.quorate.protocol.types.BlockLimits;
import io.quorate.protocol.types.BlockProposal;
import io.quorate.protocol.types.BlockTime;
import io.quorate.protocol.types.Epoch;
import io.quorate.protocol.types.Evidence;
import io.quorate.protocol.types.Height;
import io.quorate.protocol.types.Message;
import io.quorate.protocol.types.Parameters;
import io.quorate.protocol.types.PeerFault;
import io.quorate.protocol.types.Rejection;
import io.quorate.protocol.types.RejectionCode;
import io.quorate.protocol.types.Round;
import io.quorate.protocol.types.StorageBudget;
import io.quorate.protocol.types.Transaction;
import io.quorate.protocol.types.ValidatorIndex;
import io.quorate.protocol.types.View;
import io.quorate.protocol.types.Vote;
import io.quorate.protocol.types.VoteSubject;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** consensus.md, Parameters and upgrades. The first epoch allows 5,000 transactions, and ends with its first block. */
class EpochRulesTest {
    private static final Round SECOND = Round.of(2, 1);
    private static final String MISSING = "install version 2";

    private final TestChain chain = new TestChain(Duration.ofSeconds(2), 1, 1, 1, 1);
    private final Block last = chain.block(chain.root, 1, 2_500);
    private final int nextLeader = chain.schedule(last).leader(SECOND.view()).number();
    private final int follower = IntStream.range(0, 4)
            .filter(i -> i != chain.leader(1) && i != nextLeader)
            .findFirst()
            .orElseThrow();

    /** Names other rules from the second epoch on. */
    private final class Changing extends LogApplication {
        private static final StateKey CHANGED = StateKey.of("changed");

        private final Parameters later;
        private final Optional<String> unsupported;

        Changing(Parameters later, Optional<String> unsupported) {
            this.later = later;
            this.unsupported = unsupported;
        }

        @Override
        public Outcome execute(MerkleState parent, BlockContext context, List<Transaction> transactions) {
            assertThat(unsupported(parent)).isEmpty();
            Execution done = (Execution) super.execute(parent, context, transactions);
            TreeMap<StateKey, Optional<byte[]>> changes =
                    new TreeMap<>(done.changes().entries());
            if (context.lastOfEpoch()) {
                changes.put(CHANGED, Optional.of(new byte[] {1}));
            }
            return new Execution(
                    done.stateRoot(), new StateChanges(changes), done.results(), List.of(), done.next(), 0);
        }

        @Override
        public Optional<Parameters> parameters(ReadableState state) {
            return Optional.of(state.get(CHANGED).isPresent() ? later : chain.genesis.parameters());
        }

        @Override
        public Optional<Parameters> parameters(ReadableState state, Epoch epoch) {
            return Optional.of(epoch.isBefore(SECOND.epoch()) ? chain.genesis.parameters() : later);
        }

        @Override
        public Optional<Rejection> unsupported(ReadableState state) {
            return state.get(CHANGED)
                    .flatMap(any -> unsupported)
                    .map(reason -> new Rejection(RejectionCode.UPGRADE_REQUIRED, reason));
        }
    }

    private static Parameters allowing(int transactions) {
        return new Parameters(
                Duration.ofSeconds(4),
                Duration.ofSeconds(7),
                Duration.ofSeconds(30),
                new BlockLimits(1 << 20, transactions),
                0,
                0,
                StorageBudget.UNLIMITED);
    }

    private Solo inSecondEpoch(int self, Application application, boolean restarted) {
        Solo solo = new Solo(chain, self);
        solo.application = application;
        solo.clock = new BlockTime(3_000);
        solo.start().propose(last, 1, 0).certify(finalizes(1, 0, last), others(solo));
        if (restarted) {
            solo.restart();
        }
        assertThat(solo.round()).isEqualTo(SECOND);
        return solo;
    }

    private Solo inSecondEpoch(int transactions, boolean restarted) {
        return inSecondEpoch(follower, new Changing(allowing(transactions), Optional.empty()), restarted);
    }

    private static int[] others(Solo solo) {
        return IntStream.range(0, 4).filter(i -> i != solo.self).toArray();
    }

    private Block next(long timeMillis) {
        return chain.block(last, SECOND.epoch(), nextLeader, timeMillis);
    }

    private BlockProposal proposal(Round round, Block block) {
        return new BlockProposal(
                block,
                chain.vote(block.header().proposer().number(), VoteSubject.notarize(round, View.ZERO, block.id())));
    }

    private void propose(Solo solo, Block block) {
        solo.from(nextLeader, new Message.ProposalMessage(proposal(SECOND, block), Optional.empty()));
    }

    private void finalizeNext(Solo solo, Block block) {
        propose(solo, block);
        solo.certify(VoteSubject.finalize(SECOND, View.ZERO, block.id()), others(solo));
    }

    /** Evidence that a header of the first epoch with so many transactions is over the limits. */
    private Message accusingInFirstEpoch(int transactions) {
        Block block = TestChain.holding(last, List.of(), transactions);
        return new Message.EvidenceMessage(
                new Evidence.InvalidHeader(proposal(Solo.round(1), block).vote(), block.header()));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void timersFollowTheDeltaAndTheBlockIntervalOfTheEpoch(boolean restarted) {
        Solo solo = inSecondEpoch(10, restarted);

        assertThat(solo.delays.get(new Timer.Idle(SECOND))).isEqualTo(Duration.ofSeconds(7));
        assertThat(solo.fire(Timer.Idle.class).delays.get(new Timer.Delta(SECOND)))
                .isEqualTo(Duration.ofSeconds(4));
        solo.fire(Timer.Repair.class);
        assertThat(solo.delays.get(new Timer.Repair())).isEqualTo(Duration.ofMillis(500));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void anEpochLastsAsLongAsItsOwnParametersSay(boolean restarted) {
        Solo early = inSecondEpoch(10, restarted);
        Solo late = inSecondEpoch(10, restarted);

        finalizeNext(early, next(2_500 + 29_999));
        finalizeNext(late, next(2_500 + 30_000));

        assertThat(early.round()).isEqualTo(Round.of(2, 2));
        assertThat(late.round()).isEqualTo(Round.of(3, 1));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aHeaderOverALoweredLimitAccusesItsLeader(boolean restarted) {
        Solo solo = inSecondEpoch(10, restarted);

        propose(solo, TestChain.holding(next(3_000), List.of(), 11));

        assertThat(solo.replica().snapshot().evidence()).singleElement().isInstanceOf(Evidence.InvalidHeader.class);
        assertThat(solo.faults).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void loweringALimitMakesNoEarlierProposerGuilty(boolean restarted) {
        Solo solo = inSecondEpoch(10, restarted);

        solo.from(nextLeader, accusingInFirstEpoch(11));

        assertThat(solo.replica().snapshot().evidence()).isEmpty();
        assertThat(solo.faults).containsExactly(PeerFault.INVALID_EVIDENCE);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void raisingALimitExcusesNoEarlierFaultAndBlamesNoPeerForItsEvidence(boolean restarted) {
        Solo solo = inSecondEpoch(10_000, restarted);

        solo.from(nextLeader, accusingInFirstEpoch(5_001));

        assertThat(solo.replica().snapshot().evidence()).hasSize(1);
        assertThat(solo.faults).isEmpty();
    }

    @Test
    void aLeaderStaysWithinALoweredLimit() {
        Solo solo = inSecondEpoch(nextLeader, new Changing(allowing(1), Optional.empty()), false);

        solo.step(new Input.Submitted(
                List.of(Verified.trusted(chain.transaction(1)), Verified.trusted(chain.transaction(2)))));

        List<Message.ProposalMessage> proposed = solo.broadcast(Message.ProposalMessage.class);
        assertThat(proposed.get(proposed.size() - 1).proposal().block().transactions())
                .hasSize(1);
    }

    private Solo stopped(int self, boolean restarted) {
        return inSecondEpoch(self, new Changing(allowing(10), Optional.of(MISSING)), restarted);
    }

    private static void tick(Solo solo) {
        for (int i = 0; i < 60; i++) {
            solo.fire(Timer.Tick.class).fire(Timer.Idle.class).timeOut().resolve();
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aReplicaThatLacksAnUpgradeAppliesSignsAndFetchesNothingOfItsEpoch(boolean restarted) {
        for (int self : List.of(follower, nextLeader)) {
            Solo solo = stopped(self, restarted);
            int peer = others(solo)[0];

            solo.from(peer, new Message.ProposalMessage(proposal(SECOND, next(3_000)), Optional.empty()));
            solo.certify(VoteSubject.finalize(SECOND, View.ZERO, next(3_000).id()), others(solo));
            IntStream.of(others(solo)).forEach(other -> solo.status(other, Round.of(2, 90), 80, Round.of(2, 89)));
            tick(solo);

            assertThat(solo.store.height()).isEqualTo(last.height());
            assertThat(solo.cast()).allMatch(subject -> subject.round().epoch().isBefore(SECOND.epoch()));
            assertThat(solo.sent(Message.RangeRequest.class)).isEmpty();
            assertThat(solo.replica().snapshot().syncTarget()).isEmpty();
            assertThat(solo.replica().snapshot().rules().unsupported())
                    .map(Rejection::message)
                    .hasValue(MISSING);
        }
    }

    @Test
    void aReplicaThatLacksAnUpgradeAccusesAndPenalizesNobody() {
        Solo solo = stopped(follower, false);

        // By the rules that it knows, these are a leader's fault and a peer's.
        propose(solo, TestChain.holding(next(3_000), List.of(), 11));
        solo.from(
                nextLeader,
                new Message.VoteMessage(new Vote(
                        VoteSubject.nullify(SECOND), new ValidatorIndex(nextLeader), Signature.of(new byte[64]))));

        assertThat(solo.replica().snapshot().evidence()).isEmpty();
        assertThat(solo.faults).isEmpty();
    }

    @Test
    void aReplicaThatLacksAnUpgradeServesItsBlocksAndRefusesTransactions() {
        Solo solo = stopped(follower, true);

        solo.from(nextLeader, new Message.RangeRequest(new Height(1), 1));
        solo.step(new Input.Submitted(List.of(Verified.trusted(chain.transaction(1)))));

        assertThat(solo.sent(Message.BlockResponse.class))
                .extracting(response -> response.block().id())
                .containsExactly(last.id());
        assertThat(solo.refusedTransactions).containsExactly(new Rejection("UPGRADE_REQUIRED", MISSING));
    }

    @Test
    void aRestartWithTheUpgradeGoesOn() {
        Solo solo = stopped(follower, false);
        solo.application = new Changing(allowing(10), Optional.empty());

        finalizeNext(solo.restart(), next(3_000));

        assertThat(solo.cast())
                .contains(VoteSubject.notarize(SECOND, View.ZERO, next(3_000).id()));
        assertThat(solo.store.height()).isEqualTo(new Height(2));
    }

    /** Its journal holds a block and a finalization that would be applied at the start. */
    @Test
    void aRestartWithOlderCodeAppliesNothingFromTheJournal() {
        Solo solo = inSecondEpoch(10, false);
        solo.journal.append(new SigningJournal.Entry.Stored(next(3_000)));
        solo.journal.append(new SigningJournal.Entry.Held(chain.certificate(
                VoteSubject.finalize(SECOND, View.ZERO, next(3_000).id()), others(solo))));
        solo.journal.sync();
        solo.application = new Changing(allowing(10), Optional.of(MISSING));

        tick(solo.restart());

        assertThat(solo.store.height()).isEqualTo(last.height());
        assertThat(solo.cast()).isEmpty();
    }
}
