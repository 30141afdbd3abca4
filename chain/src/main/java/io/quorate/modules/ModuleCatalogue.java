package io.quorate.modules;

import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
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
import io.quorate.modules.values.KvModule;
import io.quorate.protocol.types.Genesis;
import io.quorate.protocol.types.ModuleSpec;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/** The modules that are built into a program: the key-value store, and those of its applications. Immutable. */
public final class ModuleCatalogue {
    /**
     * These names are part of the genesis format, whichever applications a program has. The list must never grow,
     * because a jar of an existing chain may have any other name.
     */
    private static final List<String> RESERVED_NAMES =
            List.of("quorum", "kv", "approvals", "staking", "slashing", "members", "governance");

    private final List<ChainModule<?, ?, ?, ?>> all;
    private final ModuleSchemas schemas;

    private ModuleCatalogue(List<ChainModule<?, ?, ?, ?>> all) {
        this.all = all;
        this.schemas = ModuleSchemas.of(
                all.stream().<ModuleSchema<?, ?, ?, ?>>map(ChainModule::schema).toList());
    }

    /**
     * The key-value store and these modules. A newer version must come before the older ones of its name.
     *
     * @throws IllegalArgumentException if two modules have the same name and version
     */
    public static ModuleCatalogue of(List<? extends ChainModule<?, ?, ?, ?>> modules) {
        List<ChainModule<?, ?, ?, ?>> all = new ArrayList<>(modules);
        all.add(new KvModule());
        // The order of a new chain's modules is part of its id.
        all.sort(Comparator.comparingInt(module -> rank(module.schema().name())));
        Set<String> seen = new TreeSet<>();
        for (ChainModule<?, ?, ?, ?> module : all) {
            String name = module.schema().name() + " version " + module.schema().version();
            if (!seen.add(name)) {
                throw new IllegalArgumentException("module " + name + " is built in twice: remove or rename one");
            }
        }
        return new ModuleCatalogue(List.copyOf(all));
    }

    private static int rank(String name) {
        return isReserved(name) ? RESERVED_NAMES.indexOf(name) : RESERVED_NAMES.size();
    }

    /** Whether no genesis file may give this name to a module in a jar. */
    public static boolean isReserved(String name) {
        return RESERVED_NAMES.contains(name);
    }

    /** Every version of every module. */
    public List<ChainModule<?, ?, ?, ?>> all() {
        return all;
    }

    /** Their schemas, and the chain's own. */
    public ModuleSchemas schemas() {
        return schemas;
    }

    /**
     * The schemas of these modules, and of the built-in ones with other names, which an upgrade may have added. Of
     * several modules with one name, the last counts.
     */
    public ModuleSchemas schemasWith(List<ModuleSpec> modules) {
        Map<String, ModuleSpec> byName = new LinkedHashMap<>();
        Stream.concat(specs().stream(), modules.stream()).forEach(spec -> byName.put(spec.name(), spec));
        return schemas.forModules(List.copyOf(byName.values()));
    }

    /** The modules of a new chain: the newest version of each, with its default settings. */
    public List<ModuleSpec> specs() {
        Map<String, ModuleSpec> newest = new LinkedHashMap<>();
        all.forEach(module -> newest.putIfAbsent(module.schema().name(), defaultSpec(module.schema())));
        return List.copyOf(newest.values());
    }

    private static <S extends Message> ModuleSpec defaultSpec(ModuleSchema<S, ?, ?, ?> schema) {
        return schema.spec(schema.settings());
    }

    /** A chain that runs built-in modules only. */
    public Chain chain(Genesis genesis, SignatureScheme votes, SignatureScheme transactions) {
        return new Chain(genesis, all, votes, transactions, ModuleErrors.IGNORE);
    }

    /**
     * Decodes an operation of a built-in module or of the chain's own, and checks the format of its call.
     *
     * @throws IllegalArgumentException if it is malformed, or of another module
     */
    public Operation operation(byte[] encoded) {
        ChainProto.Operation envelope = Operation.envelope(encoded);
        ByteString call = envelope.getCall();
        return switch (envelope.getModule()) {
            case StakingCalls.MODULE -> Operation.of(StakingCalls.MODULE, StakingCalls.decode(call));
            case SubmitEvidence.MODULE -> SubmitEvidence.decode(call);
            case Members.MODULE -> Operation.of(Members.MODULE, Encoding.decodeStrictly(Members.SCHEMA.call(), call));
            case Governance.MODULE ->
                Operation.of(Governance.MODULE, Encoding.decodeStrictly(Governance.SCHEMA.call(), call));
            default ->
                decode(
                        all.stream()
                                .filter(module -> module.schema().name().equals(envelope.getModule()))
                                .findFirst()
                                .orElseThrow(() ->
                                        new IllegalArgumentException("the operation is not of a built-in module")),
                        call);
        };
    }

    private static <C extends Message> Operation decode(ChainModule<?, C, ?, ?> module, ByteString call) {
        C decoded = Encoding.decodeStrictly(module.schema().call(), call);
        module.check(decoded);
        return Operation.of(module.schema().name(), decoded);
    }
}
