package io.quorate.modules.values;

import com.google.protobuf.ByteString;
import io.quorate.chain.module.Encoding;
import io.quorate.chain.module.Operation;
import io.quorate.modules.proto.KvProto;
import io.quorate.modules.proto.KvProto.Call;
import io.quorate.protocol.types.Bytes;
import java.util.Optional;

/**
 * Builds and checks the calls of the module "kv". Each method throws {@link IllegalArgumentException} if the call is
 * malformed.
 */
public final class KvCalls {
    /** Maximum length of a key in the store, in bytes of UTF-8. */
    public static final int MAX_KEY_BYTES = 256;

    /** Maximum length of a value in the store, in bytes. */
    public static final int MAX_VALUE_BYTES = 32 * 1024;

    private KvCalls() {}

    /** Sets the value of a key. The key must lie in the namespace of the sender's member. */
    public static Operation put(String key, Bytes value) {
        return operation(Call.newBuilder().setPut(newPut(key, value)));
    }

    /** As {@link #putIfEqual} if a value is expected, and otherwise without a condition. */
    public static Operation put(String key, Bytes value, Optional<Bytes> expected) {
        return expected.isPresent() ? putIfEqual(key, value, expected.get()) : put(key, value);
    }

    /** As {@link #put}, but fails if the key has a value. */
    public static Operation putIfAbsent(String key, Bytes value) {
        return operation(Call.newBuilder().setPut(newPut(key, value).setIfAbsent(true)));
    }

    /** As {@link #put}, but fails unless the key has exactly the expected value. */
    public static Operation putIfEqual(String key, Bytes value, Bytes expected) {
        return operation(
                Call.newBuilder().setPut(newPut(key, value).setIfValue(ByteString.copyFrom(expected.toBytes()))));
    }

    /** Deletes a key. */
    public static Operation delete(String key) {
        return operation(Call.newBuilder().setDelete(KvProto.Delete.newBuilder().setKey(key)));
    }

    /** As {@link #deleteIfEqual} if a value is expected, and otherwise without a condition. */
    public static Operation delete(String key, Optional<Bytes> expected) {
        return expected.isPresent() ? deleteIfEqual(key, expected.get()) : delete(key);
    }

    /** As {@link #delete}, but fails unless the key has exactly the expected value. */
    public static Operation deleteIfEqual(String key, Bytes expected) {
        return operation(Call.newBuilder()
                .setDelete(
                        KvProto.Delete.newBuilder().setKey(key).setIfValue(ByteString.copyFrom(expected.toBytes()))));
    }

    private static KvProto.Put.Builder newPut(String key, Bytes value) {
        return KvProto.Put.newBuilder().setKey(key).setValue(ByteString.copyFrom(value.toBytes()));
    }

    private static Operation operation(Call.Builder builder) {
        Call call = builder.build();
        check(call);
        return Operation.of(KvModule.NAME, call);
    }

    /** Checks the format of a call, which needs no state. */
    public static void check(Call call) {
        switch (call.getKindCase()) {
            case PUT -> check(call.getPut());
            case DELETE -> checkKey(call.getDelete().getKey());
            case KIND_NOT_SET -> throw new IllegalArgumentException("the call is empty");
        }
    }

    private static void check(KvProto.Put put) {
        if (put.hasIfAbsent() && !put.getIfAbsent()) {
            throw new IllegalArgumentException("ifAbsent must be true, or omitted");
        }
        checkKey(put.getKey());
        int length = put.getValue().size();
        if (length > MAX_VALUE_BYTES) {
            throw new IllegalArgumentException("a value is at most " + MAX_VALUE_BYTES + " bytes, not " + length);
        }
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
