package io.quorate.apps.approvals.client;

import io.quorate.api.text.Quoted;
import io.quorate.modules.approvals.KeyHolder;
import io.quorate.modules.approvals.PolicyForecast;
import io.quorate.modules.approvals.PolicyVersion;
import io.quorate.modules.proto.ApprovalsProto.Group;
import io.quorate.modules.proto.ApprovalsProto.Version;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/** Describes a version of a policy to those who are asked to sign it. Stateless. */
public final class VersionText {
    private VersionText() {}

    /**
     * The difference between two versions: a line that begins with "- " for each fact that ends, and one with "+ " for
     * each that begins. The facts cover all that affects a verdict, so no change can go unseen.
     */
    public static List<String> changes(PolicyVersion before, PolicyVersion after) {
        Set<String> old = facts(before);
        Set<String> next = facts(after);
        return Stream.concat(
                        old.stream().filter(fact -> !next.contains(fact)).map(fact -> "- " + fact),
                        next.stream().filter(fact -> !old.contains(fact)).map(fact -> "+ " + fact))
                .toList();
    }

    private static Set<String> facts(PolicyVersion version) {
        Version message = version.message();
        Set<String> facts = new LinkedHashSet<>();
        facts.add("the chain is " + HexFormat.of().formatHex(message.getChain().toByteArray()));
        facts.addAll(thresholds(message));
        for (int index = 0; index < message.getGroupsCount(); index++) {
            Group group = message.getGroups(index);
            String name = "group " + Quoted.whole(group.getName());
            facts.add(name + " belongs to member " + group.getMember());
            for (KeyHolder person : version.groups().get(index)) {
                addKeys(facts, "person " + Quoted.whole(person.name()) + " of " + name, person);
            }
        }
        for (KeyHolder requester : version.requesters()) {
            addKeys(
                    facts,
                    "requester " + Quoted.whole(requester.name()) + " of member " + requester.member(),
                    requester);
        }
        return facts;
    }

    private static void addKeys(Set<String> facts, String who, KeyHolder holder) {
        holder.keys()
                .forEach(key -> facts.add(who + " has the key " + key.fingerprint()
                        + key.passkeyHost()
                                .map(host -> ", a passkey that relies on the host " + host)
                                .orElse("")));
    }

    /** The rules of a version, as one sentence each. */
    public static List<String> thresholds(Version version) {
        return List.of(
                "a request needs " + version.getMinGroups() + " of " + version.getGroupsCount() + " groups",
                "an amendment needs " + version.getAmendmentGroups() + " of " + version.getGroupsCount() + " groups",
                "a group needs " + version.getPerGroup() + " of its people",
                version.getRequesterVotes()
                        ? "people may vote on their own requests"
                        : "people may not vote on their own requests");
    }

    /**
     * Says whether one member or the loss of one key could block all amendments, after which the policy never changes.
     */
    public static List<String> warnings(PolicyVersion version) {
        PolicyForecast forecast = PolicyForecast.of(version);
        List<String> warnings = new ArrayList<>();
        List<String> members = version.people()
                .map(KeyHolder::member)
                .distinct()
                .filter(member ->
                        forecast.isLockedWithout(person -> person.member().equals(member)))
                .toList();
        if (!members.isEmpty()) {
            warnings.add("each of these members can block all amendments alone: " + String.join(", ", members)
                    + ". Add a group of another member, or let an amendment need fewer groups");
        }
        List<String> people = forecast.indispensable().stream()
                .filter(person -> person.keys().size() == 1)
                .map(person -> Quoted.whole(person.name()))
                .toList();
        if (!people.isEmpty()) {
            warnings.add("if one of these people loses their only key, the policy can never be amended again: "
                    + String.join(", ", people) + ". Give them a spare key, or add a person to their group");
        }
        return warnings;
    }
}
