package io.quorate.ledger;

import io.quorate.chain.staking.ActivationQueue;
import io.quorate.chain.staking.ConsensusKeys;
import io.quorate.chain.staking.ValidatorAccount;
import io.quorate.chain.staking.ValidatorAccount.Keys;
import io.quorate.chain.staking.ValidatorStatus;
import io.quorate.crypto.signature.PublicKey;
import io.quorate.crypto.signature.SignatureScheme;
import io.quorate.ledger.Failure.Detail;
import io.quorate.ledger.Operation.Join;
import io.quorate.ledger.Operation.RotateKey;
import java.util.Optional;

/**
 * Executes Join, Leave, Unjail and RotateKey, the requests of a validator about itself. They take effect when the epoch
 * ends. See validators.md, Change. Checks are in the order of {@link FailureCode}.
 */
final class StakingRules {
    private StakingRules() {}

    static Result join(OperationContext context, Join join) {
        ValidatorAccount account = ValidatorAccount.find(context.state(), context.sender())
                .orElseThrow(() -> FailureReason.NO_STAKE_ACCOUNT.refusal());
        switch (account.status()) {
            case JAILED_FOR_GOOD -> throw banned();
            case JAILED -> throw jailed();
            case JOINING, LEAVING, UNJAILING -> throw pending();
            case ACTIVE -> throw FailureReason.ALREADY_A_VALIDATOR.refusal();
            case OUT -> checkMayEnter(context, account);
        }
        // validators.md, Change: a key serves one validator, ever
        PublicKey key = join.consensusKey();
        Optional<PublicKey> owner = ConsensusKeys.owner(context.state(), key);
        if (owner.filter(other -> !other.equals(account.account())).isPresent()) {
            throw FailureReason.KEY_TAKEN.refusal();
        }
        context.chargeSignatures(2); // the key and its proof
        SignatureScheme votes = context.rules().votes();
        if (!votes.isCanonicalKey(key)) {
            throw FailureReason.INVALID_KEY.refusal();
        }
        byte[] statement = KeyProofs.join(context.rules().chain(), account.account(), key);
        if (!votes.verify(key, statement, join.proof())) {
            throw FailureReason.INVALID_JOIN_PROOF.refusal();
        }
        ConsensusKeys.bind(context.state(), key, account.account());
        return wait(context, account.named(join.name(), key), ValidatorStatus.JOINING);
    }

    static Result leave(OperationContext context) {
        ValidatorAccount account = validator(context);
        switch (account.status()) {
            case JAILED_FOR_GOOD -> throw banned();
            case JAILED -> throw jailed();
            case JOINING, LEAVING, UNJAILING -> throw pending();
            case OUT -> throw FailureReason.VALIDATOR_LEFT.refusal();
            case ACTIVE -> {}
        }
        return wait(context, account, ValidatorStatus.LEAVING);
    }

    static Result unjail(OperationContext context) {
        ValidatorAccount account = validator(context);
        switch (account.status()) {
            case JAILED_FOR_GOOD -> throw banned();
            case JOINING, LEAVING, UNJAILING -> throw pending();
            case OUT, ACTIVE -> throw FailureReason.NOT_JAILED.refusal();
            case JAILED -> {
                if (!context.block().epoch().isAfter(account.jailed())) {
                    throw FailureReason.UNJAIL_TOO_EARLY.refusal();
                }
                checkMayEnter(context, account);
            }
        }
        return wait(context, account, ValidatorStatus.UNJAILING);
    }

    static Result rotate(OperationContext context, RotateKey rotate) {
        ValidatorAccount account = validator(context);
        if (account.status() == ValidatorStatus.JAILED_FOR_GOOD) {
            throw banned();
        }
        Keys keys = account.keys().orElseThrow();
        if (keys.next().isPresent()) {
            throw FailureReason.ROTATION_PENDING.refusal();
        }
        PublicKey key = rotate.newKey();
        if (ConsensusKeys.owner(context.state(), key).isPresent()) {
            throw FailureReason.NEW_KEY_TAKEN.refusal();
        }
        context.chargeSignatures(3); // the new key and both proofs
        SignatureScheme votes = context.rules().votes();
        if (!votes.isCanonicalKey(key)) {
            throw FailureReason.INVALID_NEW_KEY.refusal();
        }
        byte[] statement = KeyProofs.rotation(context.rules().chain(), account.account(), keys.current(), key);
        if (!votes.verify(keys.current(), statement, rotate.byOld()) || !votes.verify(key, statement, rotate.byNew())) {
            throw FailureReason.INVALID_ROTATION_PROOF.refusal();
        }
        ConsensusKeys.bind(context.state(), key, account.account());
        // validators.md, Change: with the next set, so rotation is never equivocation
        account.with(new Keys(keys.current(), Optional.of(key))).store(context.state());
        return new Result.Rotating(key);
    }

    /** The sender's account, which must be or have been a validator's. */
    private static ValidatorAccount validator(OperationContext context) {
        return ValidatorAccount.find(context.state(), context.sender())
                .filter(found -> found.keys().isPresent())
                .orElseThrow(() -> FailureReason.NOT_A_VALIDATOR.refusal());
    }

    private static Result wait(OperationContext context, ValidatorAccount account, ValidatorStatus status) {
        long place = ActivationQueue.join(context.state(), account.account(), ActivationQueue.Purpose.PLACE);
        account.waiting(status, place).store(context.state());
        return new Result.InLine(place);
    }

    private static void checkMayEnter(OperationContext context, ValidatorAccount account) {
        if (account.stake().units() < 1) {
            throw FailureReason.NO_STAKE.refusal();
        }
        if (ActivationQueue.of(context.state()).isFull()) {
            throw FailureReason.LINE_FULL.refusal(Detail.of(ActivationQueue.LIMIT));
        }
    }

    // validators.md, Change: a jailing binds the stake's account
    private static RefusedException banned() {
        return FailureReason.SENDER_JAILED_FOR_GOOD.refusal();
    }

    private static RefusedException jailed() {
        return FailureReason.JAILED.refusal();
    }

    private static RefusedException pending() {
        return FailureReason.ACTIVATION_PENDING.refusal();
    }
}
