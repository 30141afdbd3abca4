package io.quorate.apps.approvals.simulation;

import io.quorate.chain.module.Encoding;
import io.quorate.chain.module.Operation;
import io.quorate.chain.module.Result;
import io.quorate.modules.approvals.ApprovalsModule;
import io.quorate.modules.proto.ApprovalsProto;
import io.quorate.modules.proto.ApprovalsProto.AttemptId;
import io.quorate.modules.proto.ApprovalsProto.Call;
import io.quorate.modules.proto.ApprovalsProto.Name;
import io.quorate.modules.proto.ApprovalsProto.Opening;
import io.quorate.modules.proto.ApprovalsProto.Status;
import io.quorate.modules.proto.ApprovalsProto.Subject;
import io.quorate.modules.proto.ApprovalsProto.Verdict;
import io.quorate.protocol.types.Block;
import io.quorate.protocol.types.TransactionResult;
import io.quorate.simulator.check.CheckedProperty;
import io.quorate.simulator.check.Violation;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Checks that a request's name stands for one artifact: see approvals.md, Attempts. It reads only transactions and
 * results, so it relies neither on the module's record of a name nor on its hash of an artifact.
 */
public final class ArtifactCheck {
    /** Includes the attempts that the chain has pruned. */
    private final Map<AttemptId, Opening> attempts = new LinkedHashMap<>();

    private final Map<Name, Opening> firstApproved = new LinkedHashMap<>();

    /** What this check finds violated. */
    public enum Property implements CheckedProperty {
        /** Once a request is approved, no other artifact is requested or approved under its name. */
        ONE_ARTIFACT;

        @Override
        public String text() {
            return "the name of a request stands for two artifacts";
        }
    }

    /** Takes the next block of the chain with its results. */
    void add(Block block, List<TransactionResult> results) {
        for (int at = 0; at < results.size(); at++) {
            if (results.get(at) instanceof TransactionResult.Ok ok) {
                List<byte[]> operations = block.transactions().get(at).operations();
                for (int part = 0; part < operations.size(); part++) {
                    if (Operation.isFor(ApprovalsModule.NAME, operations.get(part))) {
                        ApprovalsProto.Result result = Result.decode(
                                ApprovalsProto.Result.getDefaultInstance(),
                                ok.results().get(part));
                        succeeded(call(operations.get(part)), result.getVerdict());
                    }
                }
            }
        }
    }

    /** The call in an encoded operation of the module. */
    static Call call(byte[] operation) {
        return Encoding.decodeStrictly(
                Call.getDefaultInstance(), Operation.envelope(operation).getCall());
    }

    /** Takes a successful call. The verdict has no fields if the call returns none. */
    void succeeded(Call call, Verdict verdict) {
        if (verdict.getAttempt().getName().getAmendment()) {
            return;
        }
        if (call.hasOpen()) {
            Opening opening = call.getOpen().getOpening();
            requireApprovedArtifact(opening, "was requested");
            // Asking again for what is waiting or approved opens nothing, and returns the earlier attempt.
            if (verdict.getAttempt().equals(opening.getId())) {
                attempts.putIfAbsent(opening.getId(), opening);
            }
        }
        if (verdict.getStatus() == Status.APPROVED) {
            Opening opening = attempts.get(verdict.getAttempt());
            if (opening == null) {
                throw new Violation(
                        Property.ONE_ARTIFACT, describe(verdict.getAttempt()) + " was approved, but never opened");
            }
            firstApproved.putIfAbsent(opening.getId().getName(), opening);
            requireApprovedArtifact(opening, "was approved");
        }
    }

    private void requireApprovedArtifact(Opening opening, String what) {
        Opening first = firstApproved.getOrDefault(opening.getId().getName(), opening);
        List<Subject> subjects = first.getRequest().getSubjectsList();
        boolean same = subjects.equals(opening.getRequest().getSubjectsList())
                && (!subjects.isEmpty() || first.getDescription().equals(opening.getDescription()));
        if (!same) {
            throw new Violation(
                    Property.ONE_ARTIFACT,
                    describe(opening.getId()) + " " + what + " with another artifact than the approved attempt "
                            + first.getId().getNumber());
        }
    }

    private static String describe(AttemptId id) {
        return "attempt " + id.getNumber() + " of " + id.getName().getName() + " under "
                + id.getName().getPolicy();
    }
}
