package io.quorate.modules.decisions;

import com.google.protobuf.ByteString;
import io.quorate.crypto.hash.Hash;
import io.quorate.modules.proto.QuorumProto;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The votes of each group, which tell whether a value can still win (ledger.md, Groups).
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

    /** Removes an instance that will never add a vote from the group with this number. */
    GroupVotes without(int number) {
        Group[] after = groups.toArray(Group[]::new);
        after[number - 1] = new Group(after[number - 1].left - 1, after[number - 1].votes);
        return new GroupVotes(List.of(after));
    }

    int votesFor(Hash value, int number) {
        return groups.get(number - 1).votesFor(value);
    }

    /** Whether the outstanding votes could still make some value win. */
    boolean canHaveResult(Rules.Groups rule) {
        int byAnyValue = 0;
        // For each value, the number of additional groups that can still support it, but only because they already
        // have votes for it.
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

    QuorumProto.GroupVotes toProto() {
        QuorumProto.GroupVotes.Builder out = QuorumProto.GroupVotes.newBuilder();
        for (Group group : groups) {
            QuorumProto.GroupVotes.Group.Builder each = out.addGroupsBuilder().setOutstanding(group.left);
            group.votes.forEach((value, votes) ->
                    each.addValueHashes(ByteString.copyFrom(value.toBytes())).addVotes(votes));
        }
        return out.build();
    }

    static GroupVotes of(QuorumProto.GroupVotes stored) {
        List<Group> groups = new ArrayList<>();
        for (QuorumProto.GroupVotes.Group group : stored.getGroupsList()) {
            SortedMap<Hash, Integer> votes = new TreeMap<>();
            for (int at = 0; at < group.getVotesCount(); at++) {
                votes.put(Hash.of(group.getValueHashes(at).toByteArray()), group.getVotes(at));
            }
            groups.add(new Group(group.getOutstanding(), votes));
        }
        return new GroupVotes(groups);
    }
}
