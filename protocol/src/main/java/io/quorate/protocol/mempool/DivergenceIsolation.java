package io.quorate.protocol.mempool;

import io.quorate.protocol.port.Application.Share;
import io.quorate.protocol.types.BlockTime;
import io.quorate.protocol.types.Round;
import io.quorate.protocol.types.Transaction;
import io.quorate.protocol.types.TransactionId;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Keeps transactions on whose result the validators disagree from blocking all others. See consensus.md, Isolation.
 *
 * <p>A nullify vote gives no reason, so a leader has to find such transactions by experiment. All members in a
 * rejected proposal become <em>suspects</em>. Later proposals take only a sample of the suspects, which shrinks until a
 * proposal is accepted. A repeated suspect then gets a <em>trial</em>, which is a proposal without other members. It
 * is <em>isolated</em> after two rejected trials. Its later trials take the calls of one module at a time, which shows
 * the module that is to blame.
 *
 * <p>This class only chooses what this replica proposes. It removes no transaction, and never delays one in a member's
 * lane. Not thread-safe.
 */
public final class DivergenceIsolation {
    /** The time after which an isolated member gets its next trial. */
    public static final Duration RETRY_INTERVAL = Duration.ofSeconds(10);

    /** The interval at which a suspect is forgotten unless it has pending transactions. */
    static final Duration EXPIRY = Duration.ofMinutes(1);

    /**
     * Maximum number of remembered transactions. Beyond it, the suspects that were rejected longest ago are forgotten.
     */
    static final int MAX_TRANSACTIONS = 65_536;

    /** Maximum length of {@link #isolated()}. */
    private static final int MAX_REPORTED = 32;

    private static final int REJECTIONS_BEFORE_TRIAL = 2;
    private static final int TRIALS_BEFORE_ISOLATION = 2;
    private static final int MAX_HALVINGS = 16;

    private final Mempool mempool;
    private final Function<Transaction, Optional<Share>> shares;
    private final Function<Transaction, List<String>> modules;

    /** The suspects, in the order of their last rejection. */
    private final Map<String, Suspect> suspects = new LinkedHashMap<>();

    /** A proposal takes each suspect with the probability {@code 2^-halvings}. */
    private int halvings;

    /** Whether the next proposal may be a trial. The last one then was accepted, so the network itself works. */
    private boolean mayTry;

    /** Derived from the round of the last proposal, so that each proposal of each leader takes another sample. */
    private long seed;

    private long suspectsCreated;

    /**
     * A member whose transactions this replica leaves out of its proposals, except for trials.
     *
     * @param modules the modules that every transaction of its last rejected trial called, in alphabetical order; empty while
     *     no trial has told its modules apart
     */
    public record Isolated(String member, List<String> modules) {
        /** Copies the list. */
        public Isolated {
            modules = List.copyOf(modules);
        }
    }

    private static final class Suspect {
        private final long number;
        /** Its transactions of the last rejected proposal that are not final. */
        private final Set<TransactionId> unresolved = new LinkedHashSet<>();

        private List<String> modules = List.of();
        private int rejections;
        private int rejectedTrials;
        private BlockTime checkedAt = BlockTime.EPOCH;
        private boolean awaitsRetry;

        Suspect(long number) {
            this.number = number;
        }

        boolean isIsolated() {
            return rejectedTrials >= TRIALS_BEFORE_ISOLATION && !unresolved.isEmpty();
        }

        boolean isDueForTrial() {
            return rejections >= REJECTIONS_BEFORE_TRIAL && !unresolved.isEmpty() && !awaitsRetry;
        }
    }

    /**
     * Creates an instance without suspects.
     *
     * @param shares the share of a proposed transaction, which may have left the mempool since; empty if its key was
     *     revoked
     * @param modules the names of the modules that a transaction calls
     */
    public DivergenceIsolation(
            Mempool mempool,
            Function<Transaction, Optional<Share>> shares,
            Function<Transaction, List<String>> modules) {
        this.mempool = mempool;
        this.shares = shares;
        this.modules = modules;
    }

    // ---- outcomes

    /** Called when this replica's own proposal with these transactions was notarized. */
    public void accepted(Round round, List<Transaction> transactions) {
        if (suspects.isEmpty()) {
            return;
        }
        byMember(transactions).forEach(this::acquit);
        halvings = Math.max(1, halvings - 1);
        // At most every second proposal is a trial, even if the tried transactions turn out not to fit into a block.
        mayTry = !mayTry;
        seed = seedOf(round);
        forgetResolved();
    }

    /** An isolated member stays so while it has rejected calls of other modules, of which this trial says nothing. */
    private void acquit(String member, List<Transaction> accepted) {
        Suspect suspect = suspects.get(member);
        if (suspect != null && suspect.isIsolated()) {
            List<String> innocent = calledBy(accepted.getFirst());
            Set<TransactionId> others = pendingOf(suspect)
                    .filter(transaction -> !calledBy(transaction).equals(innocent))
                    .map(Transaction::id)
                    .collect(Collectors.toCollection(LinkedHashSet::new));
            if (!others.isEmpty()) {
                suspect.unresolved.retainAll(others);
                return;
            }
        }
        suspects.remove(member);
    }

    /** Called when more than a third of the power nullified this replica's own proposal without voting for it. */
    public void rejected(Round round, List<Transaction> transactions, BlockTime now) {
        Map<String, List<Transaction>> proposed = byMember(transactions);
        boolean trial = mayTry && proposed.size() == 1;
        mayTry = false;
        seed = seedOf(round);
        if (proposed.isEmpty()) {
            // Proposals fail without anybody's transactions, so the earlier rejections say nothing about them either.
            suspects.values().removeIf(suspect -> !suspect.isIsolated());
            halvings = 0;
            return;
        }
        halvings = suspects.isEmpty() ? 1 : Math.min(MAX_HALVINGS, halvings + 1);
        proposed.forEach((member, own) -> suspect(member, own, trial, now));
        enforceLimit();
    }

    private void suspect(String member, List<Transaction> transactions, boolean trial, BlockTime now) {
        Suspect earlier = suspects.remove(member);
        // Earlier rejections count only while one of their transactions has not become final.
        Suspect suspect = earlier == null || earlier.unresolved.isEmpty() ? new Suspect(suspectsCreated++) : earlier;
        if (trial && suspect.isDueForTrial()) {
            suspect.rejectedTrials++;
            List<String> called = calledBy(transactions.getFirst());
            boolean alike = transactions.stream().map(this::calledBy).allMatch(called::equals);
            suspect.modules = alike ? called : List.of();
        }
        suspect.rejections++;
        suspect.unresolved.clear();
        transactions.forEach(transaction -> suspect.unresolved.add(transaction.id()));
        suspect.checkedAt = now;
        suspect.awaitsRetry = suspect.isIsolated();
        suspects.put(member, suspect);
    }

    private List<String> calledBy(Transaction transaction) {
        return List.copyOf(new TreeSet<>(modules.apply(transaction)));
    }

    /** The rejected transactions of a suspect that are still pending. */
    private Stream<Transaction> pendingOf(Suspect suspect) {
        return suspect.unresolved.stream()
                .flatMap(id -> mempool.entry(id).stream())
                .map(Entry::transaction);
    }

    private void enforceLimit() {
        int size =
                suspects.values().stream().mapToInt(DivergenceIsolation::size).sum();
        for (Iterator<Suspect> oldest = suspects.values().iterator(); size > MAX_TRANSACTIONS; oldest.remove()) {
            size -= size(oldest.next());
        }
    }

    private static int size(Suspect suspect) {
        return Math.max(1, suspect.unresolved.size());
    }

    private Map<String, List<Transaction>> byMember(List<Transaction> transactions) {
        Map<String, List<Transaction>> grouped = new LinkedHashMap<>();
        for (Transaction transaction : transactions) {
            shares.apply(transaction)
                    .flatMap(DivergenceIsolation::suspectable)
                    .ifPresent(member -> grouped.computeIfAbsent(member, first -> new ArrayList<>())
                            .add(transaction));
        }
        return grouped;
    }

    /**
     * The member that a transaction of this share can make a suspect. Governance is exempt: it carries the revocation
     * of the key that sends the calls, and calls no module of the user.
     */
    private static Optional<String> suspectable(Share share) {
        return share.kind() == Share.Kind.GOVERNANCE ? Optional.empty() : Optional.of(share.member());
    }

    /** Called with the transactions of each final block, whoever proposed it. */
    public void finalized(List<TransactionId> ids) {
        if (suspects.isEmpty() || ids.isEmpty()) {
            return;
        }
        Set<TransactionId> done = new LinkedHashSet<>(ids);
        suspects.values().forEach(suspect -> suspect.unresolved.removeIf(done::contains));
        forgetResolved();
    }

    /**
     * Forgets the suspects whose transactions have all become final, as they do after an ordinary timeout. This waits
     * while this replica's proposals keep failing: otherwise a Byzantine leader that finalizes the calls on a state on
     * which they are harmless could make it start anew before each of its proposals.
     */
    private void forgetResolved() {
        if (halvings <= 1) {
            suspects.values().removeIf(suspect -> suspect.unresolved.isEmpty());
        }
    }

    /** Called as time passes. Allows further trials, and forgets old suspects that have nothing pending. */
    public void expire(BlockTime now) {
        Map<String, Suspect> old = new LinkedHashMap<>();
        suspects.forEach((member, suspect) -> {
            if (suspect.checkedAt.isAfter(now)) {
                suspect.checkedAt = now; // the clock was set back
            }
            if (now.isAfter(suspect.checkedAt.plus(RETRY_INTERVAL))) {
                suspect.awaitsRetry = false;
            }
            if (now.isAfter(suspect.checkedAt.plus(EXPIRY))) {
                suspect.checkedAt = now;
                old.put(member, suspect);
            }
        });
        if (!old.isEmpty()) {
            old.keySet().removeAll(pendingMembers());
            suspects.keySet().removeAll(old.keySet());
        }
    }

    // ---- choice

    /** Which pending transactions the next proposal leaves out. The result is valid until the next change. */
    public Predicate<Transaction> leftOut() {
        if (suspects.isEmpty()) {
            return transaction -> false;
        }
        Optional<String> tried = nextTrial();
        if (tried.isEmpty()) {
            return transaction -> pendingMember(transaction.id())
                    .filter(member -> !isInSample(member))
                    .isPresent();
        }
        Optional<List<String>> triedModules = tried.map(suspects::get)
                .filter(Suspect::isIsolated)
                .flatMap(suspect -> pendingOf(suspect).findFirst())
                .map(this::calledBy);
        return transaction -> pendingMember(transaction.id())
                .filter(member -> !member.equals(tried.get())
                        || (triedModules.isPresent() && !triedModules.get().equals(calledBy(transaction))))
                .isPresent();
    }

    private Optional<String> nextTrial() {
        if (!mayTry || suspects.values().stream().noneMatch(Suspect::isDueForTrial)) {
            return Optional.empty();
        }
        Set<String> pending = pendingMembers();
        return suspects.entrySet().stream()
                .filter(entry -> entry.getValue().isDueForTrial() && pending.contains(entry.getKey()))
                .max(Comparator.comparingLong(entry -> draw(entry.getValue())))
                .map(Map.Entry::getKey);
    }

    private boolean isInSample(String member) {
        Suspect suspect = suspects.get(member);
        return suspect == null
                || ((suspect.rejectedTrials == 0 || suspect.unresolved.isEmpty())
                        && Long.numberOfTrailingZeros(draw(suspect)) >= halvings);
    }

    private long draw(Suspect suspect) {
        return mix(seed + suspect.number);
    }

    private static long seedOf(Round round) {
        return mix(mix(round.epoch().number()) + round.view().number());
    }

    /** The output function of SplitMix64. The draws may be predictable, since no member can influence them. */
    private static long mix(long value) {
        long bits = (value + 1) * 0x9e3779b97f4a7c15L;
        bits = (bits ^ (bits >>> 30)) * 0xbf58476d1ce4e5b9L;
        bits = (bits ^ (bits >>> 27)) * 0x94d049bb133111ebL;
        return bits ^ (bits >>> 31);
    }

    // ---- queries

    /**
     * Whether a pending transaction is of an isolated member. It must not start a view's timer, or leaders would
     * propose empty blocks without a pause until it expires (consensus.md, Idle).
     */
    public boolean isIsolated(TransactionId id) {
        return !suspects.isEmpty()
                && pendingMember(id)
                        .map(suspects::get)
                        .filter(Suspect::isIsolated)
                        .isPresent();
    }

    /** The isolated members, at most 32 of them. */
    public List<Isolated> isolated() {
        return suspects.entrySet().stream()
                .filter(entry -> entry.getValue().isIsolated())
                .limit(MAX_REPORTED)
                .map(entry -> new Isolated(entry.getKey(), entry.getValue().modules))
                .toList();
    }

    private Set<String> pendingMembers() {
        return mempool.entries().stream()
                .flatMap(entry -> suspectable(entry.share()).stream())
                .collect(Collectors.toCollection(LinkedHashSet::new));
    }

    private Optional<String> pendingMember(TransactionId id) {
        return mempool.entry(id).flatMap(entry -> suspectable(entry.share()));
    }
}
