package io.quorate.modules.log;

import io.quorate.chain.module.CallContext;
import io.quorate.modules.proto.LogProto.Agreement;
import io.quorate.modules.proto.LogProto.Attester;
import io.quorate.modules.proto.LogProto.EntryGroup;
import io.quorate.modules.proto.LogProto.Log;
import io.quorate.modules.proto.LogProto.SharedLog;
import java.util.stream.Stream;

/** What an append to an attested log must do besides (log.md, Window and costs). */
public final class WindowRules {
    /** Covers an attestation with its row, and its part of what the one that completes a quorum writes. */
    private static final int ATTESTATION_BYTES = 1_024;

    private WindowRules() {}

    /** The number of a member's entries beyond the agreed state, without those from before the log was attested. */
    public static long unagreedEntries(Attester attester, Agreement agreement) {
        return Stream.of(attester.getEarlier(), attester.getLatest())
                .filter(group -> group.getLastIndex() > agreement.getAgreed().getIndex())
                .mapToLong(EntryGroup::getCount)
                .sum();
    }

    /** Counts the next entry of a shared log, and returns the log's row with its new agreement. */
    static Log admit(CallContext context, SharedLog shared, Log head, long index) {
        Agreement.Builder agreement = head.getAgreement().toBuilder();
        if (!shared.hasAttestation()) {
            // If the same settings return, they must count as changed, so that this entry becomes due.
            return head.hasAgreement()
                    ? head.toBuilder()
                            .setAgreement(agreement.clearSettingsHash())
                            .build()
                    : head;
        }

        countInWindow(context, shared, head.getAgreement(), index);
        // All entries beyond the index that is due are attested together, so the first of them pays.
        if (index == agreement.getDue() + 1) {
            context.prepay(shared.getMembersCount(), ATTESTATION_BYTES);
        }
        if (!AttestRules.isAnyDue(head.getAgreement())) {
            agreement.setDue(index);
        }
        if (index == 1) {
            agreement.setSettingsHash(AttestationUpkeep.hash(context, shared));
        }
        return head.toBuilder().setAgreement(agreement).build();
    }

    static boolean isFull(CallContext context, SharedLog shared, Agreement agreement) {
        return isFull(shared, LogTables.attester(context, shared.getName(), context.member()), agreement);
    }

    private static boolean isFull(SharedLog shared, Attester attester, Agreement agreement) {
        long window = shared.getAttestation().getWindow();
        return window > 0 && unagreedEntries(attester, agreement) >= window;
    }

    private static void countInWindow(CallContext context, SharedLog shared, Agreement agreement, long index) {
        Attester before = LogTables.attester(context, shared.getName(), context.member());
        if (isFull(shared, before, agreement)) {
            throw LogFailures.WINDOW_FULL.reject(shared.getAttestation().getWindow());
        }
        Attester.Builder after = before.toBuilder();
        if (before.getLatest().getLastIndex() <= agreement.getDue()) {
            after.setEarlier(before.getLatest()).clearLatest();
        }
        after.setLatest(EntryGroup.newBuilder()
                .setCount(after.getLatest().getCount() + 1)
                .setLastIndex(index));
        context.put(LogTables.ATTESTERS, LogTables.memberKey(shared.getName(), context.member()), after.build());
    }
}
