package io.quorate.api.receipt;

import com.google.protobuf.ByteString;
import com.google.protobuf.Descriptors.OneofDescriptor;
import com.google.protobuf.Message;
import io.quorate.api.module.ProtoJson;
import io.quorate.api.rpc.CallMeaning;
import io.quorate.api.rpc.HistoryJson.Caveat;
import io.quorate.api.rpc.HistoryJson.DecodedCall;
import io.quorate.chain.ModuleSchemas;
import io.quorate.chain.module.Encoding;
import io.quorate.chain.module.ModuleSchema;
import io.quorate.chain.module.Operation;
import io.quorate.chain.module.Result;
import io.quorate.chain.proto.ChainProto;
import io.quorate.protocol.types.Transaction;
import io.quorate.protocol.types.TransactionResult;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.StringNode;

/**
 * Decodes the calls and results of one transaction with the schemas of their modules. What does not fit them
 * stays in hex: a faulty leader may have included it, or an upgrade may have changed the schema since. Not thread-safe.
 */
public final class CallDecoder {

    /** Default values can make JSON a hundred times as long as its encoding. What exceeds this stays in hex. */
    private static final int MAX_CHARACTERS = 1 << 20;

    private static final String UNKNOWN = "(unknown)";

    private final ModuleSchemas schemas;
    private final boolean showsText;
    private int charactersLeft = MAX_CHARACTERS;

    public CallDecoder(ModuleSchemas schemas) {
        this(schemas, false);
    }

    /** With {@code showsText}, the calls are written as by {@link ProtoJson#withText}. */
    public CallDecoder(ModuleSchemas schemas, boolean showsText) {
        this.showsText = showsText;
        this.schemas = schemas;
    }

    /** A name such as {@code kv.put}. All of it comes from a schema, and nothing from the sender. */
    public String name(byte[] operation) {
        Optional<ModuleSchema<?, ?, ?, ?>> schema = schemaOf(operation);
        if (schema.isEmpty()) {
            return UNKNOWN;
        }
        return schema.get().name()
                + parse(schema.get().call(), callOf(operation))
                        .map(CallDecoder::kind)
                        .orElse("");
    }

    private static String kind(Message call) {
        for (OneofDescriptor choice : call.getDescriptorForType().getRealOneofs()) {
            if (call.hasOneof(choice)) {
                return "." + call.getOneofFieldDescriptor(choice).getJsonName();
            }
        }
        return "";
    }

    /** The calls in order, each with its result if there is one. No input makes it throw. */
    public List<DecodedCall> decode(Transaction transaction, TransactionResult outcome) {
        List<DecodedCall> calls = new ArrayList<>();
        for (byte[] operation : transaction.operations()) {
            Optional<ModuleSchema<?, ?, ?, ?>> schema = schemaOf(operation);
            Optional<JsonNode> call = Optional.empty();
            if (operation.length <= Transaction.MAX_BYTES) {
                call = Optional.of(json(schema.map(ModuleSchema::call), callOf(operation)));
            }
            Optional<JsonNode> result = Optional.empty();
            Optional<CallMeaning> meaning = Optional.empty();
            if (outcome instanceof TransactionResult.Ok ok
                    && calls.size() < ok.results().size()) {
                ByteString encoded = resultOf(ok.results().get(calls.size()));
                result = Optional.of(json(schema.map(ModuleSchema::result), encoded));
                meaning = schema.flatMap(known -> parse(known.result(), encoded)
                        .flatMap(parsed -> CallMeanings.of(parsed, parse(known.call(), callOf(operation)))));
            }
            calls.add(new DecodedCall(name(operation), call, result, meaning));
        }
        return calls;
    }

    /** Why "succeeded" would mislead for a transaction that did not fail, if it would. No input makes it throw. */
    public Optional<Caveat> caveat(TransactionResult outcome) {
        return outcome instanceof TransactionResult.Ok ok
                ? CallMeanings.caveat(ok.results().stream()
                        .map(result -> meaning(result).orElseGet(CallMeaning::success))
                        .toList())
                : Optional.empty();
    }

    private Optional<CallMeaning> meaning(byte[] result) {
        ChainProto.OperationResult envelope;
        try {
            envelope = Result.envelope(result);
        } catch (IllegalArgumentException e) {
            return Optional.empty();
        }
        return schemas.find(envelope.getModule())
                .flatMap(schema -> parse(schema.result(), envelope.getResult()))
                .flatMap(parsed -> CallMeanings.of(parsed, Optional.empty()));
    }

    private JsonNode json(Optional<Message> prototype, ByteString encoded) {
        JsonNode hex = StringNode.valueOf(HexFormat.of().formatHex(encoded.toByteArray()));
        Optional<Message> message = prototype.flatMap(type -> parse(type, encoded));
        if (message.isEmpty() || charactersLeft <= 0) {
            return hex;
        }
        JsonNode json = ProtoJson.bounded(message.get());
        // If the printer gave up, it may have done all the work that is allowed.
        boolean gaveUp = json.isString()
                && !encoded.isEmpty()
                && json.stringValue().equals(HexFormat.of().formatHex(Encoding.encode(message.get())));
        if (showsText && json.isObject()) {
            json = ProtoJson.withText(message.get(), json);
        }
        charactersLeft -= gaveUp ? MAX_CHARACTERS : json.toString().length();
        return charactersLeft < 0 ? hex : json;
    }

    private Optional<ModuleSchema<?, ?, ?, ?>> schemaOf(byte[] operation) {
        return schemas.all().stream()
                .filter(schema -> Operation.isFor(schema.name(), operation))
                .findFirst();
    }

    /** The call in an operation, or the whole operation if it is malformed. */
    private static ByteString callOf(byte[] operation) {
        try {
            return Operation.envelope(operation).getCall();
        } catch (IllegalArgumentException e) {
            return ByteString.copyFrom(operation);
        }
    }

    /** Likewise for a result, which is malformed only in a receipt that a quorum has forged. */
    private static ByteString resultOf(byte[] result) {
        try {
            return Result.envelope(result).getResult();
        } catch (IllegalArgumentException e) {
            return ByteString.copyFrom(result);
        }
    }

    private static Optional<Message> parse(Message prototype, ByteString encoded) {
        try {
            return Optional.of(Encoding.decodeStrictly(prototype, encoded));
        } catch (IllegalArgumentException e) {
            return Optional.empty();
        }
    }
}
