package io.quorate.chain.staking;

import io.quorate.chain.members.Members;
import io.quorate.chain.proto.MembersProto.Member;
import io.quorate.chain.state.Overlay;
import io.quorate.crypto.signature.PublicKey;
import io.quorate.protocol.port.ReadableState;
import io.quorate.protocol.types.ValidatorSet;
import io.quorate.protocol.types.VotingPower;
import java.util.Optional;
import java.util.TreeMap;

/**
 * What owners and proposals do to a member's stake and validator. The caller has authorized the change. Each method may
 * throw a {@code RejectedException} with one of {@link StakingFailures}.
 */
public final class MemberStake {
    /** Event: a proposal has set a member's stake. Fields: {@code account}, {@code name}, {@code stake}. */
    public static final String STAKE_SET = "validator.stake";

    private MemberStake() {}

    /**
     * The power that a member's approval of a proposal has in a validator set. That of a jailed validator is 0, unless
     * it was kept as the last one.
     */
    public static long power(ReadableState state, ValidatorSet set, Member member) {
        return account(state, member)
                .filter(account -> !member.getExpelled() && (!account.status().isJailed() || set.size() == 1))
                .flatMap(ValidatorAccount::keys)
                .flatMap(keys -> set.indexOf(keys.current()))
                .map(index -> set.get(index).power().units())
                .orElse(0L);
    }

    /** The account of a member; empty if it never had stake. */
    public static Optional<ValidatorAccount> account(ReadableState state, Member member) {
        return ValidatorAccount.find(state, Members.key(member.getAccount()));
    }

    /** Sets the stake. The power of a validator follows through the activation queue. */
    public static void set(StakingContext context, Member member, VotingPower stake) {
        Overlay state = context.state();
        Optional<ValidatorAccount> known = account(state, member);
        if (known.filter(account -> account.status().isPermanent()).isPresent()) {
            throw StakingFailures.MEMBER_TOMBSTONED.reject(member.getName());
        }
        long difference =
                stake.units() - known.map(account -> account.stake().units()).orElse(0L);
        // One validator's power may already be raised while the lowering of another's still waits in the queue. A
        // later set can thus exceed the total stake, so the limit leaves room for the current set's power too.
        long headroom = VotingPower.LIMIT - context.block().validators().total().units();
        if (difference > 0 && StakeTotals.of(state).stake().units() + difference > headroom) {
            throw StakingFailures.STAKE_LIMIT.reject();
        }
        PublicKey key = Members.key(member.getAccount());
        if (known.isEmpty()) {
            StakeTotals.open(state, ValidatorAccount.outside(key, stake));
        } else {
            ValidatorAccount account = known.get().with(stake);
            StakeTotals.add(state, difference);
            boolean inSet = account.status() == ValidatorStatus.ACTIVE || account.status() == ValidatorStatus.LEAVING;
            if (inSet && account.powerEntry().isEmpty()) {
                account = account.withPowerEntry(
                        Optional.of(ActivationQueue.enqueue(state, key, ActivationQueue.Purpose.POWER)));
            }
            account.store(state);
        }
        context.registry().setLeft(member.getName(), false);
        TreeMap<String, String> fields = new TreeMap<>();
        fields.put("account", key.toHex());
        fields.put("name", member.getName());
        fields.put("stake", stake.toString());
        context.emit(STAKE_SET, fields);
    }

    /** Removes the validator of a member permanently. It stays in the set until the epoch ends, and stays slashable. */
    public static void expel(StakingContext context, Member member) {
        Optional<ValidatorAccount> found = account(context.state(), member);
        if (found.isEmpty()) {
            return;
        }
        ValidatorAccount account = found.get();
        boolean anotherStays = context.block().validators().validators().stream()
                .map(validator -> ConsensusKeys.validator(context.state(), validator.key()))
                .anyMatch(other -> !other.account().equals(account.account())
                        && !other.status().isJailed());
        if (!anotherStays && power(context.state(), context.block().validators(), member) > 0) {
            throw StakingFailures.LAST_VALIDATOR.reject(member.getName());
        }
        account.membershipEntry().ifPresent(position -> ActivationQueue.remove(context.state(), position));
        account.expelledIn(context.block().epoch()).store(context.state());
    }

    /** Queues the member's validator to leave the set. */
    public static void leave(StakingContext context, Member member) {
        StakingRules.leave(context, member);
    }

    /** Gives a consensus key, which has proved its possession, to the member for ever. */
    public static void reserveKey(StakingContext context, Member member, PublicKey key) {
        if (ConsensusKeys.owner(context.state(), key).isPresent()) {
            throw StakingFailures.NEW_KEY_TAKEN.reject();
        }
        ConsensusKeys.bind(context.state(), key, Members.key(member.getAccount()));
    }

    /** Replaces the consensus key from the next set on, without the old key. It overrides a pending rotation. */
    public static void replaceKey(StakingContext context, Member member, PublicKey key) {
        ValidatorAccount account = StakingRules.validator(context, Members.key(member.getAccount()));
        if (account.status().isPermanent()) {
            throw StakingFailures.MEMBER_TOMBSTONED.reject(member.getName());
        }
        reserveKey(context, member, key);
        account.with(new ValidatorAccount.Keys(account.keys().orElseThrow().current(), Optional.of(key)))
                .store(context.state());
    }
}
