package io.quorate.apps.approvals.simulation;

import io.quorate.chain.module.Operation;
import io.quorate.chain.module.Result;
import io.quorate.chain.module.StateReader;
import io.quorate.chain.store.TableReader;
import io.quorate.modules.approvals.ApprovalsModule;
import io.quorate.modules.approvals.Attempt;
import io.quorate.modules.approvals.Verdicts;
import io.quorate.modules.proto.ApprovalsProto;
import io.quorate.modules.proto.ApprovalsProto.AttemptId;
import io.quorate.modules.proto.ApprovalsProto.Call;
import io.quorate.modules.proto.ApprovalsProto.Name;
import io.quorate.modules.proto.ApprovalsProto.Status;
import io.quorate.modules.proto.ApprovalsProto.Verdict;
import io.quorate.protocol.port.BlockStore.Commit;
import io.quorate.protocol.port.ReadableState;
import io.quorate.protocol.types.BlockTime;
import io.quorate.protocol.types.TransactionResult;
import io.quorate.simulator.cluster.RunObserver;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Records which situations of the module "approvals" the final chain of one run has reached. */
final class ApprovalEvents implements RunObserver {
    enum Event {
        APPROVAL,
        REJECTION,
        CANCELLATION,
        WITHDRAWAL_OF_AN_APPROVAL,
        OTHER_ARTIFACT_WHILE_WAITING,
        OTHER_ARTIFACT_WHILE_APPROVED,
        OTHER_ARTIFACT_AFTER_A_LOST_APPROVAL,
        APPROVAL_OF_A_RENEWAL,
        AMENDMENT_IN_EFFECT,
        THEFT_VOIDS_AN_APPROVAL,
        LAPSE_BY_THEFT,
        LAPSE_BY_AMENDMENT,
        LAPSE_BY_DEADLINE,
        PRUNING
    }

    final Set<Event> reached = EnumSet.noneOf(Event.class);

    /** The last status of each attempt, from results and from the state after each block. */
    private final Map<AttemptId, Status> statuses = new LinkedHashMap<>();

    private final Set<Name> everApproved = new LinkedHashSet<>();
    private final Set<AttemptId> renewals = new LinkedHashSet<>();

    @Override
    public void committed(Commit commit, ReadableState state) {
        for (int at = 0; at < commit.results().size(); at++) {
            // A validator that listens for another node with its key sends a transaction without operations.
            List<byte[]> operations = commit.block().transactions().get(at).operations();
            if (!operations.isEmpty() && Operation.isFor(ApprovalsModule.NAME, operations.get(0))) {
                executed(ArtifactCheck.call(operations.get(0)), commit.results().get(at));
            }
        }
        observe(new TableReader(state), commit.block().header().time());
    }

    private void executed(Call call, TransactionResult result) {
        if (result instanceof TransactionResult.Ok ok) {
            succeeded(
                    call,
                    Result.decode(
                                    ApprovalsProto.Result.getDefaultInstance(),
                                    ok.results().get(0))
                            .getVerdict());
        } else if (((TransactionResult.Failed) result).code().equals("OTHER_ARTIFACT")) {
            Name name = call.getOpen().getOpening().getId().getName();
            boolean approved = statuses.entrySet().stream()
                    .anyMatch(entry -> entry.getKey().getName().equals(name) && entry.getValue() == Status.APPROVED);
            note(Event.OTHER_ARTIFACT_WHILE_WAITING, !name.getAmendment() && !everApproved.contains(name));
            note(Event.OTHER_ARTIFACT_WHILE_APPROVED, approved);
            note(Event.OTHER_ARTIFACT_AFTER_A_LOST_APPROVAL, !approved && everApproved.contains(name));
        }
    }

    private void succeeded(Call call, Verdict verdict) {
        note(Event.PRUNING, call.hasPrune());
        if (!verdict.hasAttempt()) {
            return;
        }
        AttemptId id = verdict.getAttempt();
        Status status = verdict.getStatus();
        boolean wasApproved = statuses.put(id, status) == Status.APPROVED;
        if (call.getOpen().getOpening().getRequest().getRenewal() && status == Status.WAITING) {
            renewals.add(id);
        }
        if (status == Status.APPROVED) {
            everApproved.add(id.getName());
        }
        note(Event.APPROVAL, status == Status.APPROVED);
        note(Event.APPROVAL_OF_A_RENEWAL, status == Status.APPROVED && renewals.contains(id));
        note(Event.REJECTION, status == Status.REJECTED);
        note(Event.CANCELLATION, status == Status.CANCELLED);
        note(Event.AMENDMENT_IN_EFFECT, status == Status.IN_EFFECT);
        note(
                Event.WITHDRAWAL_OF_AN_APPROVAL,
                wasApproved
                        && status != Status.APPROVED
                        && call.getOppose().getVote().getChoice() == ApprovalsProto.Choice.WITHDRAW);
    }

    /** Lapses and the effects of thefts are in no result. */
    private void observe(StateReader tables, BlockTime time) {
        for (Map.Entry<AttemptId, Status> entry : statuses.entrySet()) {
            Status before = entry.getValue();
            if (before == Status.WAITING || before == Status.APPROVED) {
                Attempt.find(tables, entry.getKey())
                        .map(attempt -> Verdicts.of(attempt, time))
                        .ifPresent(verdict -> {
                            entry.setValue(verdict.getStatus());
                            note(
                                    Event.THEFT_VOIDS_AN_APPROVAL,
                                    before == Status.APPROVED && verdict.getStatus() != before);
                            note(Event.LAPSE_BY_THEFT, verdict.getLapse() == ApprovalsProto.Lapse.OPENER_KEY_STOLEN);
                            note(Event.LAPSE_BY_AMENDMENT, verdict.getLapse() == ApprovalsProto.Lapse.POLICY_AMENDED);
                            note(Event.LAPSE_BY_DEADLINE, verdict.getLapse() == ApprovalsProto.Lapse.DEADLINE_PASSED);
                        });
            }
        }
    }

    private void note(Event event, boolean happened) {
        if (happened) {
            reached.add(event);
        }
    }
}
