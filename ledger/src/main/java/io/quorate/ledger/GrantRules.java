package io.quorate.ledger;

import io.quorate.chain.staking.ActivationQueue;
import io.quorate.chain.staking.Grant;
import io.quorate.chain.staking.StakeTotals;
import io.quorate.chain.staking.ValidatorAccount;
import io.quorate.chain.staking.ValidatorStatus;
import io.quorate.crypto.signature.PublicKey;
import io.quorate.ledger.Failure.Detail;
import io.quorate.ledger.Operation.GrantStake;
import io.quorate.ledger.accounts.Usage;
import io.quorate.protocol.types.Signers;
import io.quorate.protocol.types.ValidatorIndex;
import io.quorate.protocol.types.ValidatorSet;
import io.quorate.protocol.types.VotingPower;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Executes GrantStake: an account gets stake once validators with a quorum of the current set's power have signed the
 * same grant. See validators.md, Change. Checks are in the order of {@link FailureCode}.
 */
final class GrantRules {
    /** The event of a grant: {@code account}, {@code amount}, {@code stake}, {@code grant}. */
    static final String GRANTED = "validator.granted";

    private GrantRules() {}

    static Result grant(OperationContext context, GrantStake operation) {
        Grant grant = Grant.find(context.state(), operation.id())
                .orElseGet(() -> new Grant(operation.id(), operation.account(), operation.amount(), false, List.of()));
        check(context, operation, grant);
        // Each signer is charged for its entry in the grant's record.
        context.charge(new Usage(0, 0, 0, Grant.ID_BYTES + 2L * Texts.ACCOUNT_BYTES));
        Grant signed = grant.signedBy(context.sender());
        ValidatorSet set = context.block().validators();
        VotingPower power = powerOf(context, signed.signers());
        boolean executed = power.isQuorumOf(set.total());
        if (executed) {
            give(context, signed);
        }
        (executed ? signed.done() : signed).store(context.state());
        return new Result.Granted(power, set.total().leastQuorum(), executed);
    }

    private static void check(OperationContext context, GrantStake operation, Grant grant) {
        if (seat(context, context.sender()).isEmpty()) {
            throw FailureReason.NOT_IN_VALIDATOR_SET.refusal();
        }
        boolean banned = ValidatorAccount.find(context.state(), operation.account())
                .filter(account -> account.status() == ValidatorStatus.JAILED_FOR_GOOD)
                .isPresent();
        if (banned) {
            throw FailureReason.GRANTEE_JAILED_FOR_GOOD.refusal();
        }
        if (!grant.account().equals(operation.account()) || !grant.amount().equals(operation.amount())) {
            throw FailureReason.GRANT_MISMATCH.refusal(Detail.of(grant.amount().units()), Detail.of(grant.account()));
        }
        if (grant.executed()) {
            throw FailureReason.ALREADY_GRANTED.refusal();
        }
        if (grant.signers().contains(context.sender())) {
            throw FailureReason.ALREADY_SIGNED.refusal();
        }
        if (!StakeTotals.of(context.state()).hasRoomFor(operation.amount())) {
            throw FailureReason.STAKE_LIMIT.refusal();
        }
    }

    /** The index of the account's validator in the current set, if it is a member. */
    private static Optional<ValidatorIndex> seat(OperationContext context, PublicKey account) {
        return ValidatorAccount.find(context.state(), account)
                .flatMap(ValidatorAccount::keys)
                .flatMap(keys -> context.block().validators().indexOf(keys.current()));
    }

    private static VotingPower powerOf(OperationContext context, List<PublicKey> accounts) {
        ValidatorSet set = context.block().validators();
        Signers signers = Signers.none(set.size());
        for (PublicKey account : accounts) {
            Optional<ValidatorIndex> seat = seat(context, account);
            if (seat.isPresent()) {
                signers = signers.with(seat.get());
            }
        }
        return set.powerOf(signers);
    }

    private static void give(OperationContext context, Grant grant) {
        Optional<ValidatorAccount> known = ValidatorAccount.find(context.state(), grant.account());
        ValidatorAccount account;
        if (known.isEmpty()) {
            account = ValidatorAccount.outside(grant.account(), grant.amount());
            StakeTotals.open(context.state(), account);
        } else {
            account = known.get().with(known.get().stake().plus(grant.amount()));
            StakeTotals.add(context.state(), grant.amount().units());
            boolean inSet = account.status() == ValidatorStatus.ACTIVE || account.status() == ValidatorStatus.LEAVING;
            if (inSet && account.raise().isEmpty()) {
                account = account.raising(Optional.of(
                        ActivationQueue.join(context.state(), account.account(), ActivationQueue.Purpose.POWER)));
            }
            account.store(context.state());
        }
        TreeMap<String, String> fields = new TreeMap<>();
        fields.put("account", account.account().toHex());
        fields.put("amount", grant.amount().toString());
        fields.put("stake", account.stake().toString());
        fields.put("grant", grant.id().toString());
        context.report(GRANTED, fields);
    }
}
