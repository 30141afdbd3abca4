package io.quorate.node.runtime;

import com.google.protobuf.ByteString;
import io.quorate.api.application.Applications;
import io.quorate.api.genesis.DevelopmentChains;
import io.quorate.chain.governance.Governance;
import io.quorate.chain.governance.OwnerRequests;
import io.quorate.chain.governance.Proposals;
import io.quorate.chain.module.Operation;
import io.quorate.chain.proto.GovernanceProto;
import io.quorate.crypto.keystore.DevelopmentKeys;
import io.quorate.crypto.signature.SignatureScheme;
import io.quorate.crypto.signature.Signer;
import io.quorate.node.config.Chains;
import io.quorate.protocol.types.BlockTime;
import io.quorate.protocol.types.Genesis;
import io.quorate.protocol.types.ModuleSpec;
import io.quorate.protocol.types.Transaction;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * Gives a built-in chain the newest versions of its modules, although its genesis never changes. The founders' keys are public, so the leader
 * of block 1 approves the upgrade for all of them. That block ends the first epoch, and the next one applies the upgrade.
 */
record DevelopmentUpgrade(Genesis genesis) {
    private static final Duration LIFETIME = Duration.ofMinutes(1);

    /** None for any other chain. */
    List<Transaction> transactions(BlockTime time) {
        if (!isBuiltIn()) {
            return List.of();
        }
        GovernanceProto.Upgrade.Builder upgrade = GovernanceProto.Upgrade.newBuilder()
                .setName("development")
                .setTime(time.millis())
                .setProtocolVersion(1);
        for (ModuleSpec newest : Applications.developmentModules(
                genesis.members().stream().map(Genesis.Member::name).toList())) {
            if (genesis.modules().stream()
                    .anyMatch(old -> old.name().equals(newest.name()) && old.version() < newest.version())) {
                upgrade.addModulesBuilder()
                        .setName(newest.name())
                        .setVersion(newest.version())
                        .setSettings(newest.settings());
            }
        }
        return upgrade.getModulesCount() > 0 ? approvals(upgrade.build(), time.plus(LIFETIME)) : List.of();
    }

    private boolean isBuiltIn() {
        return DevelopmentChains.NAMES.contains(genesis.name())
                && Chains.load(genesis.name()).chain().equals(genesis.chain());
    }

    private List<Transaction> approvals(GovernanceProto.Upgrade upgrade, BlockTime expiry) {
        GovernanceProto.Proposal proposal = GovernanceProto.Proposal.newBuilder()
                .addActions(GovernanceProto.Action.newBuilder().setScheduleUpgrade(upgrade))
                .setSalt(ByteString.copyFrom(new byte[Proposals.SALT_BYTES]))
                .setExpiry(expiry.millis())
                .build();
        List<GovernanceProto.OwnerAction> approval = List.of(
                GovernanceProto.OwnerAction.newBuilder().setApprove(proposal).build());
        SignatureScheme scheme = Chains.votes(genesis);
        // All founders have the same stake, and an approval after the quorum would fail.
        List<Genesis.Member> quorum =
                genesis.members().subList(0, Math.ceilDiv(2 * genesis.members().size(), 3));
        List<Transaction> approving = new ArrayList<>();
        List<Transaction> ready = new ArrayList<>();
        for (Genesis.Member member : quorum) {
            DevelopmentKeys keys = DevelopmentKeys.byName(member.name()).orElseThrow();
            Signer operator = keys.operator(scheme).signer();
            approving.add(signed(
                    operator,
                    expiry,
                    OwnerRequests.operation(OwnerRequests.sign(
                            OwnerRequests.of(genesis.chain(), member.name(), 1, expiry, approval),
                            keys.owner(scheme).signer()))));
            ready.add(signed(operator, expiry, Governance.declareReady(Proposals.id(proposal))));
        }
        return Stream.concat(approving.stream(), ready.stream()).toList();
    }

    private Transaction signed(Signer sender, BlockTime expiry, Operation operation) {
        Transaction.Draft draft = new Transaction.Draft(
                genesis.chain(), sender.publicKey(), new Transaction.Salt(0, 0), expiry, List.of(operation.encode()));
        return draft.signed(sender.sign(draft.signingBytes()));
    }
}
