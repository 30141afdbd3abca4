package io.quorate.apps.approvals.client;

import io.quorate.api.json.Doc;
import io.quorate.crypto.hash.Hash;
import io.quorate.modules.approvals.Attempt;
import io.quorate.modules.approvals.KeyHolder;
import io.quorate.modules.approvals.PolicyKeys;
import io.quorate.modules.approvals.PolicyState;
import io.quorate.modules.approvals.PolicyVersion;
import io.quorate.modules.proto.ApprovalsProto.Choice;
import io.quorate.modules.proto.ApprovalsProto.KeyState;
import io.quorate.modules.proto.ApprovalsProto.StoredVersion;
import io.quorate.modules.proto.ApprovalsProto.StoredVote;
import io.quorate.modules.statements.VoterKey;
import io.quorate.protocol.types.BlockTime;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.BiFunction;

/** A policy: its current version, the state of its keys, and its history. */
public record PolicyJson(
        @Doc("MEMBER/NAME") String name,
        @Doc("the hash of the current version") Hash pin,
        @Doc("the number of the current version") int number,
        @Doc("its thresholds, as one sentence each") List<String> rules,

        @Doc("the keys of the current version, and then those that only earlier versions in the history have")
        List<KeyJson> keys,

        @Doc("how one member or one lost key could block all amendments")
        List<String> warnings,

        @Doc("the latest versions, newest first") List<VersionJson> history) {

    /** A key in one of its roles. */
    public record KeyJson(
            @Doc("the person or requester") String name,
            @Doc("the member that can revoke the key") String member,

            @Doc("the person's group; absent for a requester")
            Optional<String> group,

            @Doc("the line of an SSH public key, or the address of a post-quantum key")
            String key,

            @Doc("the key's fingerprint") String fingerprint,

            @Doc("the host that a passkey relies on; absent for other keys")
            Optional<String> host,

            @Doc("whether the current version has the key in this role")
            boolean current,

            @Doc("whether it is revoked") boolean revoked,

            @Doc("whether it has ever been reported as stolen")
            boolean stolen) {}

    /** A version in the history. */
    public record VersionJson(
            @Doc("its number") int number,
            @Doc("its hash") Hash pin,

            @Doc("the name of the amendment that installed it; absent for version 1")
            Optional<String> amendment,

            @Doc("when it took effect; absent for version 1")
            Optional<BlockTime> installedMillis,

            @Doc("the people of the version before whose approvals installed it")
            List<String> approvedBy,

            @Doc("the difference from the version before: lines that begin with - or +")
            List<String> changes) {}

    /**
     * Reads a policy.
     *
     * @param pin the version that the history reaches at least: see {@link PolicyState#history}
     */
    public static PolicyJson of(PolicyState policy, Hash pin) {
        PolicyVersion current = policy.current();
        Map<Listing, KeyJson> keys = new LinkedHashMap<>();
        List<VersionJson> history = new ArrayList<>();
        for (StoredVersion stored : policy.history(pin)) {
            PolicyVersion version = new PolicyVersion(stored.getVersion());
            for (KeyJson key : keys(version, history.isEmpty(), policy::stateOf)) {
                keys.putIfAbsent(
                        new Listing(key.name(), key.member(), key.group().isPresent(), key.key()), key);
            }
            history.add(version(policy, stored, version));
        }
        return new PolicyJson(
                policy.name(),
                current.pin(),
                current.message().getNumber(),
                VersionText.thresholds(current.message()),
                List.copyOf(keys.values()),
                VersionText.warnings(current),
                history);
    }

    /** A policy as it is once its first version is published. */
    public static PolicyJson of(PolicyVersion first) {
        return new PolicyJson(
                first.message().getPolicy(),
                first.pin(),
                1,
                VersionText.thresholds(first.message()),
                keys(first, true, (member, key) -> KeyState.getDefaultInstance()),
                VersionText.warnings(first),
                List.of(published(first)));
    }

    private static List<KeyJson> keys(
            PolicyVersion version, boolean current, BiFunction<String, VoterKey, KeyState> states) {
        List<KeyJson> keys = new ArrayList<>();
        BiConsumer<KeyHolder, Optional<String>> add =
                (holder, group) -> holder.keys().forEach(key -> {
                    KeyState state = states.apply(holder.member(), key);
                    keys.add(new KeyJson(
                            holder.name(),
                            holder.member(),
                            group,
                            key.toString(),
                            key.fingerprint(),
                            key.passkeyHost(),
                            current,
                            state.getRevocation() != 0,
                            state.getTheft() != 0));
                });
        for (int index = 0; index < version.groups().size(); index++) {
            for (KeyHolder person : version.groups().get(index)) {
                add.accept(
                        person, Optional.of(version.message().getGroups(index).getName()));
            }
        }
        version.requesters().forEach(requester -> add.accept(requester, Optional.empty()));
        return keys;
    }

    private static VersionJson published(PolicyVersion first) {
        return new VersionJson(1, first.pin(), Optional.empty(), Optional.empty(), List.of(), List.of());
    }

    private static VersionJson version(PolicyState policy, StoredVersion stored, PolicyVersion version) {
        if (version.message().getNumber() == 1) {
            return published(version);
        }
        Attempt amendment = Attempt.find(policy.tables(), stored.getAmendment())
                .orElseThrow(() -> new IllegalArgumentException("no amendment proposes one of the versions"));
        List<StoredVote> approvals = amendment.votes().stream()
                .filter(vote -> vote.getVote().getChoice() == Choice.APPROVE)
                .toList();
        return new VersionJson(
                version.message().getNumber(),
                version.pin(),
                Optional.of(amendment.id().getName().getName()),
                approvals.stream()
                        .map(vote -> new BlockTime(vote.getSigned().getTime()))
                        .reduce(BlockTime::max),
                approvals.stream()
                        .filter(vote -> !amendment.isNewKey(PolicyKeys.signerOf(vote.getSigned())))
                        .map(vote -> vote.getVote().getSigner())
                        .distinct()
                        .toList(),
                VersionText.changes(amendment.version(), version));
    }

    /** What makes the keys of several versions one row. */
    private record Listing(String name, String member, boolean votes, String key) implements Comparable<Listing> {
        private static final Comparator<Listing> ORDER = Comparator.comparing(Listing::name)
                .thenComparing(Listing::member)
                .thenComparing(Listing::votes)
                .thenComparing(Listing::key);

        @Override
        public int compareTo(Listing other) {
            return ORDER.compare(this, other);
        }
    }
}
