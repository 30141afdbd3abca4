package io.quorate.api.module;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.StringValue;
import io.quorate.chain.Chain;
import io.quorate.chain.ModuleErrors;
import io.quorate.chain.module.ChainModule;
import io.quorate.crypto.signature.SignatureSchemes;
import io.quorate.protocol.port.MerkleState;
import io.quorate.protocol.types.Genesis;
import io.quorate.protocol.types.Height;
import java.io.IOException;
import java.lang.reflect.Method;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What a module in a jar sees of the node, and what its errors do to its classes: see ledger.md, Modules in jars. */
@Tag("full")
class ModuleIsolationTest {
    /** While this system property is set, the initializer of the class {@code Fragile} overflows the stack. */
    private static final String OVERFLOW = "quorate.test.overflow";

    /** A call or query is a verb and an argument. */
    private static final String PROBE = """
            import com.google.protobuf.Empty;
            import com.google.protobuf.StringValue;
            import io.quorate.chain.module.CallContext;
            import io.quorate.chain.module.ChainModule;
            import io.quorate.chain.module.ModuleSchema;
            import io.quorate.chain.module.ReadContext;
            import io.quorate.modules.approvals.PolicyState;
            import io.quorate.modules.approvals.Verdicts;

            import java.util.ServiceLoader;
            import java.util.function.Supplier;

            public class Probe implements ChainModule<Empty, StringValue, StringValue, StringValue> {
                static final StringValue TEXT = StringValue.getDefaultInstance();
                static Runnable beforeThrowing() { return (Runnable) System.getProperties().get("quorate.test.overflow"); }

                public static class Provider implements Supplier<String> { public String get() { return "provided"; } }
                static class Absent { static String value() { return ""; } }
                static class Broken { static String value = "" + Integer.parseInt("x"); }
                static class Fragile { static String value = beforeThrowing() == null ? "intact" : recurse(); }
                static String recurse() { return recurse(); }

                public ModuleSchema<Empty, StringValue, StringValue, StringValue> schema() {
                    return ModuleSchema.of("probe", 1, Empty.getDefaultInstance(), TEXT, TEXT, TEXT);
                }
                public StringValue execute(CallContext context, StringValue call) { return query(context, call); }
                public StringValue query(ReadContext context, StringValue query) {
                    String[] words = query.getValue().split(" ");
                    try {
                        return StringValue.of(switch (words[0]) {
                            case "library" -> tools.jackson.core.JsonFactory.origin();
                            case "service" -> "" + ServiceLoader.load(Supplier.class).findFirst().orElseThrow().get();
                            case "class" -> Class.forName(words[1]).getName();
                            case "resource" -> "" + (Probe.class.getResourceAsStream(words[1]) != null);
                            case "decision" -> "" + io.quorate.modules.decisions.Decisions.find(context, "a/b");
                            case "approval" -> "" + Verdicts.standing(
                                    context, new PolicyState(context, "a/b").nameOf("c", false), context.time());
                            case "assert" -> { assert words.length == 0; yield "skipped"; }
                            case "absent" -> Absent.value();
                            case "broken" -> Broken.value;
                            case "fragile" -> Fragile.value;
                            default -> "" + System.identityHashCode(Probe.class.getClassLoader());
                        });
                    } catch (ClassNotFoundException e) {
                        return StringValue.of("hidden");
                    } finally {
                        Runnable hook = beforeThrowing();
                        if (hook != null) { hook.run(); }
                    }
                }
            }
            """;

    /** Stands for another version of a library that the node has too. */
    private static final String LIBRARY = """
            package tools.jackson.core;
            public class JsonFactory { public static String origin() { return "the jar"; } }
            """;

    @TempDir
    private static Path directory = Path.of("");

    private final ModuleJar jar = ModuleJar.read(directory.resolve("probe.jar"));
    private final Genesis genesis;
    private final Chain chain;
    private final MerkleState state;

    ModuleIsolationTest() throws IOException {
        genesis = TextCalls.developmentChain()
                .withModules(List.of(jar.spec(jar.load().get(0).schema())));
        chain = LoadedChain.of(genesis, List.of(jar)).create(SignatureSchemes.ed25519(), ModuleErrors.IGNORE);
        state = chain.genesis(genesis).changes().over(MerkleState.empty());
    }

    @BeforeAll
    static void buildJar() throws IOException {
        Path classes = Files.createDirectory(directory.resolve("classes"));
        ModuleSources.compile(
                classes,
                Files.writeString(directory.resolve("Probe.java"), PROBE),
                Files.writeString(directory.resolve("JsonFactory.java"), LIBRARY));
        Files.delete(classes.resolve("Probe$Absent.class"));
        Path services = Files.createDirectories(classes.resolve("META-INF/services"));
        Files.writeString(services.resolve(ChainModule.class.getName()), "Probe");
        Files.writeString(services.resolve("java.util.function.Supplier"), "Probe$Provider");
        // A jar that was built with all its dependencies has copies of the shared classes.
        Files.writeString(
                Files.createDirectories(classes.resolve("com/google/protobuf")).resolve("StringValue.class"), "a copy");
        Files.write(directory.resolve("probe.jar"), ModuleSources.jar(ModuleSources.entries(classes)));
    }

    @AfterEach
    void endOverflows() {
        System.getProperties().remove(OVERFLOW);
    }

    /** Lets the initializer of {@code Fragile} overflow the stack. The module runs the hook before each call ends. */
    private static void overflow(Runnable hook) {
        System.getProperties().put(OVERFLOW, hook);
    }

    private String execute(String call) {
        return TextCalls.execute(genesis, chain, state, "probe", call);
    }

    private String query(String query) {
        Chain.Answer answer = chain.query(
                state,
                Height.ZERO,
                genesis.time(),
                "probe",
                StringValue.of(query).toByteString());
        return answer instanceof Chain.Answer.Found found
                ? ((StringValue) found.message()).getValue()
                : ((Chain.Answer.Rejected) answer).rejection().code();
    }

    @Test
    void aLibraryInTheJarRunsEvenIfTheNodeHasAnotherVersion() {
        assertThat(execute("library")).isEqualTo("the jar");
    }

    @Test
    void aModuleCanAskForTheStandingAttemptOfARequest() {
        assertThat(execute("approval")).isEqualTo("Optional.empty");
    }

    @Test
    void serviceLoaderFindsTheProvidersOfTheJar() {
        ClassLoader before = Thread.currentThread().getContextClassLoader();

        assertThat(execute("service")).isEqualTo("provided");
        assertThat(query("service")).isEqualTo("provided");
        assertThat(Thread.currentThread().getContextClassLoader()).isSameAs(before);
    }

    @Test
    void everyMethodOfAModuleIsForwardedToIt() {
        assertThat(Stream.of(IsolatedModule.class.getDeclaredMethods()).map(Method::getName))
                .containsAll(Stream.of(ChainModule.class.getDeclaredMethods())
                        .filter(method -> !method.isSynthetic())
                        .map(Method::getName)
                        .toList());
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "java.sql.Timestamp",
                "com.google.protobuf.Struct",
                "io.quorate.chain.module.Table",
                "io.quorate.modules.decisions.Decision$Status",
                "io.quorate.modules.proto.QuorumProto$Ballot",
                "io.quorate.protocol.types.TransactionResult$Ok"
            })
    void theJdkProtobufAndTheInterfacesAreVisible(String name) {
        assertThat(execute("class " + name)).isEqualTo(name);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "tools.jackson.databind.ObjectMapper",
                "io.quorate.chain.Chain",
                "io.quorate.modules.ModuleCatalogue",
                "io.quorate.protocol.types.Genesis",
                "io.quorate.api.module.ModuleJar"
            })
    void theOtherClassesOfTheNodeAreHidden(String name) throws ClassNotFoundException {
        assertThat(Class.forName(name)).isNotNull();
        assertThat(execute("class " + name)).isEqualTo("hidden");
    }

    @Test
    void aModuleReadsTheBuiltInModules() {
        assertThat(execute("decision")).isEqualTo("Optional.empty");
    }

    @Test
    void onlyTheResourcesOfTheJarAreVisible() {
        assertThat(execute("resource /META-INF/services/java.util.function.Supplier"))
                .isEqualTo("true");
        assertThat(execute("resource /io/quorate/api/version/build.properties")).isEqualTo("false");
    }

    @Test
    void assertionsAreEnabledWhateverTheOptionsOfTheJvm() {
        assertThat(execute("assert")).isEqualTo("MODULE_ERROR");
    }

    @ParameterizedTest
    @ValueSource(strings = {"absent", "broken"})
    void aMissingClassAndAFailedInitializerGiveOneResultAtEveryUseAndKeepTheClasses(String call) {
        String loader = execute("loader");

        assertThat(List.of(execute(call), execute(call), query(call))).containsOnly("MODULE_ERROR");
        assertThat(execute("loader")).isEqualTo(loader);
    }

    @Test
    void stackOverflowInAnInitializerIsNotRecordedAndDoesNotAffectLaterCalls() {
        overflow(() -> {});
        assertThatThrownBy(() -> execute("fragile")).isInstanceOf(StackOverflowError.class);
        assertThatThrownBy(() -> query("fragile")).isInstanceOf(StackOverflowError.class);
        endOverflows();

        assertThat(execute("fragile")).isEqualTo("intact");
        assertThat(query("fragile")).isEqualTo("intact");
    }

    @Test
    @Timeout(60)
    void aStackOverflowOnAnotherThreadDoesNotAffectABlock() throws InterruptedException {
        String loader = execute("loader");
        CountDownLatch overflowed = new CountDownLatch(1);
        CompletableFuture<Void> executed = new CompletableFuture<>();
        overflow(() -> {
            overflowed.countDown();
            executed.join();
        });
        CompletableFuture<String> query = CompletableFuture.supplyAsync(() -> query("fragile"));
        overflowed.await();
        endOverflows();

        // The class of the query is unusable now, and the chain has not seen the error yet.
        String result = execute("fragile");
        executed.complete(null);

        assertThat(result).isEqualTo("intact");
        assertThatThrownBy(query::join).hasCauseInstanceOf(StackOverflowError.class);
        assertThat(execute("loader")).isEqualTo(loader);
    }
}
