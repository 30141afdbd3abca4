package io.quorate.modules.values;

import com.google.protobuf.ByteString;
import io.quorate.chain.module.Encoding;
import io.quorate.chain.module.Operation;
import io.quorate.modules.proto.KvProto;
import io.quorate.protocol.types.Bytes;
import java.util.Optional;

/** The calls of the module "kv" as records. The constructors check the format, and throw {@link IllegalArgumentException}. */
public sealed interface KvOperation extends Operation {
    /** Maximum length of a key in the store, in bytes of UTF-8. */
    int MAX_KEY_BYTES = 256;

    /** Maximum length of a value in the store, in bytes. */
    int MAX_VALUE_BYTES = 32 * 1024;

    /**
     * Sets the value of a key. The key must lie in the namespace of the sender's member.
     *
     * @param expected the condition on the current value; if absent, there is none
     */
    record PutValue(String key, Bytes value, Optional<Expected> expected) implements KvOperation {
        public PutValue {
            checkKey(key);
            if (value.length() > MAX_VALUE_BYTES) {
                throw new IllegalArgumentException(
                        "a value is at most " + MAX_VALUE_BYTES + " bytes, not " + value.length());
            }
        }
    }

    /**
     * Deletes a key.
     *
     * @param expected the required current value; if absent, any
     */
    record DeleteValue(String key, Optional<Bytes> expected) implements KvOperation {
        public DeleteValue {
            checkKey(key);
        }
    }

    /** The condition of a compare-and-set. */
    sealed interface Expected {
        /** The key has no value. */
        record Absent() implements Expected {}

        /** The key has exactly this value. */
        record Present(Bytes value) implements Expected {}
    }

    @Override
    default String module() {
        return KvModule.NAME;
    }

    @Override
    default KvProto.Call call() {
        KvProto.Call.Builder call = KvProto.Call.newBuilder();
        if (this instanceof PutValue put) {
            KvProto.Put.Builder out = call.getPutBuilder()
                    .setKey(put.key())
                    .setValue(ByteString.copyFrom(put.value().toBytes()));
            put.expected().ifPresent(expected -> {
                if (expected instanceof Expected.Present present) {
                    out.setIfValue(ByteString.copyFrom(present.value().toBytes()));
                } else {
                    out.setIfAbsent(true);
                }
            });
        } else if (this instanceof DeleteValue delete) {
            KvProto.Delete.Builder out = call.getDeleteBuilder().setKey(delete.key());
            delete.expected().ifPresent(value -> out.setIfValue(ByteString.copyFrom(value.toBytes())));
        }
        return call.build();
    }

    /**
     * The record of a call.
     *
     * @throws IllegalArgumentException if it is malformed
     */
    static KvOperation of(KvProto.Call call) {
        KvProto.Put put = call.getPut();
        KvProto.Delete delete = call.getDelete();
        return switch (call.getKindCase()) {
            case PUT -> new PutValue(put.getKey(), Bytes.of(put.getValue().toByteArray()), condition(put));
            case DELETE ->
                new DeleteValue(
                        delete.getKey(),
                        delete.hasIfValue()
                                ? Optional.of(Bytes.of(delete.getIfValue().toByteArray()))
                                : Optional.empty());
            case KIND_NOT_SET -> throw new IllegalArgumentException("the call is empty");
        };
    }

    private static Optional<Expected> condition(KvProto.Put put) {
        if (put.hasIfAbsent() && !put.getIfAbsent()) {
            throw new IllegalArgumentException("ifAbsent must be true, or omitted");
        }
        return switch (put.getConditionCase()) {
            case IF_ABSENT -> Optional.of(new Expected.Absent());
            case IF_VALUE ->
                Optional.of(new Expected.Present(Bytes.of(put.getIfValue().toByteArray())));
            case CONDITION_NOT_SET -> Optional.empty();
        };
    }

    private static void checkKey(String key) {
        boolean valid = !key.isEmpty() && Encoding.utf8(key).length <= MAX_KEY_BYTES;
        for (int at = 0; valid && at < key.length(); at++) {
            valid = !Character.isISOControl(key.charAt(at));
        }
        if (!valid) {
            throw new IllegalArgumentException(
                    "a key is 1 to " + MAX_KEY_BYTES + " bytes, none of them a control character");
        }
    }
}
