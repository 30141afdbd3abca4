package io.quorate.sdk;

import io.quorate.api.json.Json;
import io.quorate.api.rpc.KvAnswers.ChangePage;
import io.quorate.api.text.Quoted;
import io.quorate.chain.module.Encoding;
import io.quorate.chain.module.Names;
import io.quorate.chain.module.Operation;
import io.quorate.chain.module.Result;
import io.quorate.client.Consistency;
import io.quorate.client.QuorateClient;
import io.quorate.client.VerifyingReader;
import io.quorate.modules.proto.KvProto;
import io.quorate.modules.values.KvCalls;
import io.quorate.protocol.types.Bytes;
import java.util.Objects;
import java.util.Optional;
import tools.jackson.databind.node.ObjectNode;

/**
 * The key-value store. A key has the form {@code MEMBER/NAME} and up to 256 bytes, and a value up to 32 KiB. Every member can read a key, but
 * only its member can write it. All methods wait for their outcome. Values and the outcomes of writes are proven, but lists and changes are
 * the node's word. Thread-safe.
 *
 * <p>A write that a node signs is repeated only if it certainly had no effect. So check {@link QuorateException#mayHaveTakenEffect} before you
 * repeat one yourself.
 */
public final class KeyValueStore {
    private final ChainAccess chain;
    private final Signing signing;
    private final QuorateClient client;
    private final VerifyingReader reader;

    /**
     * The outcome of a {@link #put}.
     *
     * @param height the block that has written the value
     * @param created whether the key had no value before
     */
    public record Written(long height, boolean created) {}

    KeyValueStore(ChainAccess chain, Signing signing, QuorateClient client, VerifyingReader reader) {
        this.chain = chain;
        this.signing = signing;
        this.client = client;
        this.reader = reader;
    }

    /**
     * A view whose reads have another consistency. By default, a read sees this client's writes, and may miss the latest ones of others.
     * {@link Consistency#LINEARIZABLE} sees those too, and costs as much as a write.
     */
    public KeyValueStore with(Consistency level) {
        QuorateClient view = client.with(Objects.requireNonNull(level, "level"));
        return new KeyValueStore(chain, signing, view, chain.readers().apply(view));
    }

    /** Reads a key. The result is empty if it is proven that the key has no value. */
    public Optional<KeyValue> get(String key) {
        requireKey(key);
        return chain.retries()
                .read(() -> reader.get(key))
                .entry()
                .map(found -> new KeyValue(key, found.value(), found.height().number()));
    }

    /** Sets the value of a key. */
    public Written put(String key, byte[] value) {
        Bytes bytes = bytes(value, "value");
        Signing.Executed done = signing.execute(KvCalls.put(requireKey(key), bytes), "kv.put", parameters(key, bytes));
        return new Written(
                done.height(),
                Result.decode(KvProto.Result.getDefaultInstance(), done.result())
                        .hasCreated());
    }

    /** Like {@link #put(String, byte[])}, for text, which is stored as UTF-8. */
    public Written put(String key, String text) {
        return put(key, Encoding.utf8(Objects.requireNonNull(text, "text")));
    }

    /** Sets the value of a key that has none. Returns false, and changes nothing, if it has one. */
    public boolean putIfAbsent(String key, byte[] value) {
        Bytes bytes = bytes(value, "value");
        return isMet(
                KvCalls.putIfAbsent(requireKey(key), bytes),
                "kv.put",
                parameters(key, bytes).put("ifAbsent", true));
    }

    /** Sets the value of a key that has the expected one. Returns false, and changes nothing, if it has another or none. */
    public boolean compareAndSet(String key, byte[] expected, byte[] value) {
        Bytes bytes = bytes(value, "value");
        Bytes before = bytes(expected, "expected");
        return isMet(
                KvCalls.putIfEqual(requireKey(key), bytes, before),
                "kv.put",
                parameters(key, bytes).set("ifValueHex", Json.parameter(before.toBytes())));
    }

    /** Deletes a key. Returns false if it has no value. */
    public boolean delete(String key) {
        return isMet(KvCalls.delete(requireKey(key)), "kv.delete", Json.object().put("key", key));
    }

    /** Deletes a key that has the expected value. Returns false, and changes nothing, if it has another or none. */
    public boolean compareAndDelete(String key, byte[] expected) {
        Bytes before = bytes(expected, "expected");
        return isMet(
                KvCalls.deleteIfEqual(requireKey(key), before),
                "kv.delete",
                Json.object().put("key", key).set("ifValueHex", Json.parameter(before.toBytes())));
    }

    private boolean isMet(Operation operation, String method, ObjectNode parameters) {
        try {
            var _ = signing.execute(operation, method, parameters);
            return true;
        } catch (QuorateException e) {
            String code = e.code().orElse("");
            // A node's refusal has its error as the cause. Only a failure that a receipt proves has none.
            if (e.getCause() == null && (code.equals("VALUE_MISMATCH") || code.equals("NO_SUCH_KEY"))) {
                return false;
            }
            throw e;
        }
    }

    /**
     * Lists the keys that begin with a prefix, in the order of their bytes. This reads the first page, and iterating reads the others.
     *
     * @param prefix {@code MEMBER/} or longer, or empty for the keys of all members
     */
    public Listing list(String prefix) {
        return new Listing(chain, client, requirePrefix(prefix));
    }

    /** Watches the keys that begin with a prefix, from the next block on. {@link Listing#watch} continues a list instead. */
    public Watcher watch(String prefix) {
        ObjectNode parameters = Json.object().put("prefix", requirePrefix(prefix));
        ChangePage now = chain.retries().read(() -> client.call("kv.watch", parameters, ChangePage.class));
        return new Watcher(chain, prefix, now.nextHeight().number());
    }

    /** Like {@link #watch(String)}, from the block of this height on. It fails at a block that the nodes have pruned. */
    public Watcher watch(String prefix, long fromHeight) {
        if (fromHeight < 1) {
            throw new IllegalArgumentException("a height is at least 1, not " + fromHeight);
        }
        return new Watcher(chain, requirePrefix(prefix), fromHeight);
    }

    private static String requireKey(String key) {
        var _ = KvCalls.delete(VerifyingReader.fullKey(Objects.requireNonNull(key, "key")));
        return key;
    }

    /** After a failover, a short prefix would mean another member's keys. */
    private static String requirePrefix(String prefix) {
        if (!Objects.requireNonNull(prefix, "prefix").isEmpty()
                && Names.member(prefix).isEmpty()) {
            throw new IllegalArgumentException(
                    "the prefix " + Quoted.of(prefix) + " names no member: begin it with MEMBER/, or leave it empty");
        }
        return prefix;
    }

    private static Bytes bytes(byte[] value, String name) {
        return Bytes.of(Objects.requireNonNull(value, name));
    }

    private static ObjectNode parameters(String key, Bytes value) {
        return Json.object().put("key", key).set("valueHex", Json.parameter(value.toBytes()));
    }
}
