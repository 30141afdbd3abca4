package io.quorate.modules.approvals;

import io.quorate.chain.module.CallContext;
import io.quorate.crypto.signature.PublicKey;
import io.quorate.crypto.signature.Signature;
import io.quorate.crypto.ssh.SshSignature;
import io.quorate.modules.proto.ApprovalsProto.Settings;
import io.quorate.modules.proto.ApprovalsProto.StoredOpening;
import io.quorate.modules.proto.ApprovalsProto.Usage;
import io.quorate.modules.statements.VoterKey;

/**
 * What a member pays in advance, so that no later vote needs a quota and no objection a budget. See approvals.md,
 * Costs.
 */
final class Prepayments {
    /** At least the length of the names, numbers and comment in a call, in its entries, or in its result and event. */
    private static final int RECORD_BYTES = 1_024;

    /**
     * Apart from those of passkeys, the longest SSH signature in the namespace of statements is that of a security key
     * with ECDSA.
     */
    private static final int SSH_SIGNATURE_BYTES = 512;

    private static final int POST_QUANTUM_SIGNATURE_BYTES = PublicKey.MAX_BYTES + Signature.MAX_BYTES;

    private Prepayments() {}

    /**
     * Pays for an attempt with its entry among the deadlines, all its votes and its cancellation. Returns the bytes
     * that it takes of the quota.
     */
    static long payForAttempt(CallContext context, Attempt attempt) {
        long bytes = attempt.stored().getSerializedSize()
                + RECORD_BYTES
                + payForStatements(context, 1, POST_QUANTUM_SIGNATURE_BYTES);
        for (VoterKey key : attempt.votingKeys()) {
            bytes += payForStatements(context, Attempt.MAX_OPPOSITIONS, signatureBytes(key));
        }
        if (attempt.isAmendment()) {
            bytes += bytesOf(attempt.versions().get(1));
        }
        takeQuota(context, bytes);
        return bytes;
    }

    private static int signatureBytes(VoterKey key) {
        if (key instanceof VoterKey.PostQuantum) {
            return POST_QUANTUM_SIGNATURE_BYTES;
        }
        return key.passkeyHost().isPresent() ? SshSignature.MAX_BYTES : SSH_SIGNATURE_BYTES;
    }

    /** Returns the bytes of state, which holds only the last of the statements. */
    private static long payForStatements(CallContext context, int count, int signatureBytes) {
        context.prepay(count, 3 * RECORD_BYTES + 2 * signatureBytes);
        return (long) RECORD_BYTES + signatureBytes;
    }

    /** Pays for revoking a key, and for reporting it as stolen afterwards. */
    static void payForRevocation(CallContext context) {
        context.prepay(2, 2 * RECORD_BYTES);
    }

    /** The bytes of state that a version takes with the entries of its keys. */
    static long bytesOf(PolicyVersion version) {
        return version.message().getSerializedSize() + RECORD_BYTES * version.keyCount();
    }

    static void takeQuota(CallContext context, long bytes) {
        long quota = context.settings(Settings.class).getMaxBytes();
        if (addUsage(context, context.member(), bytes) > quota) {
            throw ApprovalFailures.STATE_QUOTA_EXCEEDED.reject(quota);
        }
    }

    /** Refunds a pruned attempt, apart from the entry of its name, which stays for ever. */
    static void refund(CallContext context, StoredOpening pruned) {
        addUsage(
                context,
                pruned.getPayer(),
                (pruned.getOpening().getId().getNumber() == 1 ? RECORD_BYTES : 0) - pruned.getBytes());
    }

    private static long addUsage(CallContext context, String member, long bytes) {
        long total = context.getOrDefault(ApprovalTables.USAGE, member).getBytes() + bytes;
        context.put(
                ApprovalTables.USAGE, member, Usage.newBuilder().setBytes(total).build());
        return total;
    }
}
