package io.quorate.modules.approvals;

import static io.quorate.modules.proto.ApprovalsProto.Choice.APPROVE;
import static io.quorate.modules.proto.ApprovalsProto.Choice.REJECT;
import static io.quorate.modules.proto.ApprovalsProto.Choice.WITHDRAW;

import io.quorate.modules.proto.ApprovalsProto.Choice;
import io.quorate.modules.proto.ApprovalsProto.Group;
import io.quorate.modules.proto.ApprovalsProto.Key;
import io.quorate.modules.proto.ApprovalsProto.Opening;
import io.quorate.modules.proto.ApprovalsProto.Person;
import io.quorate.modules.proto.ApprovalsProto.Request;
import io.quorate.modules.proto.ApprovalsProto.Status;
import io.quorate.modules.proto.ApprovalsProto.Version;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * The status table of approvals.md, written plainly. It is told which calls succeeded, keeps every vote in the order of
 * its arrival, and strikes out votes when a key is stolen. A key belongs to the same member in all versions.
 */
final class StatusModel {
    static final class Entry {
        final Opening opening;
        private final Key openedBy;
        private final Version version;
        private final List<Ballot> ballots = new ArrayList<>();
        boolean cancelled;
        private boolean closed;
        private boolean inEffect;

        private Entry(Opening opening, Key openedBy, Version version) {
            this.opening = opening;
            this.openedBy = openedBy;
            this.version = version;
        }
    }

    private record Ballot(Key key, Choice choice, boolean struckOut) {}

    final List<Entry> attempts = new ArrayList<>();
    final Set<Key> revoked = new HashSet<>();
    Version current;

    StatusModel(Version first) {
        current = first;
    }

    void opened(Opening opening, Key key) {
        attempts.forEach(earlier -> earlier.closed |=
                earlier.opening.getId().getName().equals(opening.getId().getName()));
        attempts.add(new Entry(opening, key, current));
    }

    void voted(Entry attempt, Key key, Choice choice) {
        attempt.ballots.add(new Ballot(key, choice, false));
        if (attempt.opening.hasNextVersion() && isMet(attempt, person -> choice(attempt, person) == APPROVE)) {
            attempt.inEffect = true;
            current = attempt.opening.getNextVersion();
            attempts.forEach(any -> any.closed = true);
        }
    }

    void stolen(Key key) {
        revoked.add(key);
        for (Entry attempt : attempts) {
            attempt.closed |= attempt.openedBy.equals(key);
            attempt.ballots.replaceAll(
                    ballot -> ballot.key().equals(key) ? new Ballot(key, ballot.choice(), true) : ballot);
        }
    }

    Status status(Entry attempt, long now) {
        Request request = attempt.opening.getRequest();
        Predicate<Person> approved = person -> choice(attempt, person) == APPROVE;
        Predicate<Person> rejected = person -> choice(attempt, person) == REJECT;
        Predicate<Person> could = approved.or(rejected)
                .or(person -> person.getKeysList().stream().anyMatch(key -> isUsable(attempt, key)));
        if (attempt.cancelled) {
            return Status.CANCELLED;
        } else if (request.hasValidUntil() && now >= request.getValidUntil()) {
            return Status.EXPIRED;
        } else if (attempt.inEffect) {
            return Status.IN_EFFECT;
        } else if (attempt.opening.hasNextVersion() && !attempt.version.equals(current)) {
            return Status.SUPERSEDED;
        } else if (isMet(attempt, approved)) {
            return Status.APPROVED;
        } else if (isMet(attempt, could) && !isMet(attempt, could.and(rejected.negate()))) {
            return Status.REJECTED;
        }
        return takesApprovals(attempt, now) && isMet(attempt, could) ? Status.WAITING : Status.LAPSED;
    }

    boolean acceptsApproval(Entry attempt, Key key, long now) {
        return takesApprovals(attempt, now)
                && isUsable(attempt, key)
                && Stream.of(attempt.version, attempt.opening.getNextVersion())
                        .flatMap(version -> version.getGroupsList().stream())
                        .flatMap(group -> voters(attempt, group))
                        .anyMatch(person -> person.getKeysList().contains(key));
    }

    private static boolean takesApprovals(Entry attempt, long now) {
        return !attempt.cancelled && !attempt.closed && now < attempt.opening.getDeadline();
    }

    private boolean isUsable(Entry attempt, Key key) {
        List<Choice> own = attempt.ballots.stream()
                .filter(ballot -> ballot.key().equals(key))
                .map(Ballot::choice)
                .toList();
        int approvals = Collections.frequency(own, APPROVE);
        return !revoked.contains(key) && approvals < 3 && own.size() - approvals < 4;
    }

    private static Choice choice(Entry attempt, Person person) {
        Choice last = WITHDRAW;
        for (Ballot ballot : attempt.ballots) {
            if (person.getKeysList().contains(ballot.key())) {
                last = ballot.struckOut() ? WITHDRAW : ballot.choice();
            }
        }
        return last;
    }

    private static boolean isMet(Entry attempt, Predicate<Person> counts) {
        if (attempt.opening.hasRequest()) {
            return groups(attempt, attempt.version, counts) >= attempt.version.getMinGroups();
        }
        return Stream.of(attempt.version, attempt.opening.getNextVersion())
                .allMatch(version -> groups(attempt, version, counts) >= version.getAmendmentGroups());
    }

    private static long groups(Entry attempt, Version version, Predicate<Person> counts) {
        return version.getGroupsList().stream()
                .filter(group -> voters(attempt, group).filter(counts).count() >= version.getPerGroup())
                .count();
    }

    private static Stream<Person> voters(Entry attempt, Group group) {
        boolean excludesOpener = attempt.opening.hasRequest() && !attempt.version.getRequesterVotes();
        return group.getPeopleList().stream()
                .filter(person -> !(excludesOpener && person.getName().equals(attempt.opening.getSigner())));
    }
}
