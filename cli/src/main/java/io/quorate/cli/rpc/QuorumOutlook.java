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
 * Who is a validator now and after each pending change, and who of them votes, as one node sees it. Commands use it to
 * find out whether a change would halt the chain. Epochs count from the current one, which is 0. Immutable.
 *
 * @param accounts by the name of the member
 */
public record QuorumOutlook(SortedMap<String, Account> accounts) {
    private static final long NEXT = 1;
    private static final long LAST = Long.MAX_VALUE - 1;
    static final long NEVER = Long.MAX_VALUE;

    /**
     * A member with stake.
     *
     * @param power its power in the current set
     * @param changesIn the epoch from which {@code stake} and {@code isInSet} apply
     * @param silentFrom the first epoch without its votes; 0 if it is not in the set yet, because nothing shows that
     *     they will come
     */
    public record Account(long power, long changesIn, long stake, boolean isInSet, long silentFrom) {
        /** A stake that the chain would refuse must not overflow a sum. */
        long powerIn(long epoch) {
            long later = isInSet ? Math.max(0, Math.min(stake, Integer.MAX_VALUE * 1_024L)) : 0;
            return epoch < changesIn ? power : later;
        }

        boolean votesIn(long epoch) {
            return epoch < silentFrom;
        }
    }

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
            accounts.put(
                    line.stake().name().orElse(line.member().label()),
                    account(set, line.stake(), line.power().units(), votes));
        }
        set.others()
                .forEach(other -> other.stake()
                        .name()
                        .ifPresent(name -> accounts.put(name, account(set, other.stake(), 0, false))));
        return new QuorumOutlook(accounts);
    }

    private static Account account(Validators set, Stake stake, long power, boolean votes) {
        boolean isInSet = Stream.of(ValidatorStatus.ACTIVE, ValidatorStatus.JOINING, ValidatorStatus.UNJAILING)
                .anyMatch(status -> status.label().equals(stake.status().orElse("")));
        return new Account(
                power,
                stake.changesIn()
                        .map(epoch -> epoch.number() - set.epoch().number())
                        .orElse(NEXT),
                stake.stake().map(VotingPower::units).orElse(0L),
                isInSet,
                votes ? NEVER : 0);
    }

    public QuorumOutlook without(String member) {
        return changed(member, old -> new Account(old.power(), NEXT, old.stake(), false, old.silentFrom()));
    }

    public QuorumOutlook withStake(String member, long stake) {
        return changed(
                member, old -> new Account(old.power(), old.changesIn(), stake, old.isInSet(), old.silentFrom()));
    }

    /** With the member in the set. The flag says whether its node is known to be ready. */
    public QuorumOutlook joinedBy(String member, boolean votes) {
        return changed(
                member,
                old -> new Account(
                        old.power(), NEXT, old.stake(), true, votes ? NEVER : Math.min(NEXT, old.silentFrom())));
    }

    /** Without the votes of the member from now on. Its power still counts. */
    public QuorumOutlook silencing(String member) {
        return silencing(member, 0);
    }

    /** The same from the next epoch on. */
    public QuorumOutlook silencingLater(String member) {
        return silencing(member, NEXT);
    }

    private QuorumOutlook silencing(String member, long from) {
        return changed(
                member,
                old -> new Account(
                        old.power(), old.changesIn(), old.stake(), old.isInSet(), Math.min(from, old.silentFrom())));
    }

    /** Returns the number of validators after all changes. */
    public int size() {
        return (int) accounts.values().stream().filter(Account::isInSet).count();
    }

    /** Whether the member votes in the current set, even if it is about to leave. */
    public boolean hasVoter(String member) {
        return accounts.containsKey(member)
                && accounts.get(member).power() > 0
                && accounts.get(member).votesIn(0);
    }

    private QuorumOutlook changed(String member, UnaryOperator<Account> change) {
        SortedMap<String, Account> after = new TreeMap<>(accounts);
        after.computeIfPresent(member, (name, account) -> change.apply(account));
        return new QuorumOutlook(after);
    }

    /**
     * Says why the chain would halt if this became {@code after}, now or with any later set. Empty if it would not, or if
     * the change takes no power from the votes that are there, so that a repair needs no {@code --force}.
     */
    public List<String> harmOf(QuorumOutlook after) {
        return Stream.concat(
                        Stream.of(0L, NEXT),
                        Stream.concat(accounts.values().stream(), after.accounts.values().stream())
                                .map(Account::changesIn))
                .distinct()
                .sorted()
                .filter(epoch -> after.missingPower(epoch) > Math.max(0, missingPower(epoch)))
                .limit(1)
                .map(after::describeHalt)
                .toList();
    }

    private String describeHalt(long epoch) {
        List<String> absent = accounts.entrySet().stream()
                .filter(entry ->
                        entry.getValue().powerIn(epoch) > 0 && !entry.getValue().votesIn(epoch))
                .map(Map.Entry::getKey)
                .toList();
        return "this could halt the chain: a quorum would need a voting power of " + quorum(epoch)
                + ", but the validators that are known to vote would have "
                + power(epoch, account -> account.votesIn(epoch))
                + ", without " + String.join(", ", absent);
    }

    /** Says so if the chain would go on after this became {@code after}, but would newly depend on one validator. */
    public List<String> riskOf(QuorumOutlook after) {
        List<String> needed = after.indispensable();
        return after.missingPower(LAST) > 0 || indispensable().containsAll(needed)
                ? List.of()
                : List.of("after this, the chain halts as soon as " + String.join(" or ", needed) + " fails");
    }

    private List<String> indispensable() {
        return accounts.keySet().stream()
                .filter(name -> silencing(name).missingPower(LAST) > Math.max(0, missingPower(LAST)))
                .toList();
    }

    private long missingPower(long epoch) {
        return quorum(epoch) - power(epoch, account -> account.votesIn(epoch));
    }

    /** The chain itself never lets its last validator go. */
    private long quorum(long epoch) {
        long total = power(epoch, account -> true);
        return total == 0 ? 0 : new VotingPower(total).leastQuorum().units();
    }

    private long power(long epoch, Predicate<Account> counts) {
        return accounts.values().stream()
                .filter(counts)
                .mapToLong(account -> account.powerIn(epoch))
                .sum();
    }
}
