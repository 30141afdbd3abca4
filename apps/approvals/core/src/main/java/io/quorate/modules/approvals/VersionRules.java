package io.quorate.modules.approvals;

import com.google.protobuf.ByteString;
import io.quorate.chain.module.CallContext;
import io.quorate.crypto.signature.PublicKey;
import io.quorate.modules.proto.ApprovalsProto.AttemptId;
import io.quorate.modules.proto.ApprovalsProto.KeyState;
import io.quorate.modules.proto.ApprovalsProto.StoredVersion;
import io.quorate.modules.proto.ApprovalsProto.Version;
import io.quorate.modules.statements.VoterKey;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** Publishes and installs versions. See approvals.md, Versions and Amendments. */
final class VersionRules {
    private VersionRules() {}

    /** Returns the pin. */
    static ByteString publish(CallContext context, Version first) {
        String policy = first.getPolicy();
        if (!context.isOperator() || !context.mayWrite(policy)) {
            throw ApprovalFailures.FOREIGN_POLICY.reject(policy);
        }
        if (context.get(ApprovalTables.POLICIES, policy).isPresent()) {
            throw ApprovalFailures.POLICY_EXISTS.reject(policy);
        }
        PolicyVersion version = PolicyVersion.charged(context, first);
        requireInstallable(context, version, 1);
        Prepayments.takeQuota(context, Prepayments.bytesOf(version));
        return install(context, version, Optional.empty());
    }

    static void requireInstallable(CallContext context, PolicyVersion version, int number) {
        if (!version.message().getChain().equals(Formats.bytes(context.chain().hash()))) {
            throw ApprovalFailures.WRONG_CHAIN.reject();
        }
        if (version.message().getNumber() != number) {
            throw ApprovalFailures.WRONG_VERSION_NUMBER.reject(number);
        }
        UnsignedChecks.requireHostsAndMembers(
                version,
                context.isDevelopment(),
                member -> context.memberAccount(member).isPresent());
    }

    /**
     * Makes a version the current one, and returns its hash. A revoked key stays revoked, also if it moves to another
     * member.
     */
    static ByteString install(CallContext context, PolicyVersion version, Optional<AttemptId> amendment) {
        String policy = version.message().getPolicy();
        ByteString hash = PolicyVersion.hash(version.message());
        Map<PublicKey, Long> revoked = revocationsBefore(context, version);
        StoredVersion.Builder stored = StoredVersion.newBuilder().setVersion(version.message());
        amendment.ifPresent(stored::setAmendment);
        context.put(ApprovalTables.VERSIONS, Formats.hex(hash), stored.build());
        context.put(
                ApprovalTables.POLICIES,
                policy,
                context.getOrDefault(ApprovalTables.POLICIES, policy).toBuilder()
                        .setCurrent(hash)
                        .build());
        for (KeyHolder holder : version.holders().toList()) {
            for (VoterKey key : holder.keys()) {
                String entry = ApprovalTables.keyOf(policy, holder.member(), key);
                Optional<KeyState> known = context.get(ApprovalTables.KEYS, entry);
                KeyState.Builder state = known.orElse(KeyState.getDefaultInstance()).toBuilder();
                if (state.getRevocation() == 0) {
                    state.setRevocation(revoked.getOrDefault(key.material(), 0L));
                }
                if (!known.equals(Optional.of(state.build()))) {
                    context.put(ApprovalTables.KEYS, entry, state.build());
                    Prepayments.payForRevocation(context);
                }
            }
        }
        Calls.emit(context, "installed", "policy", policy, "version", Formats.hex(hash));
        return hash;
    }

    /** The revocations in force under the version that this one replaces, by curve point or address. */
    private static Map<PublicKey, Long> revocationsBefore(CallContext context, PolicyVersion version) {
        Map<PublicKey, Long> revoked = new TreeMap<>();
        if (version.message().getNumber() > 1) {
            PolicyState policy = new PolicyState(context, version.message().getPolicy());
            Attempt.readVersion(context, version.message().getPrevious())
                    .holders()
                    .forEach(holder -> holder.keys()
                            .forEach(key -> revoked.put(
                                    key.material(),
                                    policy.stateOf(holder.member(), key).getRevocation())));
        }
        return revoked;
    }
}
