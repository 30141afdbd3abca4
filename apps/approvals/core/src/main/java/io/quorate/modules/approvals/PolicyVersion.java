package io.quorate.modules.approvals;

import com.google.protobuf.ByteString;
import io.quorate.chain.module.Identifiers;
import io.quorate.chain.module.Names;
import io.quorate.chain.module.StateReader;
import io.quorate.crypto.hash.Hash;
import io.quorate.crypto.signature.PublicKey;
import io.quorate.modules.proto.ApprovalsProto.Group;
import io.quorate.modules.proto.ApprovalsProto.Opening;
import io.quorate.modules.proto.ApprovalsProto.Version;
import io.quorate.modules.statements.VoterKey;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/** A well-formed version of a policy, with its keys decoded. See approvals.md, Versions. Immutable. */
public final class PolicyVersion {
    /** Maximum number of people, and of requesters. */
    public static final int MAX_PEOPLE = 100;

    /** Maximum number of keys of a person or requester. */
    public static final int MAX_KEYS = 4;

    /** Decoding, checking and counting a key takes far longer than reading its bytes. */
    private static final long WORK_PER_KEY = 2_500;

    private final Version message;
    private final List<List<KeyHolder>> groups;
    private final List<KeyHolder> requesters;

    /**
     * Checks and decodes a version.
     *
     * @throws IllegalArgumentException with a sentence for its author, if it is not well-formed
     */
    public PolicyVersion(Version message) {
        checkHeader(message);
        this.message = message;
        this.groups = message.getGroupsList().stream()
                .map(group -> group.getPeopleList().stream()
                        .map(person -> KeyHolder.of(person, group.getMember()))
                        .toList())
                .toList();
        this.requesters = message.getRequestersList().stream()
                .map(requester -> KeyHolder.of(requester.getPerson(), requester.getMember()))
                .toList();
        checkNames("a group", message.getGroupsList().stream().map(Group::getName));
        checkNames("a person", people().map(KeyHolder::name));
        checkNames("a requester", requesters.stream().map(KeyHolder::name));
        checkHolders();
        checkThresholds();
        checkHosts();
    }

    /** Decodes a version during execution, and charges for that. */
    static PolicyVersion charged(StateReader tables, Version message) {
        PolicyVersion version = new PolicyVersion(message);
        tables.chargeWork(WORK_PER_KEY * version.keyCount());
        return version;
    }

    private static void checkHeader(Version version) {
        Formats.require(version.getSerializedSize() <= Formats.MAX_DOCUMENT_BYTES, "a version may have at most 48 KiB");
        Formats.requireHash("the chain id of a version", version.getChain());
        Names.requireFull("a policy", version.getPolicy());
        Formats.require(version.getNumber() >= 1, "versions are numbered from 1");
        Formats.require(
                version.getPrevious().size() == (version.getNumber() == 1 ? 0 : Hash.SIZE),
                "every version but the first must name the hash of the version before");
    }

    private static void checkNames(String what, Stream<String> names) {
        Set<String> seen = new TreeSet<>();
        names.forEach(name -> {
            Formats.requireName(what, name, Formats.MAX_PERSON_LENGTH);
            if (!seen.add(name)) {
                throw new IllegalArgumentException(name + " is listed twice as " + what);
            }
        });
        Formats.require(
                !seen.isEmpty() && seen.size() <= MAX_PEOPLE,
                "a version must list " + what + ", and may list at most " + MAX_PEOPLE);
    }

    private void checkHolders() {
        Map<String, String> memberByName = new LinkedHashMap<>();
        Map<PublicKey, String> nameByKey = new TreeMap<>();
        for (KeyHolder holder : holders().toList()) {
            String name = holder.name();
            Identifiers.require("the name of a member", holder.member());
            if (!memberByName.computeIfAbsent(name, first -> holder.member()).equals(holder.member())) {
                throw new IllegalArgumentException(name + " must have the same member as a person and as a requester");
            }
            Set<PublicKey> own = new TreeSet<>();
            for (VoterKey key : holder.keys()) {
                String other = nameByKey.computeIfAbsent(key.material(), first -> name);
                if (!own.add(key.material()) || !other.equals(name)) {
                    throw new IllegalArgumentException(
                            "the key " + key.fingerprint() + " of " + name + " is already listed for " + other);
                }
            }
            if (own.isEmpty() || own.size() > MAX_KEYS) {
                throw new IllegalArgumentException(name + " must have 1 to " + MAX_KEYS + " keys");
            }
        }
    }

    private void checkThresholds() {
        Formats.require(
                message.getMinGroups() >= 1 && message.getMinGroups() <= groups.size(),
                "a request must need from 1 to all of the " + groups.size() + " groups (min-groups)");
        Formats.require(
                message.getAmendmentGroups() >= message.getMinGroups() && message.getAmendmentGroups() <= groups.size(),
                "an amendment must need at least as many groups as a request, and at most all " + groups.size()
                        + " (amendment-groups)");
        Formats.require(
                message.getPerGroup() >= 1 && groups.stream().allMatch(group -> group.size() >= message.getPerGroup()),
                "a group must need from 1 to as many people as the smallest group has (per-group)");
    }

    /** Whoever serves a passkey's page can have it sign anything, and must not control more than one group. */
    private void checkHosts() {
        for (String host : sharedHosts()) {
            Formats.require(
                    host.equals("localhost"),
                    "the passkeys of two groups rely on the host " + host
                            + ", which could then sign for both: let each group use the dashboard of its own node");
        }
    }

    /** The hosts on which the passkeys of several groups rely. In a well-formed version, that can only be localhost. */
    Set<String> sharedHosts() {
        Set<String> seen = new TreeSet<>();
        Set<String> shared = new TreeSet<>();
        for (List<KeyHolder> group : groups) {
            List<String> hosts = group.stream()
                    .flatMap(person -> person.keys().stream())
                    .flatMap(key -> key.passkeyHost().stream())
                    .toList();
            hosts.stream().filter(seen::contains).forEach(shared::add);
            seen.addAll(hosts);
        }
        return shared;
    }

    /** The hash of a version, which a verifier can hold as its pin. */
    public static ByteString hash(Version version) {
        return Formats.hash("quorate.policy.v1", version);
    }

    public Hash pin() {
        return Hash.of(hash(message).toByteArray());
    }

    public Version message() {
        return message;
    }

    /** The people of each group, in the order of the message. */
    public List<List<KeyHolder>> groups() {
        return groups;
    }

    public List<KeyHolder> requesters() {
        return requesters;
    }

    long keyCount() {
        return holders().mapToLong(holder -> holder.keys().size()).sum();
    }

    /** The people of all groups. */
    public Stream<KeyHolder> people() {
        return groups.stream().flatMap(List::stream);
    }

    /** The people, and then the requesters. Somebody who is both occurs twice. */
    public Stream<KeyHolder> holders() {
        return Stream.concat(people(), requesters.stream());
    }

    /** The opening's signer, if this version lets that name open such an attempt with this key. */
    Optional<KeyHolder> opener(Opening opening, VoterKey key) {
        return (opening.hasNextVersion() ? holders() : requesters.stream())
                .filter(holder -> holder.name().equals(opening.getSigner())
                        && holder.keys().contains(key))
                .findFirst();
    }
}
