package io.quorate.modules.approvals;

import io.quorate.chain.module.CallContext;
import io.quorate.chain.module.StateReader;
import io.quorate.modules.proto.ApprovalsProto.KeyState;
import io.quorate.modules.proto.ApprovalsProto.Lift;
import io.quorate.modules.proto.ApprovalsProto.Policy;
import io.quorate.modules.proto.ApprovalsProto.Revoke;
import io.quorate.modules.statements.VoteSignature;
import io.quorate.modules.statements.VoterKey;
import java.util.Optional;

/** Revokes keys, and lifts revocations. Neither touches an attempt. See approvals.md, Revocations. */
final class RevocationRules {
    private RevocationRules() {}

    static KeyState revoke(CallContext context, Revoke call) {
        String member = context.member();
        Calls.requireOperatorOf(context, member);
        Policy policy = Calls.policy(context, call.getPolicy());
        VoterKey key = PolicyKeys.decode(call.getKey());
        KeyState before = stateOf(context, call.getPolicy(), member, key);
        if (before.getRevocation() != 0 && (!call.getStolen() || before.getTheft() == before.getRevocation())) {
            throw ApprovalFailures.ALREADY_REVOKED.reject(key.fingerprint());
        }
        long number = policy.getRevocations() + 1;
        KeyState after = KeyState.newBuilder()
                .setRevocation(number)
                .setTheft(call.getStolen() ? number : before.getTheft())
                .build();
        context.put(
                ApprovalTables.POLICIES,
                call.getPolicy(),
                policy.toBuilder().setRevocations(number).build());
        context.put(ApprovalTables.KEYS, ApprovalTables.keyOf(call.getPolicy(), member, key), after);
        Calls.emit(
                context,
                call.getStolen() ? "stolen" : "revoked",
                "policy",
                call.getPolicy(),
                "member",
                member,
                "key",
                key.fingerprint());
        return after;
    }

    static KeyState lift(CallContext context, Lift call) {
        String policy = call.getPolicy();
        String member = call.getMember();
        VoterKey key = PolicyKeys.decode(call.getKey());
        KeyState before = stateOf(context, policy, member, key);
        if (before.getRevocation() == 0) {
            throw ApprovalFailures.NOT_REVOKED.reject(key.fingerprint());
        }
        VoteSignature signature = VoteSignature.of(call.getSignature());
        if (!context.ownerKey(member).map(VoterKey::of).equals(Optional.of(signature.key()))) {
            throw ApprovalFailures.NOT_OWNER_KEY.reject(member);
        }
        Calls.verify(
                context,
                policy,
                PolicyStatements.lift(context.chain(), policy, member, key, before.getRevocation()),
                signature);
        KeyState after = before.toBuilder().clearRevocation().build();
        context.put(ApprovalTables.KEYS, ApprovalTables.keyOf(policy, member, key), after);
        Prepayments.payForRevocation(context);
        Calls.emit(context, "lifted", "policy", policy, "member", member, "key", key.fingerprint());
        return after;
    }

    static KeyState stateOf(StateReader tables, String policy, String member, VoterKey key) {
        return tables.get(ApprovalTables.KEYS, ApprovalTables.keyOf(policy, member, key))
                .orElseThrow(() -> ApprovalFailures.NOT_OF_MEMBER.reject(key.fingerprint(), member));
    }
}
