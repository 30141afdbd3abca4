package io.quorate.api.rpc;

import io.quorate.api.json.Doc;
import io.quorate.crypto.signature.PublicKey;
import io.quorate.protocol.types.Bytes;
import io.quorate.protocol.types.Height;
import io.quorate.protocol.types.TransactionId;
import java.util.List;
import tools.jackson.databind.JsonNode;

/** The results of the methods {@code module.*}. */
public final class ModuleAnswers {
    private ModuleAnswers() {}

    public record Modules(
            @Doc("in the order of genesis, then the chain's own")
            List<Description> modules) {}

    public record Description(
            @Doc("the module's name") String name,
            @Doc("of its rules") int version,
            @Doc("the names of its tables") List<String> tables,

            @Doc("an encoded quorate.chain.Schema, with the descriptors of its messages")
            Bytes schema) {}

    public record Called(
            @Doc("the module's result") JsonNode result,
            @Doc("the block that executed it") Height height,
            @Doc("the transaction") TransactionId txId,
            @Doc("the account that signed it") PublicKey sender) {}

    public record Answered(
            @Doc("the module's answer") JsonNode answer,
            @Doc("the full name of its Protobuf message") String type,
            @Doc("that message") Bytes encoded,
            @Doc("the state snapshot that was read") AsOf asOf) {}
}
