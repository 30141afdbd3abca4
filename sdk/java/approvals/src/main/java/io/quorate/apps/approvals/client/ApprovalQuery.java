package io.quorate.apps.approvals.client;

import io.quorate.crypto.hash.Hash;
import io.quorate.modules.approvals.Subjects;
import io.quorate.modules.proto.ApprovalsProto.Subject;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * What a caller wants to be approved. Take none of it from the receipt: a node can send a genuine receipt of something
 * else. Immutable.
 *
 * @param pin the hash of any version of the policy
 * @param name the name of the request
 * @param subjects the artifacts that the caller is about to use, with the digests that it computed itself: see {@link
 *     Subjects#of}. Each must be a subject of the request, and if the request has subjects, there must be at least one
 * @param now the caller's clock
 * @param maxAge how old the receipt's block may be, which bounds how long a withdrawal can stay hidden. If it is
 *     empty, the block may be {@link #DEFAULT_MAX_AGE} older than {@code now}, or than an earlier {@code auditTime}
 * @param auditTime the time at which the approval must have been valid, in place of {@code now}
 * @param acceptsOlderVersions whether the request may have been approved under a version before the pin
 */
public record ApprovalQuery(
        Hash pin,
        String name,
        List<Subject> subjects,
        Instant now,
        Optional<Duration> maxAge,
        Optional<Instant> auditTime,
        boolean acceptsOlderVersions) {
    /** The longest interval between blocks is a minute. */
    public static final Duration DEFAULT_MAX_AGE = Duration.ofMinutes(5);

    public ApprovalQuery {
        subjects = List.copyOf(subjects);
    }

    /** Asks whether these subjects are approved now, by a receipt that is at most {@link #DEFAULT_MAX_AGE} old. */
    public static ApprovalQuery of(Hash pin, String name, List<Subject> subjects, Instant now) {
        return new ApprovalQuery(pin, name, subjects, now, Optional.empty(), Optional.empty(), false);
    }

    /** The same, by a receipt whose block is at most this old. */
    public ApprovalQuery within(Duration age) {
        return new ApprovalQuery(pin, name, subjects, now, Optional.of(age), auditTime, acceptsOlderVersions);
    }

    /** The same for an audit. The check of validity and the default age count from this time. Withdrawals and thefts always apply. */
    public ApprovalQuery validAt(Instant time) {
        return new ApprovalQuery(pin, name, subjects, now, maxAge, Optional.of(time), acceptsOlderVersions);
    }

    /** The same, also under a version before the pin. */
    public ApprovalQuery acceptingOlderVersions() {
        return new ApprovalQuery(pin, name, subjects, now, maxAge, auditTime, true);
    }
}
