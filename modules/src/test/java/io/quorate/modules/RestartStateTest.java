package io.quorate.modules;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.chain.Chain;
import io.quorate.chain.ChainQueries;
import io.quorate.chain.slashing.SubmitEvidence;
import io.quorate.chain.snapshot.DerivedEntries;
import io.quorate.chain.snapshot.RestartState;
import io.quorate.chain.window.Absence;
import io.quorate.crypto.hash.Hash;
import io.quorate.crypto.hash.Sha256;
import io.quorate.modules.ballots.Commitment;
import io.quorate.modules.decisions.Decision;
import io.quorate.modules.decisions.QuorumKind;
import io.quorate.modules.quorum.QuorumOperation;
import io.quorate.protocol.port.ReadableState;
import io.quorate.protocol.port.StateChanges;
import io.quorate.protocol.port.StateEntry;
import io.quorate.protocol.port.StateKey;
import io.quorate.protocol.types.BlockId;
import io.quorate.protocol.types.ChainId;
import io.quorate.protocol.types.Evidence;
import io.quorate.protocol.types.Genesis;
import io.quorate.protocol.types.Height;
import io.quorate.protocol.types.Transaction;
import io.quorate.protocol.types.TransactionResult;
import io.quorate.protocol.types.VotingPower;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** chain-restart.md, What a restart keeps. */
class RestartStateTest {
    private static final ChainId NEW = new ChainId(Sha256.hash(new byte[] {9}));

    /** Replaces a state by the first one of a restarted chain, in parts of some size, and returns that chain's ledger. */
    static Chain restart(Genesis old, List<Genesis.Member> members, SortedMap<StateKey, byte[]> state, int part) {
        Genesis genesis = old.restarted(
                NEW,
                old.time(),
                members,
                old.parameters(),
                new Genesis.Restart(old.chain(), new Height(1), new BlockId(Hash.ZERO), Hash.ZERO));
        ReadableState reader = key -> Optional.ofNullable(state.get(key));
        Consumer<StateChanges> writer = changes -> changes.entries()
                .forEach(
                        (key, value) -> value.ifPresentOrElse(bytes -> state.put(key, bytes), () -> state.remove(key)));
        List<StateEntry> entries = entries(state);
        state.clear();
        for (int i = 0; i < entries.size(); i += part) {
            writer.accept(RestartState.inherit(reader, entries.subList(i, Math.min(i + part, entries.size()))));
        }
        writer.accept(RestartState.seatValidators(reader, genesis));
        new DerivedEntries(reader, writer).add(entries(state));
        return Ledger.chain(genesis, StakingChain.SCHEME, StakingChain.SCHEME);
    }

    private static List<StateEntry> entries(SortedMap<StateKey, byte[]> state) {
        return state.entrySet().stream()
                .map(entry -> new StateEntry(entry.getKey(), entry.getValue()))
                .toList();
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3, 4})
    void decisionsInstancesAndValuesGoOnAsIfNothingHadHappened(long seed) {
        LedgerTestChain original = RandomChain.fresh();
        LedgerTestChain restarted = RandomChain.fresh();
        for (RandomChain.Step step : RandomChain.steps(seed, 90)) {
            if (original.height().number() % 20 == 7) {
                restarted.restart(7);
            }
            assertThat(TransactionResult.root(restarted.block(step.time(), step.transactions())))
                    .as("seed %d, block %s", seed, restarted.height())
                    .isEqualTo(TransactionResult.root(original.block(step.time(), step.transactions())));
        }
        assertThat(restarted.events()).isEqualTo(original.events());
        assertThat(restarted.queries().summary()).isEqualTo(original.queries().summary());
        original.restart(1_000);
        restarted.restart(1);
        assertThat(restarted.state().root())
                .as("the size of the parts has no effect")
                .isEqualTo(original.state().root());
    }

    @Test
    void commitmentsFromBeforeAndAfterTheRestartCountTogether() {
        Poll poll = Poll.of("a", "b", "c");
        poll.open(Poll.rules(Poll.listed("a", "b", "c"), QuorumKind.PLURALITY, poll.secret(100, 200)));
        poll.commit("a=soup");
        poll.chain.restart(7);
        poll.chain.succeed(
                LedgerTestChain.BEN,
                new QuorumOperation.CommitBallot(
                        "b", Poll.TOPIC, Commitment.of(NEW, Poll.TOPIC, "b", "soup", Poll.nonce("b"))));

        assertThat(poll.refusedCommit("a", "stew")).isEqualTo(FailureCode.ALREADY_VOTED);
        assertThat(poll.then(100).refusedReveal("a", "stew")).isEqualTo(FailureCode.INVALID_REVEAL);
        assertThat(poll.reveal("a=soup b=soup")).isEqualTo(Decision.Status.DECIDED);
    }

    @Test
    void aTransactionOfTheOldChainIsNotProvenAbsent() {
        LedgerTestChain chain = LedgerTestChain.fresh();
        Transaction old = chain.transaction(LedgerTestChain.BEN, new QuorumOperation.RegisterInstance("a"));
        chain.block(old);
        chain.restart(7);
        chain.block(old.expiry().plus(Duration.ofMinutes(2)), List.of());

        assertThat(new ChainQueries(chain.state()).absence(old.id(), old.expiry()))
                .isEqualTo(new Absence.Executed());
    }

    @Test
    void oldEvidencePunishesNobodyAndOldStakeAdmitsNobody() {
        StakingChain chain = StakingChain.of(StakingChain.allotting(100, "x"), 100, 100, 100, 100);
        Evidence evidence = chain.equivocation("a", chain.epoch(), 3);
        chain.restartWithFirst(2);

        assertThat(chain.fail("b", new SubmitEvidence(evidence))).contains("INVALID_EVIDENCE");
        assertThat(chain.fail("d", StakingChain.join("d"))).contains("NOT_A_VALIDATOR");
        assertThat(chain.fail("x", StakingChain.join("x"))).contains("NOT_A_VALIDATOR");
        assertThat(chain.endEpoch().total()).isEqualTo(new VotingPower(200));
    }
}
