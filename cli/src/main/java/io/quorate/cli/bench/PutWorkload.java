package io.quorate.cli.bench;

import io.quorate.api.json.Json;
import io.quorate.client.RpcConnection;
import java.security.SecureRandom;
import java.util.HexFormat;
import java.util.SplittableRandom;
import java.util.function.Supplier;
import tools.jackson.databind.node.ObjectNode;

/** Creates the parameters of {@code kv.put}: random values for a fixed set of new keys. Not thread-safe. */
final class PutWorkload implements Supplier<ObjectNode> {
    private final SplittableRandom random = new SplittableRandom(new SecureRandom().nextLong());

    /** Has no slash, so that the node puts its own member's name in front. */
    private final String prefix = "bench-" + HexFormat.of().toHexDigits(random.nextLong()) + "-";

    private final int valueBytes;
    private final long keys;
    private long count;

    PutWorkload(int valueBytes, long keys) {
        this.valueBytes = valueBytes;
        this.keys = keys;
    }

    @Override
    public ObjectNode get() {
        byte[] value = new byte[valueBytes];
        random.nextBytes(value);
        return RpcConnection.parameters().put("key", prefix + (count++ % keys)).set("valueHex", Json.parameter(value));
    }
}
