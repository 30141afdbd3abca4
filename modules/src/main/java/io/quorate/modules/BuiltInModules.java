package io.quorate.modules;

import com.google.protobuf.ByteString;
import io.quorate.chain.Chain;
import io.quorate.chain.ModuleErrors;
import io.quorate.chain.ModuleSchemas;
import io.quorate.chain.governance.Governance;
import io.quorate.chain.members.Members;
import io.quorate.chain.module.ChainModule;
import io.quorate.chain.module.Encoding;
import io.quorate.chain.module.Operation;
import io.quorate.chain.module.Result;
import io.quorate.chain.proto.ChainProto;
import io.quorate.chain.slashing.Slashed;
import io.quorate.chain.slashing.SubmitEvidence;
import io.quorate.chain.staking.StakingOperation;
import io.quorate.chain.staking.StakingResult;
import io.quorate.crypto.signature.SignatureScheme;
import io.quorate.modules.proto.KvProto;
import io.quorate.modules.proto.QuorumProto;
import io.quorate.modules.quorum.QuorumModule;
import io.quorate.modules.quorum.QuorumOperation;
import io.quorate.modules.quorum.QuorumResult;
import io.quorate.modules.values.KvModule;
import io.quorate.modules.values.KvOperation;
import io.quorate.modules.values.KvResult;
import io.quorate.protocol.types.Genesis;
import io.quorate.protocol.types.ModuleSpec;
import java.util.List;

/** The built-in modules together, for programs that link them. */
public final class BuiltInModules {
    /** The modules, in their default order. */
    public static final List<ChainModule<?, ?, ?, ?>> MODULES = List.of(new QuorumModule(), new KvModule());

    /** Their schemas, and the chain's own. */
    public static final ModuleSchemas SCHEMAS = ModuleSchemas.of(List.of(QuorumModule.SCHEMA, KvModule.SCHEMA));

    /** Their entries in a genesis, with the default settings. */
    public static final List<ModuleSpec> SPECS = List.of(
            QuorumModule.SCHEMA.spec(QuorumModule.SCHEMA.settings()), KvModule.SCHEMA.spec(KvModule.SCHEMA.settings()));

    private BuiltInModules() {}

    /** A chain that runs built-in modules only. */
    public static Chain chain(Genesis genesis, SignatureScheme votes, SignatureScheme transactions) {
        return new Chain(genesis, MODULES, votes, transactions, ModuleErrors.IGNORE);
    }

    /**
     * Decodes an operation of a built-in module or of the chain's own into its record, if it has one.
     *
     * @throws IllegalArgumentException if it is malformed, or of another module
     */
    public static Operation operation(byte[] encoded) {
        ChainProto.Operation envelope = Operation.envelope(encoded);
        ByteString call = envelope.getCall();
        return switch (envelope.getModule()) {
            case QuorumModule.NAME ->
                QuorumOperation.of(Encoding.decodeStrictly(QuorumProto.Call.getDefaultInstance(), call));
            case KvModule.NAME -> KvOperation.of(Encoding.decodeStrictly(KvProto.Call.getDefaultInstance(), call));
            case StakingOperation.MODULE -> StakingOperation.decode(call);
            case SubmitEvidence.MODULE -> SubmitEvidence.decode(call);
            case Members.MODULE -> Operation.of(Members.MODULE, Encoding.decodeStrictly(Members.SCHEMA.call(), call));
            case Governance.MODULE ->
                Operation.of(Governance.MODULE, Encoding.decodeStrictly(Governance.SCHEMA.call(), call));
            default -> throw new IllegalArgumentException("the operation is not of a built-in module");
        };
    }

    /**
     * Decodes the result of such an operation into its record.
     *
     * @throws IllegalArgumentException if it is malformed, or of another module
     */
    public static Result result(byte[] encoded) {
        return switch (Result.envelope(encoded).getModule()) {
            case QuorumModule.NAME -> QuorumResult.decode(encoded);
            case KvModule.NAME -> KvResult.decode(encoded);
            case StakingOperation.MODULE -> StakingResult.decode(encoded);
            case SubmitEvidence.MODULE -> Slashed.decode(encoded);
            case Members.MODULE -> Result.of(Members.MODULE, Result.decode(Members.SCHEMA.result(), encoded));
            case Governance.MODULE -> Result.of(Governance.MODULE, Result.decode(Governance.SCHEMA.result(), encoded));
            default -> throw new IllegalArgumentException("the result is not of a built-in module");
        };
    }
}
