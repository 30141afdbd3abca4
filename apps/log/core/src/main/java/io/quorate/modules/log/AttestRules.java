package io.quorate.modules.log;

import com.google.protobuf.ByteString;
import io.quorate.chain.module.CallContext;
import io.quorate.chain.module.StateReader;
import io.quorate.chain.module.Store;
import io.quorate.modules.proto.LogProto.AgreedState;
import io.quorate.modules.proto.LogProto.Agreement;
import io.quorate.modules.proto.LogProto.Attest;
import io.quorate.modules.proto.LogProto.AttestOutcome;
import io.quorate.modules.proto.LogProto.Attester;
import io.quorate.modules.proto.LogProto.Log;
import io.quorate.modules.proto.LogProto.Result;
import io.quorate.modules.proto.LogProto.SharedLog;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** log.md, Attest. */
public final class AttestRules {
    private AttestRules() {}

    /** Whether so many of a log's members are a quorum. Each member has one vote. */
    public static boolean isQuorum(long votes, int members) {
        return 3 * votes >= 2L * members;
    }

    /** Whether an index waits for attestations. */
    public static boolean isAnyDue(Agreement agreement) {
        return agreement.getDue() > agreement.getAgreed().getIndex();
    }

    /** Whether a member has attested the index that is due, and no skip has voided that. */
    public static boolean isPending(Attester attester, Agreement agreement) {
        return isAnyDue(agreement)
                && attester.getIndex() == agreement.getDue()
                && attester.getSkips() == agreement.getSkips();
    }

    /** Whether an append has paid for a member's attestation of an index, and the member has not used that yet. */
    public static boolean isPrepaid(Attester attester, Agreement agreement, long index) {
        boolean due = isAnyDue(agreement) && index == agreement.getDue();
        return due
                ? !isPending(attester, agreement)
                : index > attester.getIndex() && index >= agreement.getPrepaidFrom();
    }

    static Result execute(CallContext context, Attest attest, boolean prepaid) {
        String log = attest.getLog();
        if (!context.isOperator()) {
            throw LogFailures.NOT_AN_ATTESTER.reject();
        }
        SharedLog shared = LogAccess.requireMember(context, log);
        if (!shared.hasAttestation()) {
            throw LogFailures.NOT_ATTESTED.reject();
        }
        Log head = LogTables.head(context, log);
        Agreement agreement = head.getAgreement();
        Attester before = LogTables.attester(context, log, context.member());
        Optional<AgreedState> agreed = agreedAt(context, log, agreement, attest.getIndex());
        if (attest.getIndex() < before.getIndex() || (agreed.isEmpty() && attest.getIndex() != agreement.getDue())) {
            throw LogFailures.INDEX_NOT_DUE.reject();
        }
        // The call may have been on its way when a skip was recorded. A quorum of such calls would undo the skip.
        if (agreed.isEmpty() && attest.getSkips() != agreement.getSkips()) {
            throw LogFailures.SKIPS_CHANGED.reject(agreement.getSkips());
        }
        if (prepaid && !isPrepaid(before, agreement, attest.getIndex())) {
            throw LogFailures.NOT_PREPAID.reject();
        }
        Attester stated = before.toBuilder()
                .setIndex(attest.getIndex())
                .setDigest(attest.getDigest())
                .setSkips(attest.getSkips())
                .build();
        String key = LogTables.memberKey(log, context.member());
        context.put(LogTables.ATTESTERS, key, agreed.isPresent() ? compared(stated, agreed.get()) : stated);
        return result(attest, agreed.or(() -> count(context, shared, head)));
    }

    /** The latest agreed state outlasts its row. */
    private static Optional<AgreedState> agreedAt(StateReader state, String log, Agreement agreement, long index) {
        return index == agreement.getAgreed().getIndex()
                ? Optional.of(agreement.getAgreed())
                : state.get(LogTables.AGREED, LogTables.entryKey(log, index));
    }

    private static Result result(Attest attest, Optional<AgreedState> agreed) {
        AttestOutcome outcome = AttestOutcome.PENDING;
        if (agreed.isPresent()) {
            outcome =
                    agreed.get().getDigest().equals(attest.getDigest()) ? AttestOutcome.AGREED : AttestOutcome.DIVERGED;
        }
        return Result.newBuilder().setAttested(outcome).build();
    }

    /**
     * Counts the attestations of the index that is due. If a digest has a quorum, it records and returns that state.
     */
    static Optional<AgreedState> count(Store store, SharedLog shared, Log head) {
        Map<String, Attester> pending = new TreeMap<>();
        Map<ByteString, Integer> votes = new TreeMap<>(ByteString.unsignedLexicographicalComparator());
        for (String member : shared.getMembersList()) {
            Attester attester = LogTables.attester(store, shared.getName(), member);
            if (isPending(attester, head.getAgreement())) {
                pending.put(member, attester);
                votes.merge(attester.getDigest(), 1, Integer::sum);
            }
        }
        Optional<AgreedState> agreed = votes.entrySet().stream()
                .filter(digest -> isQuorum(digest.getValue(), shared.getMembersCount()))
                .findFirst()
                .map(digest -> AgreedState.newBuilder()
                        .setIndex(head.getAgreement().getDue())
                        .setDigest(digest.getKey())
                        .build());
        agreed.ifPresent(state -> record(store, shared.getName(), head, state, pending));
        return agreed;
    }

    private static void record(Store store, String log, Log head, AgreedState agreed, Map<String, Attester> voters) {
        Agreement.Builder next =
                head.getAgreement().toBuilder().setAgreed(agreed).setDue(head.getNewest());
        store.put(LogTables.LOGS, log, head.toBuilder().setAgreement(next).build());
        store.put(LogTables.AGREED, LogTables.entryKey(log, agreed.getIndex()), agreed);
        voters.forEach((member, attester) -> {
            Attester judged = compared(attester, agreed);
            if (!judged.equals(attester)) {
                store.put(LogTables.ATTESTERS, LogTables.memberKey(log, member), judged);
            }
        });
    }

    private static Attester compared(Attester attester, AgreedState agreed) {
        return attester.toBuilder()
                .setDivergedAt(attester.getDigest().equals(agreed.getDigest()) ? 0 : agreed.getIndex())
                .build();
    }
}
