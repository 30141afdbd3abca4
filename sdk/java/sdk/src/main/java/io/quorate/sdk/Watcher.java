package io.quorate.sdk;

import io.quorate.api.json.Json;
import io.quorate.api.rpc.KvAnswers.ChangePage;
import io.quorate.api.rpc.KvAnswers.KeyChange;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import tools.jackson.databind.node.ObjectNode;

/**
 * Follows the changes of the keys that begin with a prefix. It returns each once and in order, also if it has to change to another node.
 * They are the node's word. It needs no closing, and only one thread at a time may use it.
 */
public final class Watcher {
    private final ChainAccess chain;
    private final ObjectNode position;

    /**
     * A write or a deletion.
     *
     * @param key the full key
     * @param value the new value; empty if the key was deleted
     * @param height the block that has made the change
     */
    public record Change(String key, Optional<KeyValue> value, long height) {}

    Watcher(ChainAccess chain, String prefix, long fromHeight) {
        this.chain = chain;
        this.position = Json.object().put("prefix", prefix).put("fromHeight", fromHeight);
    }

    /**
     * Returns the next changes. If there are none, it waits for one, and returns an empty list after that time. A node waits up to 5 seconds for
     * each block, so on an idle chain it can take that much longer. After an exception, the next poll continues at the same place.
     */
    public List<Change> poll(Duration wait) {
        return Polls.until(wait, left -> {
            // Of several nodes, the first gets only half of the call's time.
            ChangePage page = chain.retries()
                    .read(() -> chain.client()
                            .call("kv.watch", position, Polls.LONGEST_WAIT.multipliedBy(2), ChangePage.class));
            position.put("fromHeight", page.nextHeight().number()).put("fromIndex", page.nextIndex());
            return page.changes().stream().map(Watcher::change).toList();
        });
    }

    private static Change change(KeyChange change) {
        long height = change.height().number();
        return new Change(
                change.key(), change.valueHex().map(value -> new KeyValue(change.key(), value, height)), height);
    }
}
