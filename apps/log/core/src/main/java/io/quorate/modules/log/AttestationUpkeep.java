package io.quorate.modules.log;

import com.google.protobuf.ByteString;
import io.quorate.chain.module.Encoding;
import io.quorate.chain.module.StateReader;
import io.quorate.chain.module.Store;
import io.quorate.chain.module.WriteContext;
import io.quorate.crypto.hash.Sha256;
import io.quorate.modules.proto.LogProto.Agreement;
import io.quorate.modules.proto.LogProto.Log;
import io.quorate.modules.proto.LogProto.SharedLog;
import io.quorate.modules.proto.LogProto.Skip;
import io.quorate.modules.proto.LogProto.Skips;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/** Acts on the new settings of attested logs (log.md, Skips). */
final class AttestationUpkeep {
    /** So many fit into one row, even with the longest names. */
    static final int MAX_SKIPS = 1_000;

    /** More than a log takes with the most members and skips. With less, the remaining logs wait for the next block. */
    private static final long MAX_WORK_PER_LOG = 30_000_000;

    private static final Comparator<Skip> ORDER = Comparator.comparingLong(Skip::getFirst)
            .thenComparingLong(Skip::getLast)
            .thenComparing(Skip::getMember);

    private AttestationUpkeep() {}

    static void run(WriteContext context) {
        for (SharedLog shared : LogSettings.of(context).shared()) {
            if (shared.hasAttestation() && context.workLeft() >= MAX_WORK_PER_LOG) {
                context.get(LogTables.LOGS, shared.getName()).ifPresent(head -> adopt(context, shared, head));
            }
        }
    }

    static ByteString hash(StateReader meter, SharedLog shared) {
        meter.chargeWork((long) AppendRules.WORK_PER_BYTE * shared.getSerializedSize());
        return ByteString.copyFrom(Sha256.hash(Encoding.encode(shared)).toBytes());
    }

    private static void adopt(Store store, SharedLog shared, Log head) {
        ByteString hash = hash(store, shared);
        Agreement before = head.getAgreement();
        if (hash.equals(before.getSettingsHash())) {
            return;
        }
        Log changed = head.toBuilder()
                .setAgreement(before.toBuilder()
                        .setSettingsHash(hash)
                        .setSkips(recordSkips(store, shared, head))
                        .setDue(AttestRules.isAnyDue(before) ? before.getDue() : head.getNewest())
                        .setPrepaidFrom(before.getAgreed().getIndex() + 1))
                .build();
        store.put(LogTables.LOGS, shared.getName(), changed);
        // The removal of a member may have completed a quorum.
        AttestRules.count(store, shared, changed);
    }

    /** Returns the number of all the log's skips. */
    private static int recordSkips(Store store, SharedLog shared, Log head) {
        long first = head.getAgreement().getAgreed().getIndex() + 1;
        Stream<Skip.Builder> entries = shared.getAttestation().getSkipIndexesList().stream()
                .map(index -> Skip.newBuilder().setFirst(index).setLast(index));
        Stream<Skip.Builder> members = shared.getAttestation().getSkipMembersList().stream()
                .map(member -> Skip.newBuilder()
                        .setFirst(first)
                        .setLast(head.getNewest())
                        .setMember(member));
        Stream<Skip> requested = Stream.concat(entries, members)
                .filter(skip -> skip.getFirst() >= first && skip.getFirst() <= head.getNewest())
                .map(Skip.Builder::build);
        List<Skip> before =
                store.getOrDefault(LogTables.SKIPS, shared.getName()).getSkipsList();
        Set<Skip> seen = new TreeSet<>(ORDER);
        List<Skip> all = Stream.concat(before.stream(), requested)
                .filter(seen::add)
                .limit(MAX_SKIPS)
                .toList();
        if (all.size() > before.size()) {
            store.put(
                    LogTables.SKIPS,
                    shared.getName(),
                    Skips.newBuilder().addAllSkips(all).build());
        }
        return all.size();
    }
}
