package io.quorate.cli.rpc;

import io.quorate.api.rpc.ConsensusAnswers.BannedValidator;
import io.quorate.api.rpc.ConsensusAnswers.Health;
import io.quorate.api.rpc.ConsensusAnswers.SilentValidator;
import io.quorate.api.rpc.ConsensusAnswers.Stake;
import io.quorate.api.rpc.ConsensusAnswers.ValidatorLine;
import io.quorate.api.rpc.ConsensusAnswers.Validators;
import io.quorate.chain.staking.ValidatorStatus;
import io.quorate.protocol.types.VotingPower;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * Who will be a validator once all pending changes have taken effect, and who of them votes, as one node sees it now.
 * Commands use it to find out whether a change would halt the chain. Immutable.
 *
 * @param accounts by the name of the member
 */
public record QuorumOutlook(SortedMap<String, Account> accounts) {
    /**
     * A member with stake.
     *
     * @param votes whether its votes arrive; false if it is not in the set yet, because nothing shows that they will
     */
    public record Account(long stake, boolean isInSet, boolean votes) {}

    public QuorumOutlook {
        accounts = new TreeMap<>(accounts);
    }

    /** Asks a node. */
    public static QuorumOutlook of(RpcClient node) throws InterruptedException {
        return of(node.call("consensus.validators", Validators.class), node.call("consensus.health", Health.class));
    }

    public static QuorumOutlook of(Validators set, Health health) {
        SortedMap<String, Account> accounts = new TreeMap<>();
        for (ValidatorLine line : set.validators()) {
            boolean votes = Stream.of(
                            health.notConnected().stream(),
                            health.notVoting().stream().map(SilentValidator::member),
                            health.banned().stream().map(BannedValidator::member))
                    .flatMap(validators -> validators)
                    .noneMatch(line.member()::equals);
            accounts.put(line.stake().name().orElse(line.member().label()), account(line.stake(), votes));
        }
        set.others()
                .forEach(other ->
                        other.stake().name().ifPresent(name -> accounts.put(name, account(other.stake(), false))));
        return new QuorumOutlook(accounts);
    }

    private static Account account(Stake stake, boolean votes) {
        boolean isInSet = Stream.of(ValidatorStatus.ACTIVE, ValidatorStatus.JOINING, ValidatorStatus.UNJAILING)
                .anyMatch(status -> status.label().equals(stake.status().orElse("")));
        return new Account(stake.stake().map(VotingPower::units).orElse(0L), isInSet, votes);
    }

    public QuorumOutlook without(String member) {
        return changed(member, account -> new Account(account.stake(), false, account.votes()));
    }

    public QuorumOutlook withStake(String member, long stake) {
        return changed(member, account -> new Account(stake, account.isInSet(), account.votes()));
    }

    /** With the member in the set. The flag says whether its node is known to be ready. */
    public QuorumOutlook joinedBy(String member, boolean votes) {
        return changed(member, account -> new Account(account.stake(), true, votes));
    }

    /** Without the votes of the member, whose power still counts. */
    public QuorumOutlook silencing(String member) {
        return changed(member, account -> new Account(account.stake(), account.isInSet(), false));
    }

    /** Returns the number of validators in the set. */
    public int size() {
        return (int) accounts.values().stream().filter(Account::isInSet).count();
    }

    public boolean hasVoter(String member) {
        return accounts.containsKey(member)
                && accounts.get(member).isInSet()
                && accounts.get(member).votes();
    }

    private QuorumOutlook changed(String member, UnaryOperator<Account> change) {
        SortedMap<String, Account> after = new TreeMap<>(accounts);
        after.computeIfPresent(member, (name, account) -> change.apply(account));
        return new QuorumOutlook(after);
    }

    /**
     * Says why the chain would halt if this became {@code after}. Empty if it would not, or if the change takes no power
     * from the votes that are there, so that a repair needs no {@code --force}.
     */
    public List<String> harmOf(QuorumOutlook after) {
        if (after.missingPower() <= Math.max(0, missingPower())) {
            return List.of();
        }
        List<String> absent = after.accounts.entrySet().stream()
                .filter(entry -> entry.getValue().isInSet() && !entry.getValue().votes())
                .map(Map.Entry::getKey)
                .toList();
        return List.of("this could halt the chain: a quorum would need a voting power of " + after.quorum()
                + ", but the validators that are known to vote would have " + after.power(Account::votes)
                + ", without " + String.join(", ", absent));
    }

    /** Says so if the chain would go on after this became {@code after}, but would newly depend on one validator. */
    public List<String> riskOf(QuorumOutlook after) {
        List<String> needed = after.indispensable();
        return after.missingPower() > 0 || indispensable().containsAll(needed)
                ? List.of()
                : List.of("after this, the chain halts as soon as " + String.join(" or ", needed) + " fails");
    }

    private List<String> indispensable() {
        return accounts.keySet().stream()
                .filter(name -> hasVoter(name) && silencing(name).missingPower() > 0)
                .toList();
    }

    private long missingPower() {
        return quorum() - power(Account::votes);
    }

    /** The chain itself never lets its last validator go. */
    private long quorum() {
        long total = power(account -> true);
        return total == 0 ? 0 : new VotingPower(total).leastQuorum().units();
    }

    private long power(Predicate<Account> counts) {
        // A stake that the chain would refuse must not overflow the sum.
        return accounts.values().stream()
                .filter(account -> account.isInSet() && counts.test(account))
                .mapToLong(account -> Math.max(0, Math.min(account.stake(), Integer.MAX_VALUE * 1_024L)))
                .sum();
    }
}
