package io.quorate.chain;

import java.math.BigInteger;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * A simple reference implementation of docs/concepts/validators.md for penalties and set changes, with plain lists and
 * maps. It mostly records what happened and computes everything else from that. Accounts and keys are names, epochs are
 * numbers. It does not cover weights.
 */
final class StakingModel {
    /** Stands for an invalid key. */
    static final String NO_KEY = "";

    private static final long DAY = Duration.ofDays(1).toMillis();

    record Member(String name, String key, long power) {}

    private enum Wish {
        JOIN,
        LEAVE,
        RETURN,
        POWER
    }

    private record Waiting(String name, Wish wish) {}

    private enum Fault {
        EQUIVOCATION,
        INVALID_PROPOSAL,
        COLLUSION
    }

    private record Penalty(String name, Fault fault, int epoch, long cost) {}

    private record Proposal(String name, long stake) {}

    /** Total stake that each account has ever received. */
    private final Map<String, Long> given = new HashMap<>();

    private final List<Penalty> penalties = new ArrayList<>();
    private final Map<Proposal, Set<String>> approvals = new HashMap<>();
    private final Set<Proposal> closed = new HashSet<>();
    /** The current keys of validators, the keys that will replace them, and the owner of every key ever used. */
    private final Map<String, String> keys = new HashMap<>();

    private final Map<String, String> nextKeys = new HashMap<>();
    private final Map<String, String> owners = new HashMap<>();
    /** The epoch of the jailing, for each validator that has not returned since. */
    private final Map<String, Integer> jailings = new HashMap<>();

    private final List<Waiting> queue = new ArrayList<>();
    /** The validator set and the end of each epoch. Epoch 0 has no validators. */
    private final List<List<Member>> sets = new ArrayList<>(List.of(List.of()));

    private final List<Long> ends = new ArrayList<>(List.of(0L));

    /** The members that have asked to leave since a proposal last set their stake. */
    private final Set<String> left = new HashSet<>();

    private final List<String> names;

    /** Each member has a consensus key with its own name. Those that are in neither map have no stake. */
    StakingModel(List<String> names, Map<String, Long> members, Map<String, Long> outside) {
        this.names = names;
        names.forEach(name -> owners.put(name, name));
        given.putAll(members);
        given.putAll(outside);
        List<Member> set = new ArrayList<>();
        members.forEach((name, stake) -> {
            set.add(new Member(name, name, stake));
            keys.put(name, name);
        });
        sets.add(set);
    }

    // ---- state

    int epoch() {
        return sets.size() - 1;
    }

    List<Member> set() {
        return sets.get(epoch());
    }

    List<Member> set(int of) {
        return sets.get(of);
    }

    Set<String> accounts() {
        return given.keySet();
    }

    Optional<String> key(String name) {
        return Optional.ofNullable(keys.get(name));
    }

    long stake(String name) {
        return given.getOrDefault(name, 0L)
                - penalties.stream()
                        .filter(penalty -> penalty.name.equals(name))
                        .mapToLong(Penalty::cost)
                        .sum();
    }

    private boolean isIn(String name) {
        return set().stream().anyMatch(member -> member.name.equals(name));
    }

    private boolean waits(String name) {
        return queue.stream().anyMatch(each -> each.name.equals(name) && each.wish != Wish.POWER);
    }

    private boolean isBanned(String name) {
        return penalties.stream().anyMatch(each -> each.name.equals(name) && each.fault != Fault.INVALID_PROPOSAL);
    }

    private boolean isJailed(String name) {
        return jailings.containsKey(name) && !waits(name) && !isBanned(name);
    }

    private static long power(List<Member> members) {
        return members.stream().mapToLong(Member::power).sum();
    }

    // ---- operations: each returns the failure code, or changes the model

    /** Collects the reasons against an operation. The first one in the order of the codes is the result. */
    private static final class Reasons {
        private final Set<FailureCode> all = EnumSet.noneOf(FailureCode.class);

        Reasons add(FailureCode code, boolean applies) {
            if (applies) {
                all.add(code);
            }
            return this;
        }

        Optional<FailureCode> orElse(Runnable change) {
            if (all.isEmpty()) {
                change.run();
            }
            return all.stream().findFirst();
        }
    }

    /** @param provenFor the account in the statement that the key signed */
    Optional<FailureCode> join(String name, String key, String provenFor) {
        return new Reasons()
                .add(FailureCode.NOT_A_VALIDATOR, !given.containsKey(name))
                .add(FailureCode.TOMBSTONED, isBanned(name))
                .add(FailureCode.JAILED, isJailed(name))
                .add(FailureCode.CHANGE_PENDING, waits(name))
                .add(FailureCode.ALREADY_A_VALIDATOR, isIn(name))
                .add(FailureCode.MEMBER_LEFT, left.contains(name))
                .add(FailureCode.NO_STAKE, stake(name) == 0)
                .add(FailureCode.KEY_TAKEN, !owners.getOrDefault(key, name).equals(name))
                .add(FailureCode.INVALID_KEY, key.equals(NO_KEY))
                .add(FailureCode.INVALID_PROOF, !provenFor.equals(name))
                .orElse(() -> {
                    owners.put(key, name);
                    keys.put(name, key);
                    nextKeys.remove(name);
                    queue.add(new Waiting(name, Wish.JOIN));
                });
    }

    Optional<FailureCode> leave(String name) {
        boolean isFree = !isIn(name) && !waits(name) && !jailings.containsKey(name);
        return new Reasons()
                .add(FailureCode.NOT_A_VALIDATOR, !keys.containsKey(name) || isFree)
                .add(FailureCode.TOMBSTONED, isBanned(name))
                .add(FailureCode.JAILED, isJailed(name))
                .add(FailureCode.CHANGE_PENDING, waits(name))
                .orElse(() -> {
                    left.add(name);
                    queue.add(new Waiting(name, Wish.LEAVE));
                });
    }

    Optional<FailureCode> unjail(String name) {
        return new Reasons()
                .add(FailureCode.TOO_EARLY, isJailed(name) && jailings.getOrDefault(name, -1) == epoch())
                .add(FailureCode.NOT_A_VALIDATOR, !keys.containsKey(name))
                .add(FailureCode.TOMBSTONED, isBanned(name))
                .add(FailureCode.CHANGE_PENDING, waits(name))
                .add(FailureCode.NOT_JAILED, !isJailed(name))
                .add(FailureCode.MEMBER_LEFT, left.contains(name))
                .add(FailureCode.NO_STAKE, stake(name) == 0)
                .orElse(() -> queue.add(new Waiting(name, Wish.RETURN)));
    }

    /** @param old the key that signed the rotation together with the new one */
    Optional<FailureCode> rotate(String name, String old, String key) {
        return new Reasons()
                .add(FailureCode.NOT_A_VALIDATOR, !keys.containsKey(name))
                .add(FailureCode.TOMBSTONED, isBanned(name))
                .add(FailureCode.CHANGE_PENDING, nextKeys.containsKey(name))
                .add(FailureCode.KEY_TAKEN, owners.containsKey(key))
                .add(FailureCode.INVALID_PROOF, !old.equals(keys.get(name)))
                .orElse(() -> {
                    owners.put(key, name);
                    nextKeys.put(name, key);
                });
    }

    Optional<FailureCode> approveStake(String signer, String name, long stake) {
        Proposal proposal = new Proposal(name, stake);
        Set<String> before = approvals.getOrDefault(proposal, Set.of());
        Set<String> after = new HashSet<>(before);
        after.add(signer);
        long approved = power(set().stream()
                .filter(member -> after.contains(member.name))
                .filter(member -> set().size() == 1 || !(isJailed(member.name) || isBanned(member.name)))
                .toList());
        boolean quorum = 3 * approved >= 2 * power(set());
        return new Reasons()
                .add(FailureCode.UNKNOWN_MEMBER, !names.contains(signer))
                .add(FailureCode.PROPOSAL_CLOSED, closed.contains(proposal))
                .add(FailureCode.ALREADY_APPROVED, before.contains(signer) && !quorum)
                .orElse(() -> {
                    approvals.put(proposal, after);
                    if (quorum && closed.add(proposal) && !isBanned(name) && stake < 1L << 61) {
                        given.merge(name, stake - stake(name), Long::sum);
                        left.remove(name);
                        Waiting change = new Waiting(name, Wish.POWER);
                        if (isIn(name) && !jailings.containsKey(name) && !queue.contains(change)) {
                            queue.add(change);
                        }
                    }
                });
    }

    /**
     * Evidence against a member of an epoch's set.
     *
     * @param proves whether the evidence is valid
     */
    Optional<FailureCode> accuse(Member member, boolean equivocation, int epoch, boolean proves, long now) {
        String name = member.name;
        Fault fault = equivocation ? Fault.EQUIVOCATION : Fault.INVALID_PROPOSAL;
        boolean isPunished = penalties.stream()
                .anyMatch(each -> each.name.equals(name)
                        && (each.fault == fault || (equivocation && each.fault == Fault.COLLUSION))
                        && each.epoch == epoch);
        boolean isOld = isOld(epoch, now);
        return new Reasons()
                .add(FailureCode.EVIDENCE_TOO_OLD, isOld)
                .add(FailureCode.ALREADY_PUNISHED, isPunished || (!equivocation && stake(name) == 0))
                .add(FailureCode.INVALID_EVIDENCE, !proves)
                .orElse(() -> punish(new Penalty(name, fault, epoch, share(member.power, equivocation ? 5 : 1))));
    }

    private boolean isOld(int epoch, long now) {
        return epoch < epoch() - 2 && now > ends.get(epoch) + DAY;
    }

    /** Evidence of two conflicting certificates that the same members of an epoch's set signed. */
    Optional<FailureCode> collude(List<Member> members, int epoch, long now) {
        List<Member> newcomers = members.stream()
                .filter(member -> penalties.stream()
                        .noneMatch(each ->
                                each.name.equals(member.name) && each.fault == Fault.COLLUSION && each.epoch == epoch))
                .toList();
        return new Reasons()
                .add(FailureCode.EVIDENCE_TOO_OLD, isOld(epoch, now))
                .add(FailureCode.ALREADY_PUNISHED, newcomers.isEmpty())
                .add(FailureCode.INVALID_EVIDENCE, 3 * power(members) < 2 * power(sets.get(epoch)))
                .orElse(() -> newcomers.forEach(
                        each -> punish(new Penalty(each.name, Fault.COLLUSION, epoch, Long.MAX_VALUE))));
    }

    /** A percentage of the power, rounded up. */
    private static long share(long power, int percent) {
        return BigInteger.valueOf(power)
                .multiply(BigInteger.valueOf(percent))
                .add(BigInteger.valueOf(99))
                .divide(BigInteger.valueOf(100))
                .longValueExact();
    }

    /** Applies a penalty, limited to the remaining stake, and cancels a pending join, leave or unjail. */
    private void punish(Penalty penalty) {
        long cost = Math.min(penalty.cost, stake(penalty.name));
        penalties.add(new Penalty(penalty.name, penalty.fault, penalty.epoch, cost));
        jailings.put(penalty.name, epoch());
        queue.removeIf(each -> each.name.equals(penalty.name) && each.wish != Wish.POWER);
    }

    // ---- the end of an epoch

    void endEpoch(long now) {
        Map<String, Long> next = new LinkedHashMap<>();
        set().forEach(member -> next.put(member.name, member.power));
        Optional<String> kept = jail(next);
        processQueue(next);
        kept.filter(name -> jailings.containsKey(name) && !waits(name) && next.size() > 1)
                .ifPresent(next::remove);
        List<Member> members = new ArrayList<>();
        next.forEach((name, power) -> {
            Optional.ofNullable(nextKeys.remove(name)).ifPresent(key -> keys.put(name, key));
            members.add(new Member(name, keys.getOrDefault(name, NO_KEY), power));
        });
        ends.add(now);
        sets.add(members);
    }

    /** Removes all jailed validators. If all are jailed, keeps one for now and returns it. */
    private Optional<String> jail(Map<String, Long> next) {
        List<String> jailed = next.keySet().stream()
                .filter(name -> isJailed(name) || isBanned(name))
                .toList();
        Optional<String> kept = Optional.empty();
        if (jailed.size() == next.size()) {
            // the first of equals
            kept = jailed.stream()
                    .sorted(Comparator.comparing(this::isBanned)
                            .thenComparing(Comparator.comparing(this::stake).reversed()))
                    .findFirst();
        }
        for (String name : jailed) {
            if (kept.equals(Optional.of(name))) {
                next.computeIfPresent(name, (same, power) -> Math.max(1, Math.min(power, stake(name))));
            } else {
                next.remove(name);
            }
        }
        return kept;
    }

    private void processQueue(Map<String, Long> next) {
        long third = power(set()) / 3;
        long moved = 0;
        for (Waiting each : List.copyOf(queue)) {
            boolean isIn = next.containsKey(each.name);
            if (each.wish == Wish.LEAVE && next.size() == 1) {
                continue; // the last validator stays, and the entries behind it are processed
            }
            long before = next.getOrDefault(each.name, 0L);
            long after = each.wish == Wish.LEAVE || (each.wish == Wish.POWER && !isIn) ? 0 : stake(each.name);
            long change = Math.abs(after - before);
            if (moved > 0 && moved + change > third) {
                return;
            }
            moved += change;
            queue.remove(each);
            if (each.wish == Wish.LEAVE) {
                next.remove(each.name);
            } else if (each.wish != Wish.POWER) {
                jailings.remove(each.name);
                next.put(each.name, after);
            } else if (isIn) {
                next.put(each.name, Math.max(1, after));
            }
        }
    }
}
