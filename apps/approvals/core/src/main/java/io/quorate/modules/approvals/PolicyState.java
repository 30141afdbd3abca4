package io.quorate.modules.approvals;

import com.google.protobuf.ByteString;
import io.quorate.chain.module.StateReader;
import io.quorate.chain.module.Table;
import io.quorate.crypto.hash.Hash;
import io.quorate.modules.proto.ApprovalsProto.AttemptId;
import io.quorate.modules.proto.ApprovalsProto.KeyState;
import io.quorate.modules.proto.ApprovalsProto.Name;
import io.quorate.modules.proto.ApprovalsProto.NameState;
import io.quorate.modules.proto.ApprovalsProto.Opening;
import io.quorate.modules.proto.ApprovalsProto.Status;
import io.quorate.modules.proto.ApprovalsProto.StoredVersion;
import io.quorate.modules.statements.VoterKey;
import io.quorate.protocol.types.BlockTime;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * Reads one policy from a state. It checks no signature: see {@link ApprovalVerifier}. As thread-safe as its tables.
 * Its methods throw {@link IllegalArgumentException} only if the state is forged or incomplete.
 *
 * @param name the policy's name, {@code MEMBER/NAME}
 */
public record PolicyState(StateReader tables, String name) {
    /** The number of versions before a pin that its history has at most. */
    public static final int VERSIONS_BEFORE_PIN = 16;

    /** The number of attempts that {@link #waiting} examines at most. */
    private static final int MAX_EXAMINED = 4_000;

    /** The policy that has a version with this hash; empty if there is none. */
    public static Optional<PolicyState> byPin(StateReader tables, Hash pin) {
        if (tables.get(ApprovalTables.VERSIONS, pin.toHex()).isEmpty()) {
            return Optional.empty();
        }
        return Optional.of(new PolicyState(
                tables, stored(tables, Formats.bytes(pin)).getVersion().getPolicy()));
    }

    /** The policy with this name; empty if nobody has published one. */
    public static Optional<PolicyState> byName(StateReader tables, String name) {
        return tables.get(ApprovalTables.POLICIES, name).map(found -> new PolicyState(tables, name));
    }

    static StoredVersion stored(StateReader tables, ByteString hash) {
        StoredVersion stored = tables.getOrDefault(ApprovalTables.VERSIONS, Formats.hex(hash));
        Formats.require(
                PolicyVersion.hash(stored.getVersion()).equals(hash), "a version is missing, or has another hash");
        return stored;
    }

    /** The versions that lead from an ancestor to its descendant, newest first. Hashes cannot form a cycle. */
    List<StoredVersion> versionsAfter(ByteString ancestor, ByteString descendant) {
        List<StoredVersion> versions = new ArrayList<>();
        for (ByteString hash = descendant; !hash.equals(ancestor); ) {
            Formats.require(!hash.isEmpty(), "a version is not related to the pin");
            StoredVersion stored = stored(tables, hash);
            versions.add(stored);
            hash = stored.getVersion().getPrevious();
        }
        return versions;
    }

    ByteString currentHash() {
        return tables.getOrDefault(ApprovalTables.POLICIES, name).getCurrent();
    }

    public PolicyVersion current() {
        return new PolicyVersion(stored(tables, currentHash()).getVersion());
    }

    /** The versions from the current one back to a pin, and up to {@link #VERSIONS_BEFORE_PIN} more. */
    public List<StoredVersion> history(Hash pin) {
        ByteString hash = Formats.bytes(pin);
        List<StoredVersion> versions = versionsAfter(hash, currentHash());
        for (int before = 0; before <= VERSIONS_BEFORE_PIN && !hash.isEmpty(); before++) {
            StoredVersion stored = stored(tables, hash);
            versions.add(stored);
            hash = stored.getVersion().getPrevious();
        }
        return versions;
    }

    /** The revocations of a key that a version assigns to a member. */
    public KeyState stateOf(String member, VoterKey key) {
        return tables.getOrDefault(ApprovalTables.KEYS, ApprovalTables.keyOf(name, member, key));
    }

    /** The full name of one of the policy's requests or amendments. */
    public Name nameOf(String requestOrAmendment, boolean amendment) {
        return Name.newBuilder()
                .setPolicy(name)
                .setName(requestOrAmendment)
                .setAmendment(amendment)
                .build();
    }

    public NameState stateOf(Name name) {
        return tables.getOrDefault(ApprovalTables.NAMES, ApprovalTables.keyOf(name));
    }

    /** An attempt; empty if it was never opened, or was pruned. */
    public Optional<Attempt> attempt(Name name, int number) {
        return Attempt.find(tables, name, number);
    }

    /** The last attempt that was ever approved, and then the last one of all. These alone can stand for the name. */
    public List<Attempt> latest(Name name) {
        NameState state = stateOf(name);
        return Stream.of(state.getLastApproved(), state.getLastAttempt())
                .distinct()
                .flatMap(number -> attempt(name, number).stream())
                .toList();
    }

    /** The last attempt of a name or, if that was pruned, the last one that was ever approved. */
    public Optional<Attempt> last(Name name) {
        return latest(name).stream().reduce((earlier, later) -> later);
    }

    /** The approved or waiting attempt of the same artifact that makes an opening needless, if there is one. */
    public Optional<Attempt> alreadyAskedFor(Opening opening, BlockTime time) {
        for (Attempt attempt : latest(opening.getId().getName())) {
            Status status = Verdicts.status(attempt, time);
            boolean isRenewed = opening.getRequest().getRenewal() && !attempt.isUnderCurrentVersion();
            if ((status == Status.WAITING || (status == Status.APPROVED && !isRenewed))
                    && Openings.artifact(attempt.opening()).equals(Openings.artifact(opening))) {
                return Optional.of(attempt);
            }
        }
        return Optional.empty();
    }

    /**
     * The names of requests or of amendments, in ascending order.
     *
     * @param prefix what they begin with, and whether they are amendments
     * @param after the last name of the page before; the empty string for the first page
     */
    public List<Name> names(Name prefix, String after, int limit) {
        String namespace = ApprovalTables.keyOf(nameOf("", prefix.getAmendment()));
        return tables
                .scanPrefix(ApprovalTables.NAMES, ApprovalTables.keyOf(prefix), namespace + after + "\0", limit)
                .stream()
                .map(entry -> nameOf(entry.getKey().substring(namespace.length()), prefix.getAmendment()))
                .toList();
    }

    /**
     * All attempts that are not pruned, each with its position.
     *
     * @param after the last position of the page before; the empty string for the first page
     */
    public List<Map.Entry<String, Attempt>> attempts(String after, int limit) {
        return tables.scanPrefix(ApprovalTables.DEADLINES, name + "/", after + "\0", limit).stream()
                .map(entry -> Map.entry(entry.getKey(), Attempt.require(tables, entry.getValue())))
                .toList();
    }

    /**
     * Hands the waiting attempts to a consumer. The signers share the work equally, so one who opens attempts without
     * end can neither hide those of the others nor keep the reader busy.
     *
     * @return whether it has examined all attempts that may be waiting
     */
    public boolean waiting(BlockTime time, Consumer<Attempt> consumer) {
        ByteString version = currentHash();
        PolicyVersion current = current();
        List<String> signers = current.holders()
                .map(KeyHolder::name)
                .distinct()
                .filter(signer -> !beforeDeadline(version, signer, time, 1).isEmpty())
                .toList();
        boolean complete = true;
        for (String signer : signers) {
            int share = MAX_EXAMINED / signers.size();
            List<AttemptId> ids = beforeDeadline(version, signer, time, share + 1);
            complete &= ids.size() <= share;
            ids.stream()
                    .limit(share)
                    .map(id -> tables.getOrDefault(ApprovalTables.OPENINGS, ApprovalTables.keyOf(id)))
                    .map(opening -> new Attempt(tables, opening, current))
                    .filter(attempt -> Verdicts.status(attempt, time) == Status.WAITING)
                    .forEach(consumer);
        }
        return complete;
    }

    private List<AttemptId> beforeDeadline(ByteString version, String signer, BlockTime time, int limit) {
        String prefix = ApprovalTables.deadlinePrefix(name, version, signer);
        return tables
                .scanPrefix(ApprovalTables.DEADLINES, prefix, prefix + Table.sortable(time.millis() + 1), limit)
                .stream()
                .map(Map.Entry::getValue)
                .toList();
    }
}
