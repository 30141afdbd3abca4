package io.quorate.node.rpc.methods;

import io.quorate.api.json.Doc;
import io.quorate.api.json.Values;
import io.quorate.api.rpc.ErrorCode;
import io.quorate.api.rpc.KvAnswers.Deleted;
import io.quorate.api.rpc.KvAnswers.Value;
import io.quorate.api.rpc.KvAnswers.Written;
import io.quorate.api.text.Quoted;
import io.quorate.chain.module.Operation;
import io.quorate.chain.module.Result;
import io.quorate.chain.store.TableReader;
import io.quorate.modules.proto.KvProto;
import io.quorate.modules.values.KvCalls;
import io.quorate.modules.values.StoredValue;
import io.quorate.node.rpc.Arguments;
import io.quorate.node.rpc.RpcAnswer;
import io.quorate.node.rpc.RpcException;
import io.quorate.node.rpc.RpcFunction;
import io.quorate.node.rpc.access.Scope;
import io.quorate.protocol.types.Bytes;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** The methods for one key of the key-value store. */
final class ValueMethods {
    private static final String KEY =
            "the key: MEMBER/NAME, or NAME for this node's member; up to 256 bytes of UTF-8 in all";
    private static final String IF_VALUE = "fail with the code VALUE_MISMATCH unless the key has this value";
    private static final String IF_VALUE_HEX = "in place of ifValue, for any bytes";

    private final StateReads reads;
    private final CallerSigners signers;
    private final SignedCalls calls;
    private final CallerNames names;

    ValueMethods(StateReads reads, CallerSigners signers, SignedCalls calls, CallerNames names) {
        this.reads = reads;
        this.signers = signers;
        this.calls = calls;
        this.names = names;
    }

    @RpcFunction(
            value = "kv.get",
            errors = {ErrorCode.NOT_FOUND, ErrorCode.STALE},
            scope = Scope.READ)
    @Doc("The value of a key.")
    CompletableFuture<RpcAnswer<Value>> get(
            @Doc(KEY) @Values(min = 1, max = 256) String key, ReadOptions options, Arguments call) {
        return reads.read(options, call.caller(), (state, asOf) -> {
            String name = names.of(call.caller()).require("key", key);
            StoredValue found = StoredValue.find(new TableReader(state), name)
                    .orElseThrow(() -> RpcException.notFound("the key " + Quoted.of(name) + " has no value"));
            return Value.of(name, found, asOf);
        });
    }

    @RpcFunction(value = "kv.put", errors = ErrorCode.NO_INSTANCE_KEY, signed = true, scope = Scope.WRITE)
    @Doc("Sets the value of a key, signed as the token's instance, or for an admin by the operator key."
            + " Give either value or valueHex, and at most one condition.")
    CompletableFuture<RpcAnswer<Written>> put(
            @Doc(KEY) @Values(min = 1, max = 256) String key,
            @Doc("the value, up to 32768 bytes of UTF-8") Optional<String> value,
            @Doc("in place of value, for any bytes") Optional<Bytes> valueHex,
            @Doc("fail with the code VALUE_MISMATCH if the key has a value") @Values(fallback = "false")
                    boolean ifAbsent,
            @Doc(IF_VALUE) Optional<String> ifValue,
            @Doc(IF_VALUE_HEX) Optional<Bytes> ifValueHex,
            Arguments call)
            throws RpcException {
        String name = names.of(call.caller()).require("key", key);
        Bytes bytes = bytes("value", value, valueHex)
                .orElseThrow(() -> Arguments.invalid("value", "is required, or else \"valueHex\""));
        Optional<Bytes> expected = bytes("ifValue", ifValue, ifValueHex);
        if (ifAbsent && expected.isPresent()) {
            throw Arguments.invalid("ifAbsent", "cannot be combined with an expected value");
        }
        Operation operation = Arguments.valid(
                "key", () -> ifAbsent ? KvCalls.putIfAbsent(name, bytes) : KvCalls.put(name, bytes, expected));
        return calls.send(
                call.caller(),
                signers.of(call.caller(), name),
                operation,
                !ifAbsent && expected.isEmpty(),
                done -> new Written(
                        name,
                        Result.decode(
                                        KvProto.Result.getDefaultInstance(),
                                        done.result().toBytes())
                                .hasCreated(),
                        done.height(),
                        done.id()));
    }

    @RpcFunction(value = "kv.delete", errors = ErrorCode.NO_INSTANCE_KEY, signed = true, scope = Scope.WRITE)
    @Doc("Deletes a key, signed as the token's instance, or for an admin by the operator key."
            + " Fails with the code NO_SUCH_KEY if it has no value.")
    CompletableFuture<RpcAnswer<Deleted>> delete(
            @Doc(KEY) @Values(min = 1, max = 256) String key,
            @Doc(IF_VALUE) Optional<String> ifValue,
            @Doc(IF_VALUE_HEX) Optional<Bytes> ifValueHex,
            Arguments call)
            throws RpcException {
        String name = names.of(call.caller()).require("key", key);
        Optional<Bytes> expected = bytes("ifValue", ifValue, ifValueHex);
        Operation operation = Arguments.valid("key", () -> KvCalls.delete(name, expected));
        return calls.send(
                call.caller(),
                signers.of(call.caller(), name),
                operation,
                false,
                done -> new Deleted(name, done.height(), done.id()));
    }

    private static Optional<Bytes> bytes(String parameter, Optional<String> text, Optional<Bytes> hex)
            throws RpcException {
        return Arguments.bytes(parameter, text, hex, "a value", KvCalls.MAX_VALUE_BYTES);
    }
}
