package io.quorate.protocol.replica;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import io.quorate.protocol.consensus.BlockMemory;
import io.quorate.protocol.consensus.Consensus;
import io.quorate.protocol.consensus.ConsensusConfig;
import io.quorate.protocol.consensus.ConsensusPorts;
import io.quorate.protocol.consensus.Effects;
import io.quorate.protocol.consensus.GuardedApplication;
import io.quorate.protocol.consensus.Queries;
import io.quorate.protocol.consensus.TransactionSource;
import io.quorate.protocol.ingress.CheckedBlock;
import io.quorate.protocol.ingress.Verified;
import io.quorate.protocol.memory.MemoryBlockStore;
import io.quorate.protocol.port.Application;
import io.quorate.protocol.port.BlockStore;
import io.quorate.protocol.port.EpochRules;
import io.quorate.protocol.port.HeuristicFilter;
import io.quorate.protocol.port.Observer;
import io.quorate.protocol.port.Timer;
import io.quorate.protocol.types.Block;
import io.quorate.protocol.types.BlockTime;
import io.quorate.protocol.types.CoreInvariant;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/**
 * No input can violate these invariants of consensus. The tests violate them with {@link Effects} that call back into
 * consensus in the middle of a rule, which the real ones must never do.
 */
class ReentrantEffectsTest {
    private final TestChain chain = new TestChain(Duration.ofSeconds(2), 1, 1, 1, 1);
    /** The names of the effects that consensus has called. */
    private final List<String> called = new ArrayList<>();

    private String misbehavingEffect = "";
    private Runnable callback = () -> {};

    /** Starts consensus as the leader of view 1, with effects that do nothing. */
    private Consensus start() {
        Application application = new GuardedApplication(new LogApplication());
        BlockStore store = new MemoryBlockStore();
        store.commit(GenesisBlock.of(chain.genesis, application));
        EpochRules rules = EpochRules.after(store.state(), application, chain.genesis);
        Consensus consensus = new Consensus(
                new ConsensusConfig(chain.genesis.chain(), Optional.empty(), BlockMemory.FULL, _ -> List.of()),
                new ConsensusPorts(
                        port(Effects.class, rules),
                        port(Queries.class, rules),
                        port(TransactionSource.class, rules),
                        new Observer() {},
                        application,
                        HeuristicFilter.NONE,
                        () -> 0),
                store.state(),
                set -> Optional.of(TestChain.signer(chain.leader(1)).publicKey()),
                store.head().orElseThrow().epoch(),
                chain.root,
                Optional.empty());
        consensus.beginStep(new BlockTime(1_000));
        consensus.start();
        return consensus;
    }

    private <T> T port(Class<T> type, EpochRules rules) {
        return type.cast(Proxy.newProxyInstance(
                type.getClassLoader(), new Class<?>[] {type}, (proxy, method, arguments) -> {
                    called.add(method.getName());
                    if (method.getName().equals(misbehavingEffect)) {
                        misbehavingEffect = "";
                        callback.run();
                    }
                    return switch (method.getName()) {
                        case "rules" -> rules;
                        case "arrivals" -> 0L;
                        case "signedIn" -> List.of();
                        case "storedSet", "storedProof" -> Optional.empty();
                        // The other effects return a boolean or nothing.
                        default -> false;
                    };
                }));
    }

    private void duringNext(String effect, Runnable action) {
        misbehavingEffect = effect;
        callback = action;
    }

    private static void assertViolates(CoreInvariant invariant, Runnable action) {
        assertThatIllegalStateException().isThrownBy(action::run).withMessageContaining(invariant.name());
    }

    @Test
    void aLeaderThatStopsVotingWhileItBuildsABlockDoesNotProposeIt() {
        Consensus consensus = start();
        duringNext("offerPending", consensus::stopVoting);

        assertViolates(CoreInvariant.VOTES_ONLY_WHEN_ALLOWED, () -> consensus.onTimer(new Timer.Idle(Solo.round(1))));
        assertThat(called).doesNotContain("propose", "cast");
    }

    @Test
    void anEpochDoesNotBeginTwice() {
        Consensus consensus = start();
        Block last = chain.block(chain.root, 1, 2_500);
        consensus.onBlock(Verified.trusted(CheckedBlock.good(last)));
        // The inner call commits the block too, and begins epoch 2 before the outer one does.
        duringNext("commit", consensus::progress);

        assertViolates(
                CoreInvariant.EPOCH_FOLLOWS_LAST_BLOCK,
                () -> consensus.onCertificate(
                        Verified.trusted(chain.certificate(Solo.finalizes(1, 0, last), 0, 1, 2))));
    }
}
