package io.quorate.modules.log;

import io.quorate.chain.builtin.SideStore;
import io.quorate.chain.module.StateReader;
import io.quorate.chain.module.WriteContext;
import io.quorate.modules.proto.LogV3Proto.KeptId;
import io.quorate.modules.proto.LogV3Proto.Lapse;
import io.quorate.modules.proto.LogV3Proto.Queue;
import java.util.function.Consumer;

/** The queue of what the module looks at again after 24 hours: temporary producers, and the ids of deleted entries (log.md, Lapses). */
final class Lapses {
    /** As for {@link KeptIds}, so that expiry has the rest. */
    private static final long MIN_WORK_LEFT = 35_000_000;

    private static final String ONLY = "";

    private Lapses() {}

    static void add(WriteContext context, Lapse.Builder lapse) {
        Queue queue = context.getOrDefault(LogTables.QUEUE, ONLY);
        context.put(
                LogTables.LAPSES,
                key(queue.getNext()),
                lapse.setTime(context.time().millis()).build());
        context.put(
                LogTables.QUEUE,
                ONLY,
                queue.toBuilder().setNext(queue.getNext() + 1).build());
    }

    private static String key(long number) {
        return Long.toString(number);
    }

    static void run(WriteContext context) {
        while (context.workLeft() >= MIN_WORK_LEFT) {
            Queue queue = context.getOrDefault(LogTables.QUEUE, ONLY);
            // The queue has the time, because reading a lapse with many ids in every block would be expensive.
            if (queue.getFirst() == queue.getNext() || context.time().millis() <= queue.getDue()) {
                return;
            }
            Lapse lapse = context.get(LogTables.LAPSES, key(queue.getFirst())).orElseThrow();
            long due = lapse.getTime() + KeptIds.LIFETIME_MILLIS;
            if (context.time().millis() <= due) {
                context.put(LogTables.QUEUE, ONLY, queue.toBuilder().setDue(due).build());
                return;
            }
            context.delete(LogTables.LAPSES, key(queue.getFirst()));
            context.put(
                    LogTables.QUEUE,
                    ONLY,
                    queue.toBuilder().setFirst(queue.getFirst() + 1).build());
            context.chargeWork((long) BatchRules.WORK_PER_INDEX * lapse.getIds().getIdsCount());
            for (KeptId id : lapse.getIds().getIdsList()) {
                LogIndexes.removeId(SideStore.of(context), id.getFingerprint().toByteArray());
            }
            if (lapse.hasProducer() && !Producers.expire(context, lapse.getProducer())) {
                add(context, lapse.toBuilder());
            }
        }
    }

    /** Gives {@code action} all ids that are kept. */
    static void forKeptIds(StateReader state, Consumer<KeptId> action) {
        Queue queue = state.getOrDefault(LogTables.QUEUE, ONLY);
        for (long number = queue.getFirst(); number < queue.getNext(); number++) {
            state.getOrDefault(LogTables.LAPSES, key(number))
                    .getIds()
                    .getIdsList()
                    .forEach(action);
        }
    }
}
