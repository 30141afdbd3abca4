package io.quorate.api.module;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.StringValue;
import io.quorate.chain.Chain;
import io.quorate.chain.governance.Configuration;
import io.quorate.chain.module.ChainModule;
import io.quorate.chain.module.ModuleSchema;
import io.quorate.chain.proto.GovernanceProto.Upgrade;
import io.quorate.crypto.signature.SignatureSchemes;
import io.quorate.protocol.port.MerkleState;
import io.quorate.protocol.types.Genesis;
import io.quorate.protocol.types.ModuleSpec;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The need for a withdrawn class never becomes a result: see ledger.md, Modules in jars. */
class WithdrawnClassesTest {
    private static final String WITHDRAWN = "io.quorate.modules.values.KvModule";

    /** Every jar has all these classes, and names one as its module. A call is a verb and the name of a class. */
    private static final String SOURCE = """
            import com.google.protobuf.Message;
            import com.google.protobuf.StringValue;
            import io.quorate.chain.module.CallContext;
            import io.quorate.chain.module.ChainModule;
            import io.quorate.chain.module.FailureReason;
            import io.quorate.chain.module.ModuleSchema;
            import io.quorate.chain.module.ReadContext;
            import io.quorate.modules.values.KvModule;
            import java.lang.reflect.Proxy;
            import java.util.concurrent.CompletableFuture;

            public class Seeker implements ChainModule<Message, Message, Message, Message> {
                static final StringValue TEXT = StringValue.getDefaultInstance();
                Message call() { return TEXT; }
                public ModuleSchema<Message, Message, Message, Message> schema() {
                    return ModuleSchema.of("seeker", 1, TEXT, call(), TEXT, TEXT);
                }
                public Message query(ReadContext context, Message query) { return TEXT; }
                public Message execute(CallContext context, Message call) {
                    String[] words = ((StringValue) call).getValue().split(" ");
                    return StringValue.of(switch (words[0]) {
                        case "catch" -> seek(words[1]);
                        case "array" -> seek("[L" + words[1] + ";");
                        case "thread" -> CompletableFuture.supplyAsync(() -> seek(words[1])).join();
                        case "reject" -> throw FailureReason.of("NO", "{}").reject(seek(words[1]));
                        case "throw" -> throw new IllegalStateException(seek(words[1]));
                        default -> KvModule.NAME;
                    });
                }
                static String seek() { return seek("io.quorate.modules.values.KvModule"); }
                static String seek(String name) {
                    try { return Class.forName(name).getName(); } catch (Throwable e) { return e.toString(); }
                }
                int hash() { return 0; }
                /** A message that seeks the class and fails when it is decoded or encoded. */
                Message seeking() {
                    return (Message) Proxy.newProxyInstance(
                            Seeker.class.getClassLoader(), new Class<?>[] {Message.class}, (self, method, values) ->
                                    switch (method.getName()) {
                                        case "getDescriptorForType" -> TEXT.getDescriptorForType();
                                        case "getDefaultInstanceForType" -> self;
                                        case "hashCode" -> hash();
                                        default -> throw new IllegalArgumentException(seek());
                                    });
                }
            }
            class Helper { static Object help() { return new KvModule(); } }
            interface Service {}
            """;

    /** The bodies of subclasses of {@code Seeker}, by name. */
    private static final Map<String, String> MODULES = Map.of(
            "Direct", "Object rare() { return new io.quorate.modules.values.KvModule(); }",
            "Declaring", "void rare(io.quorate.modules.values.KvModule[] modules) {}",
            "Indirect", "Object rare() { return Helper.help(); }",
            "Served", "Object rare() { return java.util.ServiceLoader.load(Service.class); }",
            "Constructing", "{ seek(); }",
            "Initializing", "public void initialize(Store store, Message settings) { seek(); }",
            "Checking", "public void check(Message call) { throw new IllegalArgumentException(seek()); }",
            "Beginning", "public void beginBlock(WriteContext context) { seek(); }",
            "Decoding", "Message call() { return seeking(); }",
            "Encoding", "public Message execute(CallContext context, Message call) { return seeking(); }");

    @TempDir
    private static Path directory = Path.of("");

    private final List<Throwable> logged = new ArrayList<>();
    private Genesis genesis;
    private Chain chain;
    private MerkleState state;

    @BeforeAll
    static void compile() throws IOException {
        List<Path> sources = new ArrayList<>();
        sources.add(source("Seeker", SOURCE));
        sources.add(source(
                "KvModule",
                "package io.quorate.modules.values;"
                        + " public class KvModule { public static final String NAME = \"kv\"; }"));
        sources.add(source(
                "Hashing",
                "public class Hashing extends Decoding { int hash() { return Integer.parseInt(seek()); } }"));
        sources.add(source("Own", "package io.quorate.modules.values; public class Own {}"));
        for (Map.Entry<String, String> module : MODULES.entrySet()) {
            sources.add(source(module.getKey(), """
                    import com.google.protobuf.Message;
                    import io.quorate.chain.module.CallContext;
                    import io.quorate.chain.module.Store;
                    import io.quorate.chain.module.WriteContext;
                    public class %s extends Seeker { %s }
                    """.formatted(module.getKey(), module.getValue())));
        }
        ModuleSources.compile(Files.createDirectory(directory.resolve("classes")), sources.toArray(Path[]::new));
    }

    private static Path source(String name, String text) throws IOException {
        return Files.writeString(directory.resolve(name + ".java"), text);
    }

    /** A jar that also has a class of its own under the withdrawn name, which 0.3.0 ignores. */
    private static ModuleJar jar(String module) throws IOException {
        Map<String, byte[]> entries = ModuleSources.entries(directory.resolve("classes"));
        entries.put("META-INF/services/" + ChainModule.class.getName(), module.getBytes(StandardCharsets.UTF_8));
        entries.put("META-INF/services/Service", "Helper # a comment".getBytes(StandardCharsets.UTF_8));
        return ModuleJar.read(Files.write(directory.resolve(module + ".jar"), ModuleSources.jar(entries)));
    }

    private static ModuleSpec spec(ModuleJar jar) {
        StringValue text = StringValue.getDefaultInstance();
        return jar.spec(ModuleSchema.of("seeker", 1, text, text, text, text));
    }

    private void start(String module) throws IOException {
        ModuleJar jar = jar(module);
        start(jar, List.of(spec(jar)));
    }

    private void start(ModuleJar jar, List<ModuleSpec> modules) throws IOException {
        genesis = TextCalls.developmentChain().withModules(modules);
        chain = LoadedChain.of(genesis, List.of(jar))
                .create(SignatureSchemes.ed25519(), (module, method, thrown) -> logged.add(thrown));
        state = chain.genesis(genesis).changes().over(MerkleState.empty());
    }

    /** Starts a chain without the module, and returns an upgrade that adds it. */
    private Upgrade startBefore(String module) throws IOException {
        ModuleJar jar = jar(module);
        start(jar, List.of());
        return Upgrade.newBuilder()
                .setName("next")
                .setProtocolVersion(1)
                .addModules(Configuration.message(spec(jar)))
                .build();
    }

    /** No node of this release declares itself ready for such a jar, but those of an earlier one may have. */
    private void makeDue(Upgrade upgrade) {
        state = TextCalls.withDueUpgrade(state, upgrade);
    }

    private String execute(String call) {
        return TextCalls.execute(genesis, chain, state, "seeker", call);
    }

    private void assertNoResult(String call) {
        assertThatThrownBy(() -> execute(call))
                .isInstanceOf(VirtualMachineError.class)
                .hasMessageContaining(WITHDRAWN)
                .isIn(logged);
    }

    @ParameterizedTest
    @ValueSource(strings = {"Direct", "Declaring", "Indirect", "Served", "Constructing", "Initializing"})
    void aNodeDoesNotStartWithAJarThatNeedsAWithdrawnClass(String module) {
        assertThatThrownBy(() -> start(module))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining("the module needs the class " + WITHDRAWN);
    }

    @ParameterizedTest
    @ValueSource(strings = {"Direct", "Constructing"})
    void aNodeIsNotReadyForAnUpgradeToSuchAJar(String module) throws IOException {
        Upgrade upgrade = startBefore(module);

        assertThat(chain.tryUpgrade(state, upgrade)).isFalse();
        assertThat(chain.unsupported(state, upgrade).orElseThrow().message()).contains(module + ".jar", WITHDRAWN);
    }

    @ParameterizedTest
    @ValueSource(strings = {"Initializing", "Hashing"})
    void anUpgradeWhoseMigrationOrSchemaSeeksAWithdrawnClassIsNeitherAppliedNorAbandoned(String module)
            throws IOException {
        makeDue(startBefore(module));

        assertThatThrownBy(() -> execute("constant"))
                .isInstanceOf(VirtualMachineError.class)
                .hasMessageContaining(WITHDRAWN);
    }

    @Test
    void inlinedConstantsAndClassesThatTheModuleCannotReachDoNotMatter() throws IOException {
        start("Seeker");
        assertThat(execute("constant")).isEqualTo("kv");
    }

    @ParameterizedTest
    @ValueSource(strings = {"catch", "array", "thread", "reject", "throw"})
    void aCallThatCatchesTheErrorHasNoResultAndOtherCallsContinue(String verb) throws IOException {
        start("Seeker");

        assertNoResult(verb + " " + WITHDRAWN);
        assertNoResult(verb + " " + WITHDRAWN);
        assertThat(execute("constant")).isEqualTo("kv");
    }

    @ParameterizedTest
    @ValueSource(strings = {"Checking", "Beginning", "Decoding", "Encoding"})
    void noOtherStepOfABlockHasAResultEither(String module) throws IOException {
        start(module);

        assertNoResult("constant");
    }

    /** The node has the first two classes, of which the second is newer than 0.3.0. The jar has the third. */
    @ParameterizedTest
    @ValueSource(
            strings = {
                "io.quorate.chain.Chain",
                "io.quorate.modules.statements.VoterKeys",
                "io.quorate.modules.values.Own",
                "io.quorate.modules.values.KvModule$Absent",
                "io.quorate.protocol.types.Height$Absent",
                "com.google.protobuf.Absent"
            })
    void aClassThatWasNeverSharedIsMerelyMissing(String name) throws IOException {
        start("Seeker");

        assertThat(execute("catch " + name)).isEqualTo("java.lang.ClassNotFoundException: " + name);
        assertThat(execute("throw " + name)).isEqualTo("MODULE_ERROR");
    }
}
