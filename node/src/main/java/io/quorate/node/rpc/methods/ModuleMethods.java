package io.quorate.node.rpc.methods;

import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import io.quorate.api.json.Doc;
import io.quorate.api.module.ModuleNames;
import io.quorate.api.module.ProtoJson;
import io.quorate.api.rpc.ErrorCode;
import io.quorate.api.rpc.ModuleAnswers;
import io.quorate.api.text.QuotedName;
import io.quorate.chain.Chain;
import io.quorate.chain.ChainFailures;
import io.quorate.chain.ModuleSchemas;
import io.quorate.chain.SchemaCodec;
import io.quorate.chain.module.Encoding;
import io.quorate.chain.module.ModuleSchema;
import io.quorate.chain.module.Operation;
import io.quorate.chain.module.Table;
import io.quorate.chain.slashing.SubmitEvidence;
import io.quorate.chain.staking.StakingCalls;
import io.quorate.crypto.signature.Signer;
import io.quorate.node.rpc.Arguments;
import io.quorate.node.rpc.Caller;
import io.quorate.node.rpc.Permissions;
import io.quorate.node.rpc.RpcAnswer;
import io.quorate.node.rpc.RpcError;
import io.quorate.node.rpc.RpcException;
import io.quorate.node.rpc.RpcFunction;
import io.quorate.node.rpc.access.Scope;
import io.quorate.node.runtime.NodeService;
import io.quorate.protocol.types.Bytes;
import io.quorate.protocol.types.RejectionCode;
import io.quorate.protocol.types.Transaction;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import tools.jackson.databind.JsonNode;

/** The methods {@code module.*}: calls and queries of any module, in Protobuf's JSON mapping with bytes in hex. */
record ModuleMethods(NodeService node, StateReads reads, CallerSigners signers, SignedCalls calls) {
    @RpcFunction(value = "module.list", scope = Scope.READ)
    @Doc("The modules of the chain, with their schemas.")
    ModuleAnswers.Modules list() {
        return new ModuleAnswers.Modules(node.chain().schemas().all().stream()
                .map(schema -> new ModuleAnswers.Description(
                        schema.name(),
                        schema.version(),
                        schema.tables().stream().map(Table::name).toList(),
                        Bytes.of(SchemaCodec.encode(schema).toByteArray())))
                .toList());
    }

    @RpcFunction(value = "module.call", errors = ErrorCode.NO_INSTANCE_KEY, signed = true, scope = Scope.CALL)
    @Doc(
            "Calls a module, signed as the token's instance, or for an admin by the operator key, and returns when the call is final.")
    CompletableFuture<RpcAnswer<ModuleAnswers.Called>> call(
            @Doc("the module's name") String module, @Doc("its call message") JsonNode call, Arguments arguments)
            throws RpcException {
        Caller caller = arguments.caller();
        Optional<String> missing = caller.rights().missingToCall(module);
        if (missing.isPresent()) {
            throw Permissions.denied("module.call", caller.rights(), QuotedName.shown(missing.get()));
        }
        if (module.equals(StakingCalls.MODULE) || module.equals(SubmitEvidence.MODULE)) {
            // A caller that may write must not be able to take the validator out of the set.
            throw Arguments.invalid("module", "cannot be called with the node's account: use quorate validator");
        }
        ModuleSchemas schemas = node.chain().schemas();
        ModuleSchema<?, ?, ?, ?> schema = Arguments.valid("module", () -> ModuleNames.require(schemas, module));
        Operation operation = Arguments.valid("call", () -> Operation.of(module, ProtoJson.parse(schema.call(), call)));
        if (operation.call().getSerializedSize() > Transaction.MAX_BYTES) {
            throw Arguments.invalid(
                    "call", "exceeds the transaction size limit of " + Transaction.MAX_BYTES + " bytes");
        }
        Signer signer = signers.forCalls(caller);
        return calls.sendUnchecked(
                caller,
                SignedCalls.scopeOfWrites(caller),
                signer,
                operation,
                done -> new ModuleAnswers.Called(
                        ProtoJson.ofResult(schemas, done.result().toBytes()),
                        done.height(),
                        done.id(),
                        signer.publicKey().address()));
    }

    @RpcFunction(
            value = "module.query",
            errors = {ErrorCode.NOT_FOUND, ErrorCode.STALE},
            scope = Scope.READ)
    @Doc("Queries a module on final state. If it rejects the query, the error is NOT_FOUND, with its code as data.")
    CompletableFuture<RpcAnswer<ModuleAnswers.Answered>> query(
            @Doc("the module's name") String module,
            @Doc("its query message") JsonNode query,
            ReadOptions options,
            Arguments call)
            throws RpcException {
        Chain chain = node.chain();
        ModuleSchema<?, ?, ?, ?> schema = Arguments.valid("module", () -> ModuleNames.require(chain.schemas(), module));
        ByteString request = Arguments.valid("query", () -> Encoding.embed(ProtoJson.parse(schema.query(), query)));
        return reads.read(options, call.caller(), (state, asOf) -> {
            Chain.Answer answer = chain.query(state, asOf.height(), asOf.timeMillis(), module, request);
            if (answer instanceof Chain.Answer.Rejected refused) {
                String code = refused.rejection().code();
                throw RpcError.of(errorFor(code), refused.rejection().message())
                        .with("code", code)
                        .asException();
            }
            Message message = ((Chain.Answer.Found) answer).message();
            return new ModuleAnswers.Answered(
                    ProtoJson.of(message),
                    message.getDescriptorForType().getFullName(),
                    Bytes.of(Encoding.encode(message)),
                    asOf);
        });
    }

    /** Only the module's own rejection may read as "not found". */
    static ErrorCode errorFor(String code) {
        if (code.equals(ChainFailures.MODULE_ERROR.code())) {
            return ErrorCode.INTERNAL_ERROR;
        }
        if (code.equals(RejectionCode.UPGRADE_REQUIRED.name())) {
            return ErrorCode.STALE;
        }
        return List.of(
                                RejectionCode.MALFORMED_QUERY.name(),
                                ChainFailures.UNKNOWN_MODULE.code(),
                                ChainFailures.WORK_LIMIT_EXCEEDED.code())
                        .contains(code)
                ? ErrorCode.INVALID_PARAMS
                : ErrorCode.NOT_FOUND;
    }
}
