package io.quorate.modules;

import com.google.protobuf.ByteString;
import io.quorate.chain.Chain;
import io.quorate.chain.ModuleErrors;
import io.quorate.chain.ModuleSchemas;
import io.quorate.chain.governance.Governance;
import io.quorate.chain.members.Members;
import io.quorate.chain.module.ChainModule;
import io.quorate.chain.module.Encoding;
import io.quorate.chain.module.ModuleSchema;
import io.quorate.chain.module.Operation;
import io.quorate.chain.proto.ChainProto;
import io.quorate.chain.slashing.SubmitEvidence;
import io.quorate.chain.staking.StakingCalls;
import io.quorate.crypto.signature.SignatureScheme;
import io.quorate.modules.approvals.ApprovalsModule;
import io.quorate.modules.proto.KvProto;
import io.quorate.modules.proto.QuorumProto;
import io.quorate.modules.decisions.execution.QuorumCalls;
import io.quorate.modules.decisions.execution.QuorumModule;
import io.quorate.modules.values.KvCalls;
import io.quorate.modules.values.KvModule;
import io.quorate.protocol.types.Genesis;
import io.quorate.protocol.types.ModuleSpec;
import java.util.List;

/** The built-in modules together, for programs that link them. */
public final class BuiltInModules {
    /**
     * Every version that was ever released, because every release must replay every chain (compatibility.md). A new
     * version goes before the older ones of its name.
     */
    public static final List<ChainModule<?, ?, ?, ?>> MODULES =
            List.of(new QuorumModule(), new KvModule(), new ApprovalsModule());

    /** Their schemas, and the chain's own. */
    public static final ModuleSchemas SCHEMAS = ModuleSchemas.of(
            MODULES.stream().<ModuleSchema<?, ?, ?, ?>>map(ChainModule::schema).toList());

    /** The modules of a new chain, with the default settings. No existing genesis file depends on this list. */
    public static final List<ModuleSpec> SPECS = List.of(
            QuorumModule.SCHEMA.spec(QuorumModule.SCHEMA.settings()),
            KvModule.SCHEMA.spec(KvModule.SCHEMA.settings()),
            ApprovalsModule.SCHEMA.spec(ApprovalsModule.SCHEMA.settings()));

    /** This list must never grow, because a jar of an existing chain may have any other name. */
    private static final List<String> RESERVED_NAMES =
            List.of("quorum", "kv", "approvals", "staking", "slashing", "members", "governance");

    private BuiltInModules() {}

    /** Whether no genesis file may give this name to a module in a jar. */
    public static boolean isReserved(String name) {
        return RESERVED_NAMES.contains(name);
    }

    /** A chain that runs built-in modules only. */
    public static Chain chain(Genesis genesis, SignatureScheme votes, SignatureScheme transactions) {
        return new Chain(genesis, MODULES, votes, transactions, ModuleErrors.IGNORE);
    }

    /**
     * Decodes an operation of a built-in module or of the chain's own, and checks the format of its call.
     *
     * @throws IllegalArgumentException if it is malformed, or of another module
     */
    public static Operation operation(byte[] encoded) {
        ChainProto.Operation envelope = Operation.envelope(encoded);
        ByteString call = envelope.getCall();
        return switch (envelope.getModule()) {
            case QuorumModule.NAME -> {
                QuorumProto.Call decoded = Encoding.decodeStrictly(QuorumModule.SCHEMA.call(), call);
                QuorumCalls.check(decoded);
                yield Operation.of(QuorumModule.NAME, decoded);
            }
            case KvModule.NAME -> {
                KvProto.Call decoded = Encoding.decodeStrictly(KvModule.SCHEMA.call(), call);
                KvCalls.check(decoded);
                yield Operation.of(KvModule.NAME, decoded);
            }
            case ApprovalsModule.NAME ->
                ApprovalsModule.operation(Encoding.decodeStrictly(ApprovalsModule.SCHEMA.call(), call));
            case StakingCalls.MODULE -> Operation.of(StakingCalls.MODULE, StakingCalls.decode(call));
            case SubmitEvidence.MODULE -> SubmitEvidence.decode(call);
            case Members.MODULE -> Operation.of(Members.MODULE, Encoding.decodeStrictly(Members.SCHEMA.call(), call));
            case Governance.MODULE ->
                Operation.of(Governance.MODULE, Encoding.decodeStrictly(Governance.SCHEMA.call(), call));
            default -> throw new IllegalArgumentException("the operation is not of a built-in module");
        };
    }
}
