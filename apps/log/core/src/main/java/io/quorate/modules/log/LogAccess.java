package io.quorate.modules.log;

import com.google.protobuf.Message;
import io.quorate.chain.module.CallContext;
import io.quorate.chain.module.Identifiers;
import io.quorate.chain.module.Names;
import io.quorate.modules.proto.LogProto.AttestationSettings;
import io.quorate.modules.proto.LogProto.SharedLog;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/** Decides who may change a log (log.md, Logs). */
public final class LogAccess {
    /** The work of comparing a name with one of the settings. */
    private static final int WORK_PER_NAME = 16;

    /** One call must be able to read and write a row for each. */
    static final int MAX_ATTESTERS = 1_000;

    private LogAccess() {}

    /** The shared log of this name, if the settings list it among these. */
    public static Optional<SharedLog> find(List<SharedLog> logs, String log) {
        return logs.stream().filter(shared -> shared.getName().equals(log)).findFirst();
    }

    /**
     * Checks the settings. A listed member need not exist yet, because the proposal that admits it may come later.
     *
     * @throws IllegalArgumentException if they are invalid
     */
    public static void check(Message ofAnyVersion) {
        LogSettings settings = LogSettings.of(ofAnyVersion);
        checkShared(settings);
        Set<String> candidates = new TreeSet<>();
        settings.shared().stream()
                .filter(shared -> shared.getRetentionMillis() > 0)
                .forEach(shared -> candidates.add(shared.getName()));
        for (String log : settings.expiring()) {
            require(
                    candidates.remove(LogNames.require(log)),
                    log + " can expire only if it is a shared log with a retention time, and is named once");
        }
    }

    private static void checkShared(LogSettings settings) {
        require(
                settings.maxBytes() >= 0 && settings.maxLogs() >= 0 && settings.maxProducers() >= 0,
                "a quota must not be negative");
        Set<String> names = new TreeSet<>();
        for (SharedLog shared : settings.shared()) {
            require(LogNames.isShared(shared.getName()), "the name of a shared log begins with @");
            String name = LogNames.require(shared.getName());
            require(names.add(name), name + " is listed twice");
            require(shared.getRetentionMillis() >= 0, "the retention time of " + name + " must not be negative");
            require(shared.getMembersCount() > 0, name + " needs at least one member");
            Set<String> members = new TreeSet<>();
            for (String member : shared.getMembersList()) {
                Identifiers.require("the name of a member", member);
                require(members.add(member), name + " lists the member " + member + " twice");
            }
            if (shared.hasAttestation()) {
                checkAttestation(name, shared.getAttestation(), members);
            }
        }
    }

    private static void checkAttestation(String log, AttestationSettings attestation, Set<String> members) {
        require(members.size() <= MAX_ATTESTERS, "an attested log has at most " + MAX_ATTESTERS + " members");
        require(attestation.getWindow() >= 0, "the window of " + log + " must not be negative");
        attestation.getSkipIndexesList().forEach(LogCalls::checkIndex);
        for (String member : attestation.getSkipMembersList()) {
            Identifiers.require("the name of a member", member);
            require(!members.contains(member), log + " cannot both list " + member + " and skip its entries");
        }
    }

    private static void require(boolean holds, String otherwise) {
        if (!holds) {
            throw new IllegalArgumentException(otherwise);
        }
    }

    /** Requires that the sender's member lets this key write the log. */
    static void requireKey(CallContext context, String log) {
        if (!context.mayWrite(LogNames.isShared(log) ? Names.of(context.member(), log) : log)) {
            throw LogFailures.FOREIGN_LOG.reject();
        }
    }

    /** Requires that the settings list the sender's member for a shared log. */
    static SharedLog requireMember(CallContext context, String log) {
        List<SharedLog> all = LogSettings.of(context).shared();
        context.chargeWork((long) WORK_PER_NAME * all.size());
        SharedLog shared = find(all, log).orElseThrow(LogFailures.NOT_SHARED::reject);
        context.chargeWork((long) WORK_PER_NAME * shared.getMembersCount());
        if (!shared.getMembersList().contains(context.member())) {
            throw LogFailures.NOT_LISTED.reject();
        }
        return shared;
    }

    /** Like {@link #requireMember}, but returns nothing for an own log. */
    static Optional<SharedLog> requireMemberIfShared(CallContext context, String log) {
        return LogNames.isShared(log) ? Optional.of(requireMember(context, log)) : Optional.empty();
    }
}
