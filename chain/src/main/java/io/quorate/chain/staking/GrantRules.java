package io.quorate.chain.staking;

import io.quorate.chain.module.Result;
import io.quorate.chain.staking.StakingOperation.GrantStake;
import io.quorate.crypto.signature.PublicKey;
import io.quorate.protocol.types.Signers;
import io.quorate.protocol.types.ValidatorIndex;
import io.quorate.protocol.types.ValidatorSet;
import io.quorate.protocol.types.VotingPower;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Executes GrantStake: an account gets stake once validators with a quorum of the current set's power have signed the
 * same grant. See validators.md, Change. Checks are in the order of {@link StakingFailures}.
 */
final class GrantRules {
    /** The event of a grant: {@code account}, {@code amount}, {@code stake}, {@code grant}. */
    static final String GRANTED = "validator.granted";

    private GrantRules() {}

    static Result grant(StakingContext context, GrantStake operation) {
        Grant grant = Grant.find(context.state(), operation.id())
                .orElseGet(() -> new Grant(operation.id(), operation.account(), operation.amount(), false, List.of()));
        check(context, operation, grant);
        Grant signed = grant.signedBy(context.sender());
        ValidatorSet set = context.block().validators();
        VotingPower power = powerOf(context, signed.signers());
        boolean executed = power.isQuorumOf(set.total());
        if (executed) {
            credit(context, signed);
        }
        (executed ? signed.done() : signed).store(context.state());
        return new StakingResult.Granted(power, set.total().leastQuorum(), executed);
    }

    private static void check(StakingContext context, GrantStake operation, Grant grant) {
        if (validatorIndex(context, context.sender()).isEmpty()) {
            throw StakingFailures.NOT_IN_VALIDATOR_SET.reject();
        }
        boolean banned = ValidatorAccount.find(context.state(), operation.account())
                .filter(account -> account.status() == ValidatorStatus.JAILED_FOR_GOOD)
                .isPresent();
        if (banned) {
            throw StakingFailures.GRANTEE_JAILED_FOR_GOOD.reject();
        }
        if (!grant.account().equals(operation.account()) || !grant.amount().equals(operation.amount())) {
            throw StakingFailures.GRANT_MISMATCH.reject(grant.amount().units(), grant.account());
        }
        if (grant.executed()) {
            throw StakingFailures.ALREADY_GRANTED.reject();
        }
        if (grant.signers().contains(context.sender())) {
            throw StakingFailures.ALREADY_SIGNED.reject();
        }
        if (!StakeTotals.of(context.state()).hasRoomFor(operation.amount())) {
            throw StakingFailures.STAKE_LIMIT.reject();
        }
    }

    /** The index of the account's validator in the current set, if it is a member. */
    private static Optional<ValidatorIndex> validatorIndex(StakingContext context, PublicKey account) {
        return ValidatorAccount.find(context.state(), account)
                .flatMap(ValidatorAccount::keys)
                .flatMap(keys -> context.block().validators().indexOf(keys.current()));
    }

    private static VotingPower powerOf(StakingContext context, List<PublicKey> accounts) {
        ValidatorSet set = context.block().validators();
        Signers signers = Signers.none(set.size());
        for (PublicKey account : accounts) {
            Optional<ValidatorIndex> index = validatorIndex(context, account);
            if (index.isPresent()) {
                signers = signers.with(index.get());
            }
        }
        return set.powerOf(signers);
    }

    private static void credit(StakingContext context, Grant grant) {
        Optional<ValidatorAccount> known = ValidatorAccount.find(context.state(), grant.account());
        ValidatorAccount account;
        if (known.isEmpty()) {
            account = ValidatorAccount.outside(grant.account(), grant.amount());
            StakeTotals.open(context.state(), account);
        } else {
            account = known.get().with(known.get().stake().plus(grant.amount()));
            StakeTotals.add(context.state(), grant.amount().units());
            boolean inSet = account.status() == ValidatorStatus.ACTIVE || account.status() == ValidatorStatus.LEAVING;
            if (inSet && account.powerEntry().isEmpty()) {
                account = account.withPowerEntry(Optional.of(
                        ActivationQueue.enqueue(context.state(), account.account(), ActivationQueue.Purpose.POWER)));
            }
            account.store(context.state());
        }
        TreeMap<String, String> fields = new TreeMap<>();
        fields.put("account", account.account().toHex());
        fields.put("amount", grant.amount().toString());
        fields.put("stake", account.stake().toString());
        fields.put("grant", grant.id().toString());
        context.emit(GRANTED, fields);
    }
}
