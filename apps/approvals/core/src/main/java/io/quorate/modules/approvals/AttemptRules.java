package io.quorate.modules.approvals;

import com.google.protobuf.ByteString;
import io.quorate.chain.module.CallContext;
import io.quorate.modules.proto.ApprovalsProto.AttemptId;
import io.quorate.modules.proto.ApprovalsProto.AttemptState;
import io.quorate.modules.proto.ApprovalsProto.Cancel;
import io.quorate.modules.proto.ApprovalsProto.Name;
import io.quorate.modules.proto.ApprovalsProto.NameState;
import io.quorate.modules.proto.ApprovalsProto.Open;
import io.quorate.modules.proto.ApprovalsProto.Opening;
import io.quorate.modules.proto.ApprovalsProto.RecentAttempts;
import io.quorate.modules.proto.ApprovalsProto.Settings;
import io.quorate.modules.proto.ApprovalsProto.Signed;
import io.quorate.modules.proto.ApprovalsProto.Status;
import io.quorate.modules.proto.ApprovalsProto.StoredOpening;
import io.quorate.modules.proto.ApprovalsProto.Verdict;
import io.quorate.modules.statements.StatementText;
import io.quorate.modules.statements.VoteSignature;
import io.quorate.modules.statements.VoterKey;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;

/** Opens, cancels and prunes attempts. See approvals.md, Attempts. */
final class AttemptRules {
    /** The opener chooses how large an amendment is, so a key keeps only a few. */
    private static final int MAX_AMENDMENTS = 4;

    private AttemptRules() {}

    static Verdict open(CallContext context, Open call) {
        Opening opening = call.getOpening();
        Name name = opening.getId().getName();
        ByteString current = Calls.policy(context, name.getPolicy()).getCurrent();
        if (!current.equals(opening.getVersion())) {
            throw ApprovalFailures.NOT_CURRENT.reject(Formats.hex(current));
        }
        PolicyVersion version = Attempt.readVersion(context, current);
        Signed signed = verifyOpener(
                context,
                version,
                opening,
                PolicyStatements.opening(context.chain(), opening),
                VoteSignature.of(call.getSignature()));

        NameState state = context.getOrDefault(ApprovalTables.NAMES, ApprovalTables.keyOf(name));
        if (!state.getArtifact().isEmpty() && !state.getArtifact().equals(Openings.artifact(opening))) {
            throw ApprovalFailures.OTHER_ARTIFACT.reject(name.getName());
        }
        Optional<Attempt> existing =
                new PolicyState(context, name.getPolicy()).alreadyAskedFor(opening, context.time());
        if (existing.isPresent()) {
            return Calls.result(context, existing.get());
        }
        Optional<Attempt> last = Attempt.find(context, name, state.getLastAttempt());
        last.ifPresent(earlier -> UnsignedChecks.requireNotWaiting(earlier, context.time()));
        int number = state.getLastAttempt() + 1;
        if (opening.getId().getNumber() != number) {
            throw ApprovalFailures.WRONG_ATTEMPT.reject(number);
        }
        UnsignedChecks.requireDeadline(opening, context.time());
        if (opening.hasNextVersion()) {
            VersionRules.requireInstallable(
                    context,
                    PolicyVersion.charged(context, opening.getNextVersion()),
                    version.message().getNumber() + 1);
        }
        last.ifPresent(
                earlier -> save(context, earlier, earlier.state().toBuilder().setHasSuccessor(true)));
        makeRoom(context, opening, PolicyKeys.signerOf(signed));
        context.put(
                ApprovalTables.NAMES,
                ApprovalTables.keyOf(name),
                state.toBuilder().setLastAttempt(number).build());
        return Calls.report(context, "opened", store(context, opening, signed));
    }

    private static boolean has(CallContext context, Optional<Attempt> attempt, Status status) {
        return attempt.isPresent() && Verdicts.status(attempt.get(), context.time()) == status;
    }

    /**
     * A key keeps a limited number of attempts that were never approved, whether they wait or not. Its thief could
     * otherwise fill a member's quota and every inbox by opening and cancelling.
     */
    private static void makeRoom(CallContext context, Opening opening, VoterKey signer) {
        Name name = opening.getId().getName();
        String key = ApprovalTables.recentKeyOf(name, signer);
        int limit = Math.min(
                context.settings(Settings.class).getMaxWaiting(),
                name.getAmendment() ? MAX_AMENDMENTS : Integer.MAX_VALUE);
        List<AttemptId> recent =
                new ArrayList<>(context.getOrDefault(ApprovalTables.RECENT, key).getAttemptsList());
        if (recent.size() >= limit) {
            recent.removeIf(id -> context.getOrDefault(ApprovalTables.ATTEMPTS, ApprovalTables.keyOf(id))
                    .getWasApproved());
        }
        for (Iterator<AttemptId> ids = recent.iterator(); ids.hasNext() && recent.size() >= limit; ) {
            Optional<Attempt> oldest = Attempt.find(context, ids.next());
            if (!has(context, oldest, Status.WAITING)) {
                oldest.ifPresent(attempt -> delete(context, attempt));
                ids.remove();
            }
        }
        if (recent.size() >= limit) {
            throw ApprovalFailures.TOO_MANY_WAITING.reject(opening.getSigner(), limit);
        }
        context.put(
                ApprovalTables.RECENT,
                key,
                RecentAttempts.newBuilder()
                        .addAllAttempts(recent)
                        .addAttempts(opening.getId())
                        .build());
    }

    private static Attempt store(CallContext context, Opening opening, Signed signed) {
        StoredOpening.Builder stored =
                StoredOpening.newBuilder().setOpening(opening).setSigned(signed).setPayer(context.member());
        Attempt attempt = new Attempt(context, stored.build());
        stored.setBytes(Prepayments.payForAttempt(context, attempt));
        context.put(ApprovalTables.OPENINGS, ApprovalTables.keyOf(opening.getId()), stored.build());
        context.put(ApprovalTables.DEADLINES, ApprovalTables.deadlineKeyOf(opening), opening.getId());
        return attempt;
    }

    static Verdict cancel(CallContext context, Cancel call) {
        Attempt attempt = Attempt.require(context, call.getAttempt());
        Status status = Verdicts.status(attempt, context.time());
        // An attempt whose validity has ended is refused too, or its opener could change what an audit finds.
        if (status != Status.WAITING && status != Status.REJECTED && status != Status.LAPSED) {
            throw ApprovalFailures.ATTEMPT_CLOSED.reject(status.name());
        }
        AttemptState.Builder state = attempt.state().toBuilder();
        if (call.hasSignature()) {
            StatementText statement = PolicyStatements.cancellation(context.chain(), attempt.opening());
            state.setCancellation(verifyOpener(
                    context, attempt.version(), attempt.opening(), statement, VoteSignature.of(call.getSignature())));
        } else {
            Calls.requireOperatorOf(context, attempt.opener().member());
            state.setCancellation(Calls.accepted(context, attempt.id().getName().getPolicy()));
        }
        save(context, attempt, state);
        return Calls.report(context, "cancelled", Attempt.require(context, attempt.id()));
    }

    private static Signed verifyOpener(
            CallContext context,
            PolicyVersion version,
            Opening opening,
            StatementText statement,
            VoteSignature signature) {
        VoterKey key = signature.key();
        String policy = version.message().getPolicy();
        KeyHolder opener = version.opener(opening, key)
                .orElseThrow(() -> ApprovalFailures.NOT_OPENER.reject(key.fingerprint(), opening.getSigner()));
        if (RevocationRules.stateOf(context, policy, opener.member(), key).getRevocation() != 0) {
            throw ApprovalFailures.SIGNER_REVOKED.reject(key.fingerprint());
        }
        return Calls.verify(context, policy, statement, signature);
    }

    static AttemptId prune(CallContext context, AttemptId id) {
        Attempt attempt = Attempt.require(context, id);
        if (attempt.state().getWasApproved()) {
            throw ApprovalFailures.KEPT_FOR_AUDITS.reject();
        }
        long retention = context.settings(Settings.class).getRetentionSeconds();
        if (Duration.ofMillis(context.time().millis() - attempt.opening().getDeadline())
                        .compareTo(Duration.ofSeconds(retention))
                < 0) {
            throw ApprovalFailures.RETAINED.reject(retention);
        }
        delete(context, attempt);
        return id;
    }

    private static void delete(CallContext context, Attempt attempt) {
        AttemptId id = attempt.id();
        for (int index = 0; index < attempt.state().getVotes(); index++) {
            context.delete(ApprovalTables.VOTES, ApprovalTables.keyOf(id, index));
        }
        context.delete(ApprovalTables.ATTEMPTS, ApprovalTables.keyOf(id));
        context.delete(ApprovalTables.OPENINGS, ApprovalTables.keyOf(id));
        context.delete(ApprovalTables.DEADLINES, ApprovalTables.deadlineKeyOf(attempt.opening()));
        Prepayments.refund(context, attempt.stored());
    }

    static void save(CallContext context, Attempt attempt, AttemptState.Builder state) {
        context.put(ApprovalTables.ATTEMPTS, ApprovalTables.keyOf(attempt.id()), state.build());
    }
}
