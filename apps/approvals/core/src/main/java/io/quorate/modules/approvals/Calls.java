package io.quorate.modules.approvals;

import io.quorate.chain.module.CallContext;
import io.quorate.chain.module.StateReader;
import io.quorate.modules.proto.ApprovalsProto.Name;
import io.quorate.modules.proto.ApprovalsProto.Policy;
import io.quorate.modules.proto.ApprovalsProto.Signed;
import io.quorate.modules.proto.ApprovalsProto.Verdict;
import io.quorate.modules.statements.StatementText;
import io.quorate.modules.statements.VoteSignature;
import java.util.Map;
import java.util.TreeMap;

/** The steps that several calls share. Each throws the rejection of the call if its check fails. */
final class Calls {
    private Calls() {}

    static Policy policy(StateReader tables, String name) {
        return tables.get(ApprovalTables.POLICIES, name)
                .orElseThrow(() -> ApprovalFailures.NO_SUCH_POLICY.reject(name));
    }

    static void requireOperatorOf(CallContext context, String member) {
        if (!context.isOperator() || !context.member().equals(member)) {
            throw ApprovalFailures.NOT_OPERATOR.reject(member);
        }
    }

    /** Checks the signature of a statement, and returns what is stored with the statement. */
    static Signed verify(CallContext context, String policy, StatementText statement, VoteSignature signature) {
        if (!signature.verifies(statement, context)) {
            throw ApprovalFailures.INVALID_SIGNATURE.reject();
        }
        return accepted(context, policy).setSignature(signature.toProto()).build();
    }

    static Signed.Builder accepted(CallContext context, String policy) {
        return Signed.newBuilder()
                .setChain(Formats.bytes(context.chain().hash()))
                .setTime(context.time().millis())
                .setRevocations(policy(context, policy).getRevocations());
    }

    /** Emits the event of a change to an attempt, and returns the call's result. */
    static Verdict report(CallContext context, String event, Attempt changed) {
        Verdict verdict = result(context, changed);
        Name name = changed.id().getName();
        emit(
                context,
                event,
                "policy",
                name.getPolicy(),
                name.getAmendment() ? "amendment" : "request",
                name.getName(),
                "attempt",
                String.valueOf(changed.id().getNumber()),
                "status",
                verdict.getStatus().name());
        return verdict;
    }

    /** Leaves out the missing people, whose names every node would store again with each vote. */
    static Verdict result(CallContext context, Attempt attempt) {
        return Verdicts.of(attempt, context.time()).toBuilder().clearMissing().build();
    }

    static void emit(CallContext context, String event, String... namesAndValues) {
        Map<String, String> fields = new TreeMap<>();
        for (int at = 0; at < namesAndValues.length; at += 2) {
            fields.put(namesAndValues[at], namesAndValues[at + 1]);
        }
        context.emit(event, fields);
    }
}
