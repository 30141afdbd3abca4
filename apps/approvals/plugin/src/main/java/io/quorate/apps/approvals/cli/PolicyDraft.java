package io.quorate.apps.approvals.cli;

import com.google.protobuf.ByteString;
import io.quorate.api.text.Quoted;
import io.quorate.chain.module.Names;
import io.quorate.modules.approvals.KeyHolder;
import io.quorate.modules.approvals.PolicyKeys;
import io.quorate.modules.approvals.PolicyVersion;
import io.quorate.modules.proto.ApprovalsProto.Group;
import io.quorate.modules.proto.ApprovalsProto.Person;
import io.quorate.modules.proto.ApprovalsProto.Version;
import io.quorate.modules.statements.VoterKey;
import io.quorate.modules.statements.VoterKeys;
import io.quorate.node.errors.OperatorException;
import io.quorate.protocol.types.ChainId;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * A version of a policy while a command puts it together. Names are sorted, so the same content always has the same
 * pin, whether it comes from a file or from options. Its methods throw {@link OperatorException} for a wrong argument.
 * Not thread-safe.
 */
final class PolicyDraft {
    private final SortedMap<String, Entry> people = new TreeMap<>();
    private final SortedMap<String, Entry> requesters = new TreeMap<>();
    private Optional<String> name = Optional.empty();
    private Optional<Integer> minGroups = Optional.empty();
    private Optional<Integer> amendmentGroups = Optional.empty();
    private int perGroup = 1;
    private boolean requesterVotes;

    /** A requester's group has no meaning. */
    private record Entry(String member, String group, Set<VoterKey> keys) {}

    /** A copy of a version. If its threshold for amendments is the default one, that follows the number of groups. */
    static PolicyDraft of(PolicyVersion version) {
        Version message = version.message();
        PolicyDraft draft = new PolicyDraft();
        for (int index = 0; index < message.getGroupsCount(); index++) {
            for (KeyHolder person : version.groups().get(index)) {
                draft.people.put(
                        person.name(),
                        new Entry(person.member(), message.getGroups(index).getName(), keySet(person.keys())));
            }
        }
        version.requesters()
                .forEach(requester -> draft.requesters.put(
                        requester.name(), new Entry(requester.member(), "", keySet(requester.keys()))));
        draft.minGroups = Optional.of(message.getMinGroups());
        draft.amendmentGroups = Optional.of(message.getAmendmentGroups())
                .filter(given -> given != defaultAmendmentGroups(message.getMinGroups(), message.getGroupsCount()));
        draft.perGroup = message.getPerGroup();
        draft.requesterVotes = message.getRequesterVotes();
        return draft;
    }

    private static int defaultAmendmentGroups(int minGroups, int groups) {
        return Math.max(minGroups, groups / 2 + 1);
    }

    Optional<String> name() {
        return name;
    }

    void name(String policy) {
        name = Optional.of(policy);
    }

    void minGroups(int groups) {
        minGroups = Optional.of(groups);
    }

    void amendmentGroups(int groups) {
        amendmentGroups = Optional.of(groups);
    }

    void perGroup(int count) {
        perGroup = count;
    }

    void requesterVotes(boolean allowed) {
        requesterVotes = allowed;
    }

    /** Adds a person to the group that is named after their member, or adds keys to a person. */
    void addPerson(String person, List<VoterKey> keys) {
        people.computeIfAbsent(person, PolicyDraft::newEntry).keys().addAll(keys);
    }

    void addRequester(String requester, List<VoterKey> keys) {
        requesters.computeIfAbsent(requester, PolicyDraft::newEntry).keys().addAll(keys);
    }

    private static Entry newEntry(String holder) {
        String member = Names.member(holder)
                .orElseThrow(
                        () -> OperatorException.usage(
                                Quoted.of(holder)
                                        + ": write the name as MEMBER/NAME, where MEMBER is the organisation that can revoke the keys"));
        return new Entry(member, member, keySet(List.of()));
    }

    private static Set<VoterKey> keySet(List<VoterKey> keys) {
        Set<VoterKey> set = new TreeSet<>(VoterKeys::compare);
        set.addAll(keys);
        return set;
    }

    /** Adds keys to all roles of a name. */
    void addKeys(String holder, List<VoterKey> keys) {
        entriesOf(holder).forEach(entry -> entry.keys().addAll(keys));
    }

    /** Removes a name from all its roles. */
    void remove(String holder) {
        var _ = entriesOf(holder);
        people.remove(holder);
        requesters.remove(holder);
    }

    private List<Entry> entriesOf(String holder) {
        List<Entry> entries = Stream.of(people, requesters)
                .filter(role -> role.containsKey(holder))
                .map(role -> role.get(holder))
                .toList();
        if (entries.isEmpty()) {
            throw OperatorException.usage(
                    "the policy has nobody named " + Quoted.of(holder) + ": quorate policy show lists the names");
        }
        return entries;
    }

    void removeKey(String fingerprint) {
        boolean found = false;
        for (Entry entry : Stream.concat(people.values().stream(), requesters.values().stream())
                .toList()) {
            found |= entry.keys().removeIf(key -> key.fingerprint().equals(fingerprint));
        }
        if (!found) {
            throw OperatorException.usage(
                    "the policy does not have the key " + fingerprint + ": quorate policy show lists the keys");
        }
    }

    /** Moves people into a group. */
    void group(String group, List<String> names) {
        for (String person : names) {
            Entry entry = Optional.ofNullable(people.get(person))
                    .orElseThrow(() -> OperatorException.usage("the group " + Quoted.of(group) + " names "
                            + Quoted.of(person) + ", who is none of the policy's people"));
            people.put(person, new Entry(entry.member(), group, entry.keys()));
        }
    }

    /** The first version of a policy, or the one after {@code previous}. */
    PolicyVersion build(ChainId chain, String policy, Optional<PolicyVersion> previous) {
        SortedMap<String, Group.Builder> groups = new TreeMap<>();
        people.forEach((person, entry) -> {
            Group.Builder group = groups.computeIfAbsent(
                    entry.group(), first -> Group.newBuilder().setName(first).setMember(entry.member()));
            if (!group.getMember().equals(entry.member())) {
                throw OperatorException.usage(
                        "the group " + Quoted.of(entry.group()) + " has people of both " + group.getMember() + " and "
                                + entry.member() + ", but a group belongs to one member: split it");
            }
            group.addPeople(person(person, entry));
        });
        int needed = minGroups.orElse(groups.size());
        Version.Builder version = Version.newBuilder()
                .setChain(ByteString.copyFrom(chain.hash().toBytes()))
                .setPolicy(policy)
                .setNumber(1)
                .setMinGroups(needed)
                .setPerGroup(perGroup)
                .setAmendmentGroups(amendmentGroups.orElse(defaultAmendmentGroups(needed, groups.size())))
                .setRequesterVotes(requesterVotes);
        previous.ifPresent(before ->
                version.setNumber(before.message().getNumber() + 1).setPrevious(PolicyVersion.hash(before.message())));
        groups.values().forEach(version::addGroups);
        requesters.forEach((requester, entry) ->
                version.addRequestersBuilder().setMember(entry.member()).setPerson(person(requester, entry)));
        return OperatorException.check("the policy is not valid: ", () -> new PolicyVersion(version.build()));
    }

    private static Person person(String holder, Entry entry) {
        return Person.newBuilder()
                .setName(holder)
                .addAllKeys(entry.keys().stream()
                        .sorted(Comparator.comparing(VoterKey::toString))
                        .map(PolicyKeys::encode)
                        .toList())
                .build();
    }
}
