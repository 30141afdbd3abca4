package io.quorate.node.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import com.google.protobuf.Empty;
import com.google.protobuf.Message;
import io.quorate.api.application.Applications;
import io.quorate.chain.Chain;
import io.quorate.chain.ModuleErrors;
import io.quorate.chain.governance.Configuration;
import io.quorate.chain.governance.OwnerRequests;
import io.quorate.chain.governance.Proposals;
import io.quorate.chain.module.CallContext;
import io.quorate.chain.module.ChainModule;
import io.quorate.chain.module.ModuleSchema;
import io.quorate.chain.module.Operation;
import io.quorate.chain.module.ReadContext;
import io.quorate.chain.module.Store;
import io.quorate.chain.proto.GovernanceProto;
import io.quorate.crypto.keystore.DevelopmentKeys;
import io.quorate.crypto.signature.SignatureSchemes;
import io.quorate.crypto.signature.Signer;
import io.quorate.node.config.Chains;
import io.quorate.node.health.ChainHeadroom;
import io.quorate.node.health.Headroom;
import io.quorate.node.health.UpgradeStatus;
import io.quorate.protocol.port.Application.BlockContext;
import io.quorate.protocol.port.Application.Execution;
import io.quorate.protocol.port.MerkleState;
import io.quorate.protocol.types.BlockTime;
import io.quorate.protocol.types.Epoch;
import io.quorate.protocol.types.Genesis;
import io.quorate.protocol.types.Height;
import io.quorate.protocol.types.Transaction;
import io.quorate.protocol.types.ValidatorIndex;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** A validator declares that it is ready by itself, and only if it is. */
class UpgradeReadinessTest {
    private final Genesis genesis = Chains.load("dev");
    private int trials;
    private boolean broken;

    /** The module that the upgrades add. */
    private final class Added implements ChainModule<Empty, Empty, Empty, Empty> {
        private static final Empty NONE = Empty.getDefaultInstance();

        @Override
        public ModuleSchema<Empty, Empty, Empty, Empty> schema() {
            return ModuleSchema.of("added", 1, NONE, NONE, NONE, NONE);
        }

        @Override
        public void initialize(Store store, Empty settings) {
            trials++;
            if (broken) {
                throw new NoClassDefFoundError("example/Helper");
            }
        }

        @Override
        public Empty execute(CallContext context, Empty call) {
            return NONE;
        }

        @Override
        public Message query(ReadContext context, Empty request) {
            return NONE;
        }
    }

    private final Chain chain = new Chain(
            genesis,
            Stream.concat(Applications.modules().all().stream(), Stream.of(new Added()))
                    .toList(),
            SignatureSchemes.ed25519(),
            SignatureSchemes.ed25519(),
            ModuleErrors.IGNORE);
    private final Signer alice = DevelopmentKeys.ALICE.operator().signer();
    private MerkleState state = chain.genesis(genesis).changes().over(MerkleState.empty());
    private final List<Transaction> sent = new ArrayList<>();
    private final UpgradeReadiness readiness = new UpgradeReadiness(genesis.chain(), chain, alice, sent::add);
    private final BlockTime now = genesis.time();
    private Height height = Height.ZERO;

    private void execute(Transaction transaction) {
        height = height.next();
        BlockContext block =
                new BlockContext(height, new Epoch(1), now, genesis.validators(), new ValidatorIndex(0), false);
        state = ((Execution) chain.execute(state, block, List.of(transaction)))
                .changes()
                .over(state);
    }

    private void schedule(int protocolVersion) {
        schedule(protocolVersion, BlockTime.EPOCH);
    }

    private void schedule(int protocolVersion, BlockTime time) {
        BlockTime expiry = now.plus(Duration.ofMinutes(1));
        GovernanceProto.OwnerAction.Builder approve = GovernanceProto.OwnerAction.newBuilder();
        approve.getApproveBuilder()
                .setSalt(ByteString.copyFrom(new byte[Proposals.SALT_BYTES]))
                .setExpiry(expiry.millis())
                .addActionsBuilder()
                .getScheduleUpgradeBuilder()
                .setName("next")
                .setTime(time.millis())
                .setProtocolVersion(protocolVersion)
                .addModulesBuilder()
                .setName("added")
                .setVersion(1);
        Operation request = OwnerRequests.operation(OwnerRequests.sign(
                OwnerRequests.of(genesis.chain(), "alice", 1, expiry, List.of(approve.build())),
                DevelopmentKeys.ALICE.owner().signer()));
        Transaction.Draft draft = new Transaction.Draft(
                genesis.chain(), alice.publicKey(), new Transaction.Salt(0, 0), expiry, List.of(request.encode()));
        execute(draft.signed(alice.sign(draft.signingBytes())));
        assertThat(Configuration.upgrade(state)).isPresent();
    }

    @Test
    void aDeclarationIsRepeatedAfterItsExpiryUntilItIsFinal() {
        schedule(1);
        BlockTime later = now.plus(UpgradeReadiness.RETRY_INTERVAL.plusMillis(1));

        readiness.check(state, now, true);
        readiness.check(state, now, true);
        assertThat(sent).hasSize(1);
        readiness.check(state, later, true);
        execute(sent.get(1));
        readiness.check(state, later.plus(Duration.ofMinutes(5)), true);

        assertThat(sent).hasSize(2);
        assertThat(Configuration.upgrade(state).orElseThrow().getReadyList()).containsExactly("alice");
    }

    @Test
    void aNodeThatLacksTheVersionDeclaresNothing() {
        schedule(2);
        readiness.check(state, now, true);
        assertThat(sent).isEmpty();
    }

    @Test
    void aNodeDeclaresNothingUntilATrialMigrationSucceeds() {
        schedule(1);
        broken = true;
        readiness.check(state, now, true);
        readiness.check(state, now, true);

        assertThat(sent).isEmpty();
        assertThat(trials).isOne();
        assertThat(UpgradeStatus.of(chain, state, genesis.validators())
                        .orElseThrow()
                        .lacks()
                        .orElseThrow())
                .contains("trial migration of upgrade next failed with MODULE_ERROR");

        broken = false;
        readiness.check(state, now.plus(UpgradeReadiness.RETRY_INTERVAL.plusMillis(1)), true);

        assertThat(sent).hasSize(1);
    }

    @Test
    void aNodeThatIsNotReadyWarnsAtOnceAndUrgentlyBeforeTheUpgradeMayBegin() {
        schedule(2, now.plus(Duration.ofHours(72)));
        var scheduled = UpgradeStatus.of(chain, state, genesis.validators());

        assertThat(ChainHeadroom.ofUpgrade(scheduled, now).level()).isEqualTo(Headroom.Level.LOW);
        assertThat(ChainHeadroom.ofUpgrade(scheduled, now.plus(Duration.ofHours(60)))
                        .level())
                .isEqualTo(Headroom.Level.EXHAUSTED);
    }

    @Test
    void fullNodeDoesNotDeclareReadinessForItsMember() {
        schedule(1);
        readiness.check(state, now, false);
        assertThat(sent).isEmpty();
    }
}
