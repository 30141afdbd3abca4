package io.quorate.api.genesis;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.api.application.Applications;
import io.quorate.api.json.Json;
import io.quorate.chain.ModuleSchemas;
import io.quorate.chain.SchemaCodec;
import io.quorate.chain.module.ModuleSchema;
import io.quorate.client.FirstModules;
import io.quorate.modules.values.KvModule;
import io.quorate.protocol.types.Genesis;
import io.quorate.protocol.types.ModuleSpec;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.node.ObjectNode;

/**
 * compatibility.md: a release with more built-in modules, and newer versions of them, reads a genesis file as this one
 * does.
 */
class LaterReleaseTest {
    private static final Path VECTORS = Path.of("../../docs/spec/vectors/genesis");

    static List<Path> files() throws IOException {
        try (Stream<Path> files = Stream.concat(Files.list(VECTORS), Files.list(Path.of("../../config/chains")))) {
            return files.sorted().toList();
        }
    }

    /** It has a further module, and a version 2 of each module of this chain, also of those that are jars here. */
    private static ModuleSchemas laterRelease(Genesis genesis) {
        List<ModuleSchema<?, ?, ?, ?>> all = new ArrayList<>();
        all.add(invented("further", 1));
        for (ModuleSpec module : genesis.modules()) {
            all.add(invented(module.name(), module.version() + 1));
            module.jar().ifPresent(jar -> all.add(invented(module.name(), module.version())));
        }
        all.addAll(Applications.modules().schemas().all());
        return ModuleSchemas.of(all);
    }

    private static ModuleSchema<?, ?, ?, ?> invented(String name, int version) {
        var kv = KvModule.SCHEMA;
        return ModuleSchema.of(
                name, version, kv.settings().toBuilder().setMaxKeys(7).build(), kv.call(), kv.result(), kv.query());
    }

    @ParameterizedTest
    @MethodSource("files")
    void aLaterReleaseDerivesTheSameChainIdAndSchemas(Path file) throws IOException {
        Genesis today = GenesisFormat.read(file);
        ModuleSchemas later = laterRelease(today);

        Genesis then = GenesisReader.read(Files.readAllBytes(file), "it", later);

        assertThat(GenesisFormat.canonical(then)).isEqualTo(GenesisFormat.canonical(today));
        assertThat(later.forGenesis(then).all().stream()
                        .map(SchemaCodec::encode)
                        .toList())
                .isEqualTo(GenesisFormat.schemas(today).all().stream()
                        .map(SchemaCodec::encode)
                        .toList());
    }

    @ParameterizedTest
    @ValueSource(strings = {"quorum", "kv", "approvals", "staking", "slashing", "members", "governance"})
    void noJarMayHaveOneOfTheFirstNames(String name) throws IOException {
        ObjectNode file = GenesisFormat.tree(GenesisFormat.read(VECTORS.resolve("modules.json")));
        ObjectNode module = file.findParent("jar").put("name", name);
        file.putArray("modules").add(module);

        assertThat(Applications.modules().schemas().find(name)).isPresent();
        assertThatThrownBy(() -> GenesisFormat.parse(file.toString().getBytes(StandardCharsets.UTF_8), "it"))
                .hasMessageContaining("is the name of a built-in module");
    }

    @Test
    void aWrittenFileStatesItsModulesEvenIfTheyAreTheDefault() throws IOException {
        Genesis genesis = GenesisFormat.read(Path.of("../../config/chains/dev.json"))
                .withModules(FirstModules.of(Applications.modules()));

        assertThat(Json.read(GenesisFormat.write(genesis)).get("modules"))
                .map(module -> module.get("name").asString() + " " + module.get("version"))
                .containsExactly("quorum 1", "kv 1", "approvals 1");
    }
}
