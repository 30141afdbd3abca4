package io.quorate.modules.approvals;

import com.google.protobuf.Message;
import io.quorate.chain.module.StateReader;
import io.quorate.chain.module.Table;
import io.quorate.modules.proto.ApprovalsProto.KeyState;
import io.quorate.modules.proto.ApprovalsProto.Opening;
import io.quorate.modules.proto.ApprovalsProto.StoredOpening;
import io.quorate.modules.statements.VoterKey;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BiPredicate;
import java.util.function.Predicate;

/**
 * Tells what a policy's people could still approve, by having {@link Verdicts} judge attempts that nobody has opened.
 * Execution does not use it. Not thread-safe.
 */
public final class PolicyForecast {
    private final PolicyVersion version;
    private final Revocations revocations;
    /** An amendment that changes nothing, and so needs the fewest people. */
    private final Attempt easiestAmendment;

    private PolicyForecast(PolicyVersion version, BiPredicate<KeyHolder, VoterKey> isRevoked) {
        Set<String> entries = new TreeSet<>();
        version.holders()
                .forEach(holder -> holder.keys().stream()
                        .filter(key -> isRevoked.test(holder, key))
                        .forEach(key -> entries.add(entry(version, holder, key))));
        this.version = version;
        this.revocations = new Revocations(entries);
        this.easiestAmendment = attempt(Opening.newBuilder().setNextVersion(version.message()));
    }

    /** For a version without revoked keys. */
    public static PolicyForecast of(PolicyVersion version) {
        return new PolicyForecast(version, (holder, key) -> false);
    }

    /** For a policy's current version. */
    public static PolicyForecast of(PolicyState policy) {
        return new PolicyForecast(
                policy.current(),
                (holder, key) -> policy.stateOf(holder.member(), key).getRevocation() != 0);
    }

    /** The forecast once a member has revoked these keys too. */
    public PolicyForecast afterRevoking(String member, List<VoterKey> keys) {
        return new PolicyForecast(
                version,
                (holder, key) -> isRevoked(holder, key) || (holder.member().equals(member) && isAmong(key, keys)));
    }

    /** The forecast once the next version is in effect, which inherits the revocations. */
    public PolicyForecast afterInstalling(PolicyVersion next) {
        List<VoterKey> revoked = version.holders()
                .flatMap(holder -> holder.keys().stream().filter(key -> isRevoked(holder, key)))
                .toList();
        return new PolicyForecast(next, (holder, key) -> isAmong(key, revoked));
    }

    /** Whether enough people could approve an attempt with this opening. */
    public boolean canApprove(Opening opening) {
        return canApproveWithout(attempt(opening.toBuilder()), person -> false);
    }

    /** Whether no new amendment can be approved. */
    public boolean isLocked() {
        return isLockedWithout(person -> false);
    }

    public boolean isLockedWithout(Predicate<KeyHolder> isAbsent) {
        return !canApproveWithout(easiestAmendment, isAbsent);
    }

    /** The people without any one of whom the policy is locked. */
    public List<KeyHolder> indispensable() {
        return version.people()
                .filter(person -> isLockedWithout(person::equals))
                .toList();
    }

    /** The people whose keys are all revoked. */
    public List<KeyHolder> withoutKeys() {
        return version.people()
                .filter(person -> !Verdicts.canApprove(easiestAmendment, person))
                .toList();
    }

    private static boolean canApproveWithout(Attempt attempt, Predicate<KeyHolder> isAbsent) {
        return Verdicts.meetsThreshold(
                attempt, person -> !isAbsent.test(person) && Verdicts.canApprove(attempt, person));
    }

    private Attempt attempt(Opening.Builder opening) {
        opening.getIdBuilder().getNameBuilder().setPolicy(version.message().getPolicy());
        return new Attempt(
                revocations, StoredOpening.newBuilder().setOpening(opening).build(), version);
    }

    private boolean isRevoked(KeyHolder holder, VoterKey key) {
        return revocations.entries().contains(entry(version, holder, key));
    }

    private static String entry(PolicyVersion version, KeyHolder holder, VoterKey key) {
        return ApprovalTables.keyOf(version.message().getPolicy(), holder.member(), key);
    }

    private static boolean isAmong(VoterKey key, List<VoterKey> keys) {
        return keys.stream().map(VoterKey::material).anyMatch(key.material()::equals);
    }

    /** A state with nothing but revoked keys. A receipt would not do, since it lacks the entries of a new attempt. */
    private record Revocations(Set<String> entries) implements StateReader {
        @Override
        @SuppressWarnings("unchecked") // V is KeyState in the table of keys
        public <V extends Message> Optional<V> get(Table<V> table, String key) {
            return table.prototype() instanceof KeyState && entries.contains(key)
                    ? Optional.of((V) KeyState.newBuilder().setRevocation(1).build())
                    : Optional.empty();
        }

        @Override
        public <V extends Message> List<Map.Entry<String, V>> scanPrefix(
                Table<V> table, String prefix, String from, int limit) {
            return List.of();
        }
    }
}
