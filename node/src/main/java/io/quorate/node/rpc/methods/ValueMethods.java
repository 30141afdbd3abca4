package io.quorate.node.rpc.methods;

import io.quorate.api.json.Doc;
import io.quorate.api.json.Values;
import io.quorate.api.rpc.ErrorCode;
import io.quorate.api.rpc.KvAnswers.Value;
import io.quorate.api.rpc.KvAnswers.Written;
import io.quorate.api.text.Quoted;
import io.quorate.chain.module.Operation;
import io.quorate.chain.module.Result;
import io.quorate.chain.store.TableReader;
import io.quorate.crypto.signature.Signer;
import io.quorate.modules.proto.KvProto;
import io.quorate.modules.values.KvCalls;
import io.quorate.modules.values.StoredValue;
import io.quorate.node.rpc.Arguments;
import io.quorate.node.rpc.RpcAnswer;
import io.quorate.node.rpc.RpcException;
import io.quorate.node.rpc.RpcFunction;
import io.quorate.node.rpc.access.Scope;
import io.quorate.protocol.types.Bytes;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** The methods {@code kv.get} and {@code kv.put} of the key-value store. The node's operator key signs writes. */
final class ValueMethods {
    private static final String KEY =
            "the key: MEMBER/NAME, or NAME for this node's member; up to 256 bytes of UTF-8 in all";

    private final StateReads reads;
    private final Signer operator;
    private final SignedCalls calls;
    private final CallerNames names;

    ValueMethods(StateReads reads, Signer operator, SignedCalls calls, CallerNames names) {
        this.reads = reads;
        this.operator = operator;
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
            String name = names.require("key", key);
            StoredValue found = StoredValue.find(new TableReader(state), name)
                    .orElseThrow(() -> RpcException.notFound("the key " + Quoted.of(name) + " has no value"));
            return new Value(name, text(found.value().toBytes()), found.value(), found.owner(), found.height(), asOf);
        });
    }

    private static Optional<String> text(byte[] bytes) {
        try {
            return Optional.of(StandardCharsets.UTF_8
                    .newDecoder()
                    .decode(ByteBuffer.wrap(bytes))
                    .toString());
        } catch (CharacterCodingException e) {
            return Optional.empty();
        }
    }

    @RpcFunction(value = "kv.put", signed = true, scope = Scope.ADMIN)
    @Doc("Sets the value of a key, signed by this node's operator key.")
    CompletableFuture<RpcAnswer<Written>> put(
            @Doc(KEY) @Values(min = 1, max = 256) String key,
            @Doc("the value, up to 32768 bytes of UTF-8") String value)
            throws RpcException {
        String name = names.require("key", key);
        Bytes bytes = Bytes.of(value.getBytes(StandardCharsets.UTF_8));
        // Checks one parameter at a time, so that the error names the right one.
        var unused = Arguments.valid("key", () -> KvCalls.delete(name));
        Operation operation = Arguments.valid("value", () -> KvCalls.put(name, bytes));
        return calls.send(
                operator,
                operation,
                done -> new Written(
                        name,
                        Result.decode(
                                        KvProto.Result.getDefaultInstance(),
                                        done.result().toBytes())
                                .hasCreated(),
                        done.height(),
                        done.id()));
    }
}
