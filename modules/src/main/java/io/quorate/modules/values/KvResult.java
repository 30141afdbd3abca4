package io.quorate.modules.values;

import io.quorate.chain.module.Result;
import io.quorate.modules.proto.KvProto;

/** The results of the module "kv" as records. */
public sealed interface KvResult extends Result {
    /**
     * The value is stored.
     *
     * @param created whether the key had no value before
     */
    record Put(String key, boolean created) implements KvResult {}

    /** The key was deleted. */
    record Deleted(String key) implements KvResult {}

    String key();

    @Override
    default String module() {
        return KvModule.NAME;
    }

    @Override
    default KvProto.Result message() {
        KvProto.Result.Builder result = KvProto.Result.newBuilder();
        if (this instanceof Put put) {
            return (put.created() ? result.setCreated(key()) : result.setReplaced(key())).build();
        }
        return result.setDeleted(key()).build();
    }

    /**
     * Reads what {@link #encode} wrote.
     *
     * @throws IllegalArgumentException if it is malformed
     */
    static KvResult decode(byte[] encoded) {
        KvProto.Result result = Result.decode(KvProto.Result.getDefaultInstance(), encoded);
        return switch (result.getKindCase()) {
            case CREATED -> new Put(result.getCreated(), true);
            case REPLACED -> new Put(result.getReplaced(), false);
            case DELETED -> new Deleted(result.getDeleted());
            case KIND_NOT_SET -> throw new IllegalArgumentException("the result is empty");
        };
    }
}
