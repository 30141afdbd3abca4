package io.quorate.chain.staking;

import io.quorate.chain.staking.ValidatorAccount.Keys;
import io.quorate.chain.state.Overlay;
import io.quorate.protocol.port.Application.BlockContext;
import io.quorate.protocol.port.Application.Event;
import io.quorate.protocol.types.Staking;
import io.quorate.protocol.types.Validator;
import io.quorate.protocol.types.ValidatorIndex;
import io.quorate.protocol.types.ValidatorSet;
import io.quorate.protocol.types.VotingPower;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Ends an epoch, after the transactions of its last block: updates the validators' scores from the blocks that they
 * proposed, and computes the next validator set. See validators.md, Power and Change. Used for one block.
 */
public final class EpochEnd {
    /**
     * Event: a validator that leaves or is jailed stays, because it is the last one. Fields: {@code account}, {@code
     * name}, {@code power}, {@code reason}.
     */
    public static final String VALIDATOR_KEPT = "validator.kept";

    /**
     * Event: an epoch has ended. Fields: {@code epoch}, {@code blocks}, {@code validators}, {@code power}, {@code
     * joined}, {@code left}.
     */
    public static final String EPOCH_ENDED = "epoch.ended";

    /** A validator is in the next set and was not in this one: {@code account}, {@code name}, {@code power}, ... */
    public static final String JOINED = "validator.joined";

    /** A validator of this set is not in the next: {@code account}, {@code name}, {@code power}, {@code reason}. */
    public static final String LEFT = "validator.left";

    /** A validator's power follows its stake: {@code account}, {@code name}, {@code power}. */
    static final String CHANGED = "validator.changed";

    private final Overlay state;
    private final BlockContext block;
    private final Staking staking;
    private final List<Event> events;
    /** The next set under construction: the validators that stay, in their current order, then those that join. */
    private final List<Member> members = new ArrayList<>();

    private long blocks;
    private int joined;
    private int left;

    /** A validator of the next set. The account equals the stored one. */
    private static final class Member {
        private ValidatorAccount account;
        private long power;

        Member(ValidatorAccount account, long power) {
            this.account = account;
            this.power = power;
        }
    }

    public EpochEnd(Overlay state, BlockContext block, Staking staking, List<Event> events) {
        this.state = state;
        this.block = block;
        this.staking = staking;
        this.events = events;
    }

    /** Returns the next validator set. */
    public ValidatorSet run() {
        addCurrentValidators();
        // validators.md, Change: jailings come first and all at once
        Optional<Member> kept = jail();
        processQueue();
        kept.ifPresent(this::removeIfReplaced);
        ValidatorSet next = next();
        PastSets.next(state, block.time(), next);
        reportEnd(next);
        return next;
    }

    /** Starts with all validators of the current set and updates their scores. */
    private void addCurrentValidators() {
        ValidatorSet set = block.validators();
        BigInteger totalWeight = BigInteger.ZERO;
        for (ValidatorIndex index : set.indexes()) {
            blocks += Production.of(state, block.epoch(), index);
            totalWeight = totalWeight.add(BigInteger.valueOf(set.get(index).leaderWeight()));
        }
        for (ValidatorIndex index : set.indexes()) {
            Validator validator = set.get(index);
            ValidatorAccount account = ConsensusKeys.validator(state, validator.key());
            long due = ValidatorScore.due(blocks, validator.leaderWeight(), totalWeight);
            ValidatorScore score = account.score().after(Production.of(state, block.epoch(), index), due, staking);
            members.add(new Member(store(account.with(score)), validator.power().units()));
        }
    }

    /** Removes the jailed validators. If all are jailed, keeps one for now and returns it. */
    private Optional<Member> jail() {
        Optional<Member> last = Optional.empty();
        List<Member> jailed = members.stream()
                .filter(member -> member.account.status().isJailed())
                .toList();
        if (jailed.size() == members.size()) {
            // validators.md, Faults: no jailing leaves the set empty
            Member kept =
                    jailed.stream().max(Comparator.comparing(EpochEnd::rank)).orElseThrow();
            kept.power = Math.max(1, Math.min(kept.power, kept.account.stake().units()));
            last = Optional.of(kept);
            jailed = jailed.stream().filter(member -> member != kept).toList();
        }
        for (Member member : jailed) {
            members.remove(member);
            left++;
            report(LEFT, member, member.account.status().label());
        }
        return last;
    }

    /** Removes the jailed validator that was kept, if others have joined and it was not unjailed. */
    private void removeIfReplaced(Member kept) {
        if (!kept.account.status().isJailed()) {
            return;
        }
        if (members.size() == 1) {
            report(VALIDATOR_KEPT, kept, kept.account.status().label());
            return;
        }
        members.remove(kept);
        left++;
        report(LEFT, kept, kept.account.status().label());
    }

    /**
     * Order in which jailed validators are kept: those that may return first, then by stake; the first of equals
     * wins.
     */
    private static BigInteger rank(Member member) {
        BigInteger stake = BigInteger.valueOf(member.account.stake().units());
        return member.account.status().isPermanent() ? stake : stake.setBit(63);
    }

    // validators.md, Change: in ledger order while the power that joins and leaves is within W/3; the first entry is
    // always processed
    private void processQueue() {
        ActivationQueue queue = ActivationQueue.of(state);
        long budget = block.validators().total().units() / 3;
        long moved = 0;
        boolean first = true;
        for (long number = queue.first(); number < queue.next(); number++) {
            Optional<ActivationQueue.Entry> waiting = ActivationQueue.at(state, number);
            if (waiting.isEmpty()) {
                continue;
            }
            ValidatorAccount account = ValidatorAccount.get(state, waiting.get().account());
            Optional<Member> member = memberOf(account);
            boolean changesMembership = waiting.get().purpose() == ActivationQueue.Purpose.MEMBERSHIP;
            boolean leaves = changesMembership && account.status() == ValidatorStatus.LEAVING;
            if (leaves && members.size() == 1) {
                report(VALIDATOR_KEPT, member.orElseThrow(), "leaving");
                continue;
            }
            if (changesMembership && member.isEmpty() && members.size() >= ValidatorSet.LIMIT) {
                continue;
            }
            long power = leaves
                    ? member.orElseThrow().power
                    : changesMembership || member.isPresent() ? powerChange(account, member) : 0;
            if (!first && power > budget - moved) {
                break;
            }
            // Only the first entry that moves power may exceed the budget.
            first &= power == 0;
            moved = Math.addExact(moved, power);
            ActivationQueue.remove(state, number);
            if (leaves) {
                leave(member.orElseThrow());
            } else if (changesMembership) {
                join(account, member);
            } else {
                updatePower(account, member);
            }
        }
        ActivationQueue.compact(state);
    }

    /** How much power moves if an account's voting power changes to its stake. */
    private static long powerChange(ValidatorAccount account, Optional<Member> member) {
        return Math.abs(
                account.stake().units() - member.map(entry -> entry.power).orElse(0L));
    }

    private void leave(Member member) {
        members.remove(member);
        member.account = store(member.account.with(ValidatorStatus.OUT));
        left++;
        report(LEFT, member, "left");
    }

    private void join(ValidatorAccount account, Optional<Member> member) {
        ValidatorAccount active = store(account.with(ValidatorStatus.ACTIVE));
        if (member.isPresent()) {
            // The validator was jailed but kept, because nobody else was left.
            member.get().account = active;
            member.get().power = active.stake().units();
            return;
        }
        Member entry = new Member(active, active.stake().units());
        members.add(entry);
        joined++;
        report(JOINED, entry, account.status() == ValidatorStatus.UNJAILING ? "unjailed" : "joined");
    }

    private void updatePower(ValidatorAccount account, Optional<Member> member) {
        ValidatorAccount done = store(account.withPowerEntry(Optional.empty()));
        if (member.isPresent()) {
            member.get().account = done;
            member.get().power = Math.max(1, done.stake().units());
            report(CHANGED, member.get(), "stake");
        }
    }

    private Optional<Member> memberOf(ValidatorAccount account) {
        return members.stream()
                .filter(member -> member.account.account().equals(account.account()))
                .findFirst();
    }

    private ValidatorSet next() {
        List<Validator> validators = new ArrayList<>(members.size());
        for (Member member : members) {
            Keys keys = member.account.keys().orElseThrow();
            if (keys.next().isPresent()) {
                member.account = store(member.account.with(new Keys(keys.forNextSet(), Optional.empty())));
            }
            VotingPower power = new VotingPower(member.power);
            validators.add(new Validator(
                    keys.forNextSet(), power, member.account.score().weight(power, staking)));
        }
        return ValidatorSet.of(validators);
    }

    private ValidatorAccount store(ValidatorAccount account) {
        account.store(state);
        return account;
    }

    private void report(String event, Member member, String reason) {
        TreeMap<String, String> fields = new TreeMap<>();
        fields.put("account", member.account.account().toHex());
        fields.put("name", member.account.name());
        fields.put("power", Long.toString(member.power));
        fields.put("reason", reason);
        events.add(new Event(event, fields));
    }

    private void reportEnd(ValidatorSet next) {
        TreeMap<String, String> fields = new TreeMap<>();
        fields.put("epoch", block.epoch().toString());
        fields.put("blocks", Long.toString(blocks));
        fields.put("validators", Integer.toString(next.size()));
        fields.put("power", next.total().toString());
        fields.put("joined", Integer.toString(joined));
        fields.put("left", Integer.toString(left));
        events.add(new Event(EPOCH_ENDED, fields));
    }
}
