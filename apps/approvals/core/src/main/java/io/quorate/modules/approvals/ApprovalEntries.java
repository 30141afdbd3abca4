package io.quorate.modules.approvals;

import com.google.protobuf.ByteString;
import io.quorate.chain.module.StateReader;
import io.quorate.crypto.hash.Hash;
import io.quorate.modules.proto.ApprovalsProto.StoredVersion;

/**
 * Says which entries the receipt of a policy has, by reading them. See approvals.md, Receipts. The choice depends on no
 * time, so it serves every verifier, whatever its clock says. Stateless.
 */
public final class ApprovalEntries {
    private ApprovalEntries() {}

    /** Reads the entries that show a policy's history, and the state of all keys in it. */
    public static void readHistory(StateReader tables, Hash pin) {
        PolicyState.byPin(tables, pin).ifPresent(policy -> {
            for (StoredVersion version : policy.history(pin)) {
                readAmendment(policy, version);
                readKeys(policy, new PolicyVersion(version.getVersion()));
            }
        });
    }

    /** Reads the entries that give the verdict on a request or amendment, and that its next statement depends on. */
    public static void readAttempts(StateReader tables, Hash pin, String name, boolean amendment) {
        PolicyState.byPin(tables, pin).ifPresent(policy -> {
            ByteString pinned = Formats.bytes(pin);
            policy.versionsAfter(pinned, policy.currentHash()).forEach(version -> readAmendment(policy, version));
            readKeys(policy, policy.current());
            int number = PolicyState.stored(tables, pinned).getVersion().getNumber();
            for (Attempt attempt : policy.latest(policy.nameOf(name, amendment))) {
                attempt.versions().forEach(version -> readKeys(policy, version));
                if (attempt.version().message().getNumber() < number) {
                    policy.versionsAfter(attempt.opening().getVersion(), pinned);
                }
            }
        });
    }

    private static void readAmendment(PolicyState policy, StoredVersion version) {
        if (version.hasAmendment()) {
            Attempt.require(policy.tables(), version.getAmendment());
        }
    }

    private static void readKeys(PolicyState policy, PolicyVersion version) {
        version.holders().forEach(holder -> holder.keys().forEach(key -> policy.stateOf(holder.member(), key)));
    }
}
