package io.quorate.sdk;

import io.quorate.api.json.Json;
import io.quorate.api.rpc.KvAnswers.KeyPage;
import io.quorate.client.QuorateClient;
import java.util.Iterator;
import java.util.Optional;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;
import tools.jackson.databind.node.ObjectNode;

/**
 * The keys that begin with a prefix, as a node reports them. It holds one page at a time, so iterating can throw a {@link QuorateException}.
 * Later pages may be of later blocks. To keep an exact copy, apply the changes of {@link #watch} to the list.
 */
public final class Listing implements Iterable<KeyValue> {
    private final ChainAccess chain;
    private final String prefix;
    private final KeyPage first;

    /** @param view reads the first page. The connection remembers its height, so one linearizable read is enough */
    Listing(ChainAccess chain, QuorateClient view, String prefix) {
        this.chain = chain;
        this.prefix = prefix;
        this.first = page(view, Optional.empty());
    }

    private KeyPage page(QuorateClient client, Optional<String> after) {
        ObjectNode parameters = Json.object().put("prefix", prefix);
        after.ifPresent(key -> parameters.put("after", key));
        return chain.retries().read(() -> client.call("kv.list", parameters, KeyPage.class));
    }

    @Override
    public Iterator<KeyValue> iterator() {
        return Stream.iterate(
                        Optional.of(first),
                        Optional::isPresent,
                        page -> page.filter(last -> last.next().isPresent()
                                        && !last.entries().isEmpty())
                                .map(last -> page(chain.client(), last.next())))
                .flatMap(page -> page.orElseThrow().entries().stream())
                .map(found -> new KeyValue(
                        found.key(), found.valueHex(), found.height().number()))
                .iterator();
    }

    /** The keys as a stream. */
    public Stream<KeyValue> stream() {
        return StreamSupport.stream(spliterator(), false);
    }

    /** The height of the block after which the first page was read. */
    public long height() {
        return first.asOf().height().number();
    }

    /** Watches the same prefix from the block after {@link #height} on. Some changes may repeat what a later page has shown. */
    public Watcher watch() {
        return new Watcher(chain, prefix, height() + 1);
    }
}
