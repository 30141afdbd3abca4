package io.quorate.chain.staking;

import com.google.protobuf.Empty;
import io.quorate.chain.members.MemberRegistry;
import io.quorate.chain.members.Members;
import io.quorate.chain.module.ModuleSchema;
import io.quorate.chain.module.RejectedException;
import io.quorate.chain.module.Result;
import io.quorate.chain.proto.MembersProto;
import io.quorate.chain.proto.MembersProto.Role;
import io.quorate.chain.proto.StakingProto;
import io.quorate.chain.staking.ValidatorAccount.Keys;
import io.quorate.chain.state.Overlay;
import io.quorate.crypto.signature.PublicKey;
import io.quorate.crypto.signature.Signature;
import io.quorate.crypto.signature.SignatureScheme;
import io.quorate.protocol.types.Epoch;
import io.quorate.protocol.types.Genesis;
import java.util.Optional;

/**
 * Executes Join, Leave, Unjail and RotateKey, the requests of a validator about itself. They take effect when the epoch
 * ends. See validators.md, Change. Checks are in the order of {@link StakingFailures}.
 */
public final class StakingRules {

    private StakingRules() {}

    public static ModuleSchema<?, ?, ?, ?> schema() {
        return ModuleSchema.of(
                        StakingCalls.MODULE,
                        1,
                        Empty.getDefaultInstance(),
                        StakingProto.Call.getDefaultInstance(),
                        StakingProto.Result.getDefaultInstance(),
                        Empty.getDefaultInstance())
                .withFailures(StakingFailures.all());
    }

    /** The members, the stake and the validators of genesis. */
    public static Overlay firstEntries(Genesis genesis) {
        Overlay overlay = new Overlay(key -> Optional.empty());
        genesis.members().forEach(new MemberRegistry(overlay, event -> {})::found);
        seatValidators(overlay, genesis);
        return overlay;
    }

    /** Writes the stake and the validators of genesis into a state that has none. */
    public static void seatValidators(Overlay overlay, Genesis genesis) {
        for (Genesis.Member member : genesis.members()) {
            ConsensusKeys.bind(overlay, member.consensusKey(), member.account());
            StakeTotals.open(
                    overlay,
                    ValidatorAccount.outside(member.account(), member.stake())
                            .named(member.name(), member.consensusKey())
                            .with(ValidatorStatus.ACTIVE));
        }
        // consensus.md, Epochs: the genesis block is all of epoch 0
        PastSets.first(overlay, Epoch.ZERO.next(), genesis.validators());
    }

    /**
     * Executes a call.
     *
     * @throws RejectedException with one of {@link StakingFailures}
     */
    public static Result execute(StakingContext context, StakingProto.Call call) {
        return switch (call.getKindCase()) {
            case JOIN -> join(context, call.getJoin());
            case ROTATE_KEY -> rotate(context, call.getRotateKey());
            case LEAVE -> leave(context, member(context, Role.OWNER));
            case UNJAIL -> unjail(context);
            case KIND_NOT_SET -> throw new IllegalArgumentException("the call is empty");
        };
    }

    /** The sender's member. The sender must have this role. */
    private static MembersProto.Member member(StakingContext context, Role needed) {
        if (!context.sender().has(needed)) {
            throw StakingFailures.WRONG_ROLE.reject(Members.label(needed));
        }
        return context.sender().member();
    }

    /** The account of the sender's member. The sender must be an operator key. */
    private static PublicKey operatorsAccount(StakingContext context) {
        return Members.key(member(context, Role.OPERATOR).getAccount());
    }

    private static Result join(StakingContext context, StakingProto.Join join) {
        ValidatorAccount account = ValidatorAccount.find(context.state(), operatorsAccount(context))
                .orElseThrow(() -> StakingFailures.NO_STAKE_ACCOUNT.reject());
        switch (account.status()) {
            case TOMBSTONED, EXPELLED -> throw tombstoned();
            case JAILED -> throw jailed();
            case JOINING, LEAVING, UNJAILING -> throw pending();
            case ACTIVE -> throw StakingFailures.ALREADY_A_VALIDATOR.reject();
            case OUT -> checkMayEnter(context, account);
        }
        // validators.md, Change: a key serves one validator, ever
        PublicKey key = Members.key(join.getConsensusKey());
        Optional<PublicKey> owner = ConsensusKeys.owner(context.state(), key);
        if (owner.filter(other -> !other.equals(account.account())).isPresent()) {
            throw StakingFailures.KEY_TAKEN.reject();
        }
        context.chargeSignatures(2); // the key and its proof
        SignatureScheme votes = context.rules().votes();
        if (!votes.isCanonicalKey(key)) {
            throw StakingFailures.INVALID_KEY.reject();
        }
        byte[] statement = KeyProofs.join(context.rules().chain(), account.account(), key);
        if (!votes.verify(key, statement, Signature.of(join.getProof().toByteArray()))) {
            throw StakingFailures.INVALID_JOIN_PROOF.reject();
        }
        ConsensusKeys.bind(context.state(), key, account.account());
        return enqueue(context, account.named(context.sender().member().getName(), key), ValidatorStatus.JOINING);
    }

    static Result leave(StakingContext context, MembersProto.Member member) {
        ValidatorAccount account = validator(context, Members.key(member.getAccount()));
        switch (account.status()) {
            case TOMBSTONED, EXPELLED -> throw tombstoned();
            case JAILED -> throw jailed();
            case JOINING, LEAVING, UNJAILING -> throw pending();
            case OUT -> throw StakingFailures.VALIDATOR_LEFT.reject();
            case ACTIVE -> {}
        }
        context.registry().setLeft(member.getName(), true);
        return enqueue(context, account, ValidatorStatus.LEAVING);
    }

    private static Result unjail(StakingContext context) {
        ValidatorAccount account = validator(context, operatorsAccount(context));
        switch (account.status()) {
            case TOMBSTONED, EXPELLED -> throw tombstoned();
            case JOINING, LEAVING, UNJAILING -> throw pending();
            case OUT, ACTIVE -> throw StakingFailures.NOT_JAILED.reject();
            case JAILED -> {
                if (!context.block().epoch().isAfter(account.jailed())) {
                    throw StakingFailures.UNJAIL_TOO_EARLY.reject();
                }
                checkMayEnter(context, account);
            }
        }
        return enqueue(context, account, ValidatorStatus.UNJAILING);
    }

    private static Result rotate(StakingContext context, StakingProto.RotateKey rotate) {
        ValidatorAccount account = validator(context, operatorsAccount(context));
        if (account.status().isPermanent()) {
            throw tombstoned();
        }
        Keys keys = account.keys().orElseThrow();
        if (keys.next().isPresent()) {
            throw StakingFailures.ROTATION_PENDING.reject();
        }
        PublicKey key = Members.key(rotate.getNewKey());
        if (ConsensusKeys.owner(context.state(), key).isPresent()) {
            throw StakingFailures.NEW_KEY_TAKEN.reject();
        }
        context.chargeSignatures(3); // the new key and both proofs
        SignatureScheme votes = context.rules().votes();
        if (!votes.isCanonicalKey(key)) {
            throw StakingFailures.INVALID_NEW_KEY.reject();
        }
        byte[] statement = KeyProofs.rotation(context.rules().chain(), account.account(), keys.current(), key);
        if (!votes.verify(
                        keys.current(),
                        statement,
                        Signature.of(rotate.getOldKeySignature().toByteArray()))
                || !votes.verify(
                        key, statement, Signature.of(rotate.getNewKeySignature().toByteArray()))) {
            throw StakingFailures.INVALID_ROTATION_PROOF.reject();
        }
        ConsensusKeys.bind(context.state(), key, account.account());
        // validators.md, Change: with the next set, so rotation is never equivocation
        account.with(new Keys(keys.current(), Optional.of(key))).store(context.state());
        return Result.of(
                StakingCalls.MODULE,
                StakingProto.Result.newBuilder().setNextKey(rotate.getNewKey()).build());
    }

    /** An account that must be or have been a validator's. */
    static ValidatorAccount validator(StakingContext context, PublicKey account) {
        return ValidatorAccount.find(context.state(), account)
                .filter(found -> found.keys().isPresent())
                .orElseThrow(() -> StakingFailures.NOT_A_VALIDATOR.reject());
    }

    private static Result enqueue(StakingContext context, ValidatorAccount account, ValidatorStatus status) {
        long position = ActivationQueue.enqueue(context.state(), account.account(), ActivationQueue.Purpose.MEMBERSHIP);
        account.waiting(status, position).store(context.state());
        return Result.of(
                StakingCalls.MODULE,
                StakingProto.Result.newBuilder().setQueuePosition(position).build());
    }

    private static void checkMayEnter(StakingContext context, ValidatorAccount account) {
        if (context.sender().member().getLeft()) {
            throw StakingFailures.RETURN_NEEDS_PROPOSAL.reject();
        }
        if (account.stake().units() < 1) {
            throw StakingFailures.NO_STAKE.reject();
        }
        if (ActivationQueue.of(context.state()).isFull()) {
            throw StakingFailures.ACTIVATION_QUEUE_FULL.reject(ActivationQueue.CAPACITY);
        }
    }

    // validators.md, Change: a jailing binds the stake's account
    private static RejectedException tombstoned() {
        return StakingFailures.SENDER_TOMBSTONED.reject();
    }

    private static RejectedException jailed() {
        return StakingFailures.JAILED.reject();
    }

    private static RejectedException pending() {
        return StakingFailures.ACTIVATION_PENDING.reject();
    }
}
