package io.quorate.api.module;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.Empty;
import com.google.protobuf.Int64Value;
import com.google.protobuf.Message;
import com.google.protobuf.SourceContext;
import com.google.protobuf.Struct;
import io.quorate.api.genesis.GenesisFormat;
import io.quorate.api.json.Json;
import io.quorate.chain.Chain;
import io.quorate.chain.ModuleErrors;
import io.quorate.chain.module.ChainModule;
import io.quorate.chain.module.ModuleSchema;
import io.quorate.chain.module.Table;
import io.quorate.crypto.signature.SignatureSchemes;
import io.quorate.protocol.types.Genesis;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.node.ObjectNode;

/** Loads jars whose classes are compiled here, and so are not on the class path. */
class ModuleLoadingTest {
    private static final String SOURCE = """
            import com.google.protobuf.Empty;
            import com.google.protobuf.Message;
            import io.quorate.chain.module.CallContext;
            import io.quorate.chain.module.ChainModule;
            import io.quorate.chain.module.ModuleSchema;
            import io.quorate.chain.module.ReadContext;
            import io.quorate.chain.module.Store;

            public class Tiny implements ChainModule<Empty, Empty, Empty, Empty> {
                static final Empty NONE = Empty.getDefaultInstance();
                int version() { return 1; }
                public ModuleSchema<Empty, Empty, Empty, Empty> schema() {
                    return ModuleSchema.of("tiny", version(), NONE, NONE, NONE, NONE);
                }
                public Empty execute(CallContext context, Empty call) { return NONE; }
                public Message query(ReadContext context, Empty query) { return NONE; }

                public static class Second extends Tiny { int version() { return 2; } }
                public static class Invalid extends Tiny { int version() { return 0; } }
                public static class Asserting extends Tiny { int version() { throw new AssertionError("to do"); } }
                public static class Throwing extends Tiny { { Integer.parseInt("two\\nlines"); } }
                public static class Picky extends Tiny {
                    public void initialize(Store store, Empty settings) { Integer.parseInt("two\\nlines"); }
                }
                public static class Dependent extends Tiny {
                    public void initialize(Store store, Empty settings) { new Second(); }
                }
            }
            """;

    @TempDir
    private static Path directory = Path.of("");

    @BeforeAll
    static void compile() throws IOException {
        ModuleSources.compile(directory, Files.writeString(directory.resolve("Tiny.java"), SOURCE));

        byte[] newer = Files.readAllBytes(directory.resolve("Tiny.class"));
        newer[7] = 127; // the major version
        Files.write(directory.resolve("Newer.class"), newer);
    }

    /** A jar with the class Tiny and these providers. */
    private static ModuleJar jar(String... providers) throws IOException {
        Path file = Files.createTempFile(directory, "module", ".jar");
        try (ZipOutputStream out = new ZipOutputStream(Files.newOutputStream(file))) {
            for (String name : Stream.concat(Stream.of("Tiny"), Stream.of(providers))
                    .distinct()
                    .toList()) {
                out.putNextEntry(new ZipEntry(name + ".class"));
                Files.copy(directory.resolve(name + ".class"), out);
            }
            if (providers.length > 0) {
                out.putNextEntry(new ZipEntry("META-INF/services/" + ChainModule.class.getName()));
                out.write(String.join("\n", providers).getBytes(StandardCharsets.UTF_8));
            }
        }
        return ModuleJar.read(file);
    }

    private static ModuleSchema<?, ?, ?, ?> schema(int version) {
        Empty none = Empty.getDefaultInstance();
        return ModuleSchema.of("tiny", version, none, none, none, none);
    }

    private static Genesis genesis(ModuleJar jar, ModuleSchema<?, ?, ?, ?> schema) throws IOException {
        Genesis dev = TextCalls.developmentChain();
        return GenesisFormat.parse(GenesisFormat.write(dev.withModules(List.of(jar.spec(schema)))), "it");
    }

    private static int versionInForce(Genesis genesis, ModuleJar... jars) {
        Chain chain = LoadedChain.of(genesis, List.of(jars)).create(SignatureSchemes.ed25519(), ModuleErrors.IGNORE);
        return chain.schemas().find("tiny").orElseThrow().version();
    }

    private static void assertRefused(Genesis genesis, List<ModuleJar> jars, String... parts) {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> LoadedChain.of(genesis, jars))
                .withMessageContainingAll(parts)
                .withMessageNotContaining("\n");
    }

    @Test
    void ofSeveralVersionsTheOneInGenesisRuns() throws IOException {
        ModuleJar first = jar("Tiny");
        ModuleJar both = jar("Tiny", "Tiny$Second");

        assertThat(versionInForce(genesis(first, schema(1)), both, first)).isEqualTo(1);
        assertThat(versionInForce(genesis(both, schema(2)), first, both)).isEqualTo(2);
    }

    @Test
    void jsonNeverHidesTheFieldsOfALaterVersion() {
        byte[] later = com.google.protobuf.Duration.newBuilder()
                .setSeconds(1)
                .setNanos(2)
                .build()
                .toByteArray();

        assertThat(ProtoJson.of(
                        Int64Value.getDefaultInstance(), Int64Value.of(1).toByteArray()))
                .isPresent();
        assertThat(ProtoJson.of(Int64Value.getDefaultInstance(), later)).isEmpty();
    }

    @Test
    void theBytesThatWereHashedRunEvenIfTheFileChanges() throws IOException {
        ModuleJar jar = jar("Tiny");
        Files.writeString(jar.file(), "rebuilt");

        assertThat(versionInForce(genesis(jar, schema(1)), jar)).isEqualTo(1);
    }

    @Test
    void aJarWithAnotherHashIsNeverRun() throws IOException {
        ModuleJar named = jar("Tiny");
        ModuleJar other = jar("Tiny$Throwing");
        Genesis genesis = genesis(named, schema(1));

        assertRefused(genesis, List.of(), "needs module tiny version 1", named.hash() + " with --module");
        assertRefused(genesis, List.of(other), other.file() + " has " + other.hash());
        assertThat(versionInForce(genesis, other, named)).isEqualTo(1);
    }

    @Test
    void theSchemaInGenesisMustBeThatOfTheJar() throws IOException {
        ModuleJar jar = jar("Tiny");
        Genesis forged = genesis(jar, schema(1).withTables(Table.of("tiny", "more", Empty.getDefaultInstance())));

        assertRefused(forged, List.of(jar), "differs from that in " + jar.file());
    }

    @Test
    void aFileWithoutAModuleIsRefused() throws IOException {
        ModuleJar source = ModuleJar.read(directory.resolve("Tiny.java"));
        ModuleJar library = jar();

        assertRefused(genesis(source, schema(1)), List.of(source), "it is not a jar");
        assertRefused(genesis(library, schema(1)), List.of(library), "has no module", "META-INF/services/");
    }

    @ParameterizedTest
    @CsvSource({
        "Newer, compile it with --release 25",
        "Tiny$Throwing, NumberFormatException",
        "Tiny$Invalid, must be at least 1",
        "Tiny$Asserting, AssertionError: to do",
        "Tiny$Picky, module tiny rejects its settings",
        "Tiny$Dependent, the class Tiny$Second is missing"
    })
    void aBrokenModuleIsRefusedInOneLine(String provider, String reason) throws IOException {
        ModuleJar jar = jar(provider);

        assertRefused(genesis(jar, schema(1)), List.of(jar), reason);
    }

    private static Genesis withSettings(ModuleJar jar, Message defaults, String settings) throws IOException {
        Empty none = Empty.getDefaultInstance();
        ObjectNode file = GenesisFormat.tree(genesis(jar, ModuleSchema.of("tiny", 1, defaults, none, none, none)));
        file.withObject("/modules/0")
                .set("settings", Json.read(settings.replace('\'', '"').getBytes(StandardCharsets.UTF_8)));
        return GenesisFormat.parse(file.toString().getBytes(StandardCharsets.UTF_8), "it");
    }

    @Test
    void theOrderOfAMapInTheSettingsDoesNotChangeTheChainId() throws IOException {
        ModuleJar jar = jar("Tiny");
        Struct type = Struct.getDefaultInstance();
        Genesis sorted = withSettings(jar, type, "{'a':1,'b':[{'x':1,'y':2}]}");

        assertThat(withSettings(jar, type, "{'b':[{'y':2,'x':1}],'a':1}").chain())
                .isEqualTo(sorted.chain());
        assertThat(withSettings(jar, type, "{'a':1,'b':[{'x':2,'y':1}]}").chain())
                .isNotEqualTo(sorted.chain());
    }

    @Test
    void aSettingOfZeroIsNotSilentlyReplacedByItsDefault() throws IOException {
        ModuleJar jar = jar("Tiny");
        Message defaults = SourceContext.newBuilder().setFileName("default").build();

        assertThat(withSettings(jar, defaults, "{}").modules().get(0).settings())
                .isEqualTo(defaults.toByteString());
        assertThatThrownBy(() -> withSettings(jar, defaults, "{'fileName':''}"))
                .hasMessageContaining("fileName cannot be zero");
        assertThatThrownBy(() -> withSettings(jar, Int64Value.of(1), "0")).hasMessageContaining("value cannot be zero");
    }
}
