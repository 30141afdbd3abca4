package io.quorate.ledger.decisions;

import io.quorate.chain.state.RecordReader;
import io.quorate.chain.state.RecordWriter;
import io.quorate.crypto.hash.Hash;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The votes of each group, which tell whether a value can still win (ledger.md, Groups). Derived from the votes.
 *
 * @param groups in the order of the decision's rules
 */
record GroupVotes(List<Group> groups) {
    /**
     * The votes of one group.
     *
     * @param left number of its instances that have not voted
     * @param votes number of votes for each value, by the value's hash
     */
    record Group(int left, SortedMap<Hash, Integer> votes) {
        Group plus(Hash value) {
            SortedMap<Hash, Integer> more = new TreeMap<>(votes);
            more.merge(value, 1, Integer::sum);
            return new Group(left - 1, more);
        }

        int votesFor(Hash value) {
            return votes.getOrDefault(value, 0);
        }
    }

    /** The groups of these electors, before the first vote. */
    static GroupVotes none(List<Elector> electors) {
        SortedMap<Integer, Integer> sizes = new TreeMap<>();
        electors.forEach(elector -> sizes.merge(elector.group(), 1, Integer::sum));
        return new GroupVotes(sizes.values().stream()
                .map(size -> new Group(size, new TreeMap<>()))
                .toList());
    }

    /** Adds a vote of the group with this number, from 1. */
    GroupVotes plus(int number, Hash value) {
        Group[] after = groups.toArray(Group[]::new);
        after[number - 1] = after[number - 1].plus(value);
        return new GroupVotes(List.of(after));
    }

    int votesFor(Hash value, int number) {
        return groups.get(number - 1).votesFor(value);
    }

    /** Whether the outstanding votes could still make some value win. */
    boolean canHaveResult(Rules.Groups rule) {
        int byAnyValue = 0;
        // Further groups that count for a value only because of the votes that it has.
        SortedMap<Hash, Integer> further = new TreeMap<>();
        for (Group group : groups) {
            if (group.left >= rule.perGroup()) {
                byAnyValue++;
                continue;
            }
            group.votes.forEach((value, votes) -> {
                if (votes + group.left >= rule.perGroup()) {
                    further.merge(value, 1, Integer::sum);
                }
            });
        }
        int most = further.values().stream().mapToInt(Integer::intValue).max().orElse(0);
        return byAnyValue + most >= rule.required();
    }

    byte[] toBytes() {
        RecordWriter out = new RecordWriter().integer(groups.size());
        for (Group group : groups) {
            out.integer(group.left).integer(group.votes.size());
            group.votes.forEach((value, votes) -> out.hash(value).integer(votes));
        }
        return out.toBytes();
    }

    static GroupVotes fromBytes(byte[] bytes) {
        RecordReader in = new RecordReader(bytes);
        return new GroupVotes(in.list(() -> {
            int left = in.integer();
            SortedMap<Hash, Integer> votes = new TreeMap<>();
            for (int values = in.integer(); values > 0; values--) {
                votes.put(in.hash(), in.integer());
            }
            return new Group(left, votes);
        }));
    }
}
