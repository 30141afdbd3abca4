package io.quorate.modules.approvals;

import io.quorate.chain.module.StateReader;
import io.quorate.modules.proto.ApprovalsProto.Choice;
import io.quorate.modules.proto.ApprovalsProto.Lapse;
import io.quorate.modules.proto.ApprovalsProto.Name;
import io.quorate.modules.proto.ApprovalsProto.NameState;
import io.quorate.modules.proto.ApprovalsProto.Request;
import io.quorate.modules.proto.ApprovalsProto.Status;
import io.quorate.modules.proto.ApprovalsProto.Verdict;
import io.quorate.modules.statements.VoterKey;
import io.quorate.protocol.types.BlockTime;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/** The one function that gives the status of an attempt. See approvals.md, Status. Stateless. */
public final class Verdicts {
    private Verdicts() {}

    /** The verdict on an attempt at a time. */
    public static Verdict of(Attempt attempt, BlockTime time) {
        return of(attempt, time, time);
    }

    /** For audits: only the end of the validity is compared with {@code validAt}. */
    static Verdict of(Attempt attempt, BlockTime time, BlockTime validAt) {
        Status status = status(attempt, time, validAt);
        Verdict.Builder verdict = Verdict.newBuilder().setAttempt(attempt.id()).setStatus(status);
        if (status == Status.LAPSED) {
            verdict.setLapse(endOfApprovals(attempt, time).orElse(Lapse.TOO_FEW_KEYS));
        } else if ((status == Status.WAITING || status == Status.REJECTED)
                && endOfApprovals(attempt, time).isEmpty()) {
            verdict.addAllMissing(missing(attempt).stream()
                    .map(KeyHolder::name)
                    .distinct()
                    .sorted()
                    .toList());
        }
        return verdict.build();
    }

    /**
     * The attempt that answers for a name. That is the last one, except that an approval stands until its renewal is
     * approved. Empty if the name was never used, or was never approved and its last attempt is pruned.
     */
    public static Optional<Attempt> standing(StateReader tables, Name name, BlockTime time) {
        NameState state = tables.getOrDefault(ApprovalTables.NAMES, ApprovalTables.keyOf(name));
        Optional<Attempt> approved = Attempt.find(tables, name, state.getLastApproved());
        if (approved.isPresent() && status(approved.get(), time) == Status.APPROVED) {
            return approved;
        }
        return Attempt.find(tables, name, state.getLastAttempt()).or(() -> approved);
    }

    /** The status alone, which takes less work than the verdict. */
    public static Status status(Attempt attempt, BlockTime time) {
        return status(attempt, time, time);
    }

    private static Status status(Attempt attempt, BlockTime time, BlockTime validAt) {
        if (attempt.state().hasCancellation()) {
            return Status.CANCELLED;
        }
        Request request = attempt.opening().getRequest();
        if (request.hasValidUntil() && validAt.millis() >= request.getValidUntil()) {
            return Status.EXPIRED;
        }
        if (attempt.isAmendment() && !attempt.isUnderCurrentVersion()) {
            return attempt.state().getWasApproved() ? Status.IN_EFFECT : Status.SUPERSEDED;
        }
        Predicate<KeyHolder> approves = person -> attempt.hasChosen(person, Choice.APPROVE);
        if (meetsThreshold(attempt, approves)) {
            return attempt.isAmendment() ? Status.IN_EFFECT : Status.APPROVED;
        }
        Predicate<KeyHolder> rejects = person -> attempt.hasChosen(person, Choice.REJECT);
        Predicate<KeyHolder> willing = approves.or(person -> !rejects.test(person) && canApprove(attempt, person));
        if (!meetsThreshold(attempt, willing)) {
            return meetsThreshold(attempt, willing.or(rejects)) ? Status.REJECTED : Status.LAPSED;
        }
        return endOfApprovals(attempt, time).isPresent() ? Status.LAPSED : Status.WAITING;
    }

    /** Why an attempt takes no more approvals, apart from its cancellation. None of the reasons ever ends. */
    public static Optional<Lapse> endOfApprovals(Attempt attempt, BlockTime time) {
        if (attempt.wasOpenedByStolenKey()) {
            return Optional.of(Lapse.OPENER_KEY_STOLEN);
        }
        if (!attempt.isUnderCurrentVersion()) {
            return Optional.of(Lapse.POLICY_AMENDED);
        }
        if (time.millis() >= attempt.opening().getDeadline()) {
            return Optional.of(Lapse.DEADLINE_PASSED);
        }
        return attempt.state().getHasSuccessor() ? Optional.of(Lapse.LATER_ATTEMPT) : Optional.empty();
    }

    static boolean meetsThreshold(Attempt attempt, Predicate<KeyHolder> counts) {
        return attempt.versions().stream().allMatch(version -> meetsThreshold(attempt, version, counts));
    }

    private static boolean meetsThreshold(Attempt attempt, PolicyVersion version, Predicate<KeyHolder> counts) {
        return groupsWithEnough(attempt, version, counts) >= neededGroups(attempt, version);
    }

    /** The number of groups that an attempt needs under one of its versions. */
    public static int neededGroups(Attempt attempt, PolicyVersion version) {
        return attempt.isAmendment()
                ? version.message().getAmendmentGroups()
                : version.message().getMinGroups();
    }

    /** The number of groups of one of an attempt's versions in which enough approvals stand. */
    public static long approvingGroups(Attempt attempt, PolicyVersion version) {
        return groupsWithEnough(attempt, version, person -> attempt.hasChosen(person, Choice.APPROVE));
    }

    private static long groupsWithEnough(Attempt attempt, PolicyVersion version, Predicate<KeyHolder> counts) {
        return version.groups().stream()
                .filter(group -> hasEnough(version, group, counts.and(attempt::hasVote)))
                .count();
    }

    /**
     * The people whom an attempt waits for: those whose approval can still help, and who have not rejected it. Inboxes,
     * logs and metrics show an attempt to exactly these people.
     */
    public static List<KeyHolder> awaited(Attempt attempt, Verdict verdict) {
        if (verdict.getStatus() != Status.WAITING) {
            return List.of();
        }
        return missing(attempt).stream()
                .filter(person -> !attempt.hasChosen(person, Choice.REJECT))
                .toList();
    }

    private static boolean hasEnough(PolicyVersion version, List<KeyHolder> group, Predicate<KeyHolder> counts) {

        return group.stream().filter(counts).count() >= version.message().getPerGroup();
    }

    static boolean canApprove(Attempt attempt, KeyHolder person) {
        for (VoterKey key : person.keys()) {
            if (attempt.hasApprovalLeft(key) && !attempt.isRevoked(key)) {
                return attempt.hasVote(person);
            }
        }
        return false;
    }

    /** The people who can approve and have not, in the groups that lack approvals under a version that lacks groups. */
    private static List<KeyHolder> missing(Attempt attempt) {
        Predicate<KeyHolder> approves = person -> attempt.hasChosen(person, Choice.APPROVE);
        List<KeyHolder> people = new ArrayList<>();
        for (PolicyVersion version : attempt.versions()) {
            if (!meetsThreshold(attempt, version, approves)) {
                version.groups().stream()
                        .filter(group -> !hasEnough(version, group, approves))
                        .flatMap(List::stream)
                        .filter(person -> !approves.test(person) && canApprove(attempt, person))
                        .forEach(people::add);
            }
        }
        return people;
    }
}
