package io.quorate.apps.abci.rpc;

import io.quorate.apps.abci.core.AdapterFinding;
import io.quorate.apps.abci.core.AdapterStatus;
import io.quorate.apps.abci.proto.AdapterProto.AbciBlock;
import io.quorate.apps.abci.runtime.AdapterService;
import io.quorate.apps.abci.store.RocksAdapterStore;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Wakes subscribers, which fetch blocks at their own pace. So nothing is queued for a slow one, and the adapter's
 * thread does none of their work. Thread-safe.
 */
final class CometFeed implements AdapterService.Listener {
    /** Subscribers that keep up share these newest blocks. The others read the store. */
    private static final int SHARED_BLOCKS = 4;

    private final AdapterService adapter;
    private final RocksAdapterStore store;
    private final CometChainJson chain;
    private final Map<Long, CometEvents> recent = new ConcurrentHashMap<>();
    private final Set<CometSubscriber> subscribers = ConcurrentHashMap.newKeySet();
    private volatile Stretch stretch = new Stretch();

    /** The time until the next refusal. Heights may repeat after that, so no subscription outlasts it. */
    final class Stretch {
        private volatile Optional<AdapterFinding> end = Optional.empty();

        /** The committed height. Throws a {@link CometException} if this stretch has ended. */
        long height() {
            AdapterStatus status = adapter.status();
            end.or(status::refusal).ifPresent(refusal -> {
                throw CometException.unavailable(refusal);
            });
            return status.state().getHeight();
        }
    }

    CometFeed(AdapterService adapter, RocksAdapterStore store, CometChainJson chain) {
        this.adapter = adapter;
        this.store = store;
        this.chain = chain;
    }

    Stretch stretch() {
        return stretch;
    }

    void add(CometSubscriber subscriber) {
        subscribers.add(subscriber);
    }

    void remove(CometSubscriber subscriber) {
        subscribers.remove(subscriber);
    }

    CometEvents events(long height) {
        CometEvents shared = recent.get(height);
        return shared != null ? shared : new CometEvents(store.block(height).orElseThrow(CometHistory::rewound), chain);
    }

    @Override
    public void committed(AbciBlock block) {
        long height = block.getAfter().getHeight();
        recent.remove(height - SHARED_BLOCKS);
        if (!subscribers.isEmpty()) {
            recent.put(height, new CometEvents(block, chain));
            subscribers.forEach(CometSubscriber::wake);
        }
    }

    @Override
    public void changed(AdapterStatus status) {
        if (status.refusal().isPresent()) {
            stretch.end = status.refusal();
            stretch = new Stretch();
            recent.clear();
            subscribers.forEach(CometSubscriber::wake);
        }
    }
}
