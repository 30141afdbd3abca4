package io.quorate.api.application;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.api.genesis.GenesisFormat;
import io.quorate.api.json.Json;
import io.quorate.modules.ModuleCatalogue;
import io.quorate.modules.values.KvModule;
import io.quorate.protocol.types.ModuleSpec;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.node.ObjectNode;

/** architecture.md, Applications. The tests of this module run in a program that has none. */
class ApplicationsTest {
    @TempDir
    private Path directory;

    public interface Plugin {}

    public record First() implements Plugin {}

    public record Second() implements Plugin {}

    private URL library(String resource, String... lines) throws IOException {
        Path root = Files.createTempDirectory(directory, "library");
        Files.createDirectories(root.resolve(resource).getParent());
        Files.write(root.resolve(resource), List.of(lines));
        return root.toUri().toURL();
    }

    private URL declaring(Class<?> service) throws IOException {
        return library("META-INF/services/" + Plugin.class.getName(), service.getName());
    }

    private List<Plugin> pluginsOf(URL... classPath) throws IOException {
        try (URLClassLoader loader = new URLClassLoader(classPath, getClass().getClassLoader())) {
            return Applications.all(Plugin.class, loader);
        }
    }

    @Test
    void theListGivesTheImplementationsOfAnInterfaceInItsOrder() throws IOException {
        URL program = library(
                Applications.LIST,
                "# a comment",
                Second.class.getName() + "\r",
                "",
                "java.lang.String",
                First.class.getName());

        assertThat(pluginsOf(program)).containsExactly(new Second(), new First());
    }

    @Test
    void aFurtherJarAddsNothingToAProgramWithAList() throws IOException {
        URL program = library(Applications.LIST, First.class.getName());

        assertThat(pluginsOf(program, library(Applications.LIST, Second.class.getName()), declaring(Second.class)))
                .containsExactly(new First());
    }

    @Test
    void aProgramWithoutAListHasWhatItsLibrariesDeclare() throws IOException {
        assertThat(pluginsOf(declaring(First.class), declaring(Second.class)))
                .containsExactly(new First(), new Second());
    }

    @Test
    void aMissingClassIsNamed() {
        assertThatThrownBy(() -> pluginsOf(library(Applications.LIST, "example.Missing")))
                .hasMessageContainingAll("example.Missing", Applications.LIST);
    }

    @Test
    void aModuleCannotBeBuiltInTwice() {
        assertThatThrownBy(() -> ModuleCatalogue.of(List.of(new KvModule())))
                .hasMessageContaining("module kv version 1 is built in twice");
    }

    @Test
    void theDefaultModulesOfAGenesisFileDoNotDependOnTheProgram() throws IOException {
        ObjectNode file = (ObjectNode) Json.read(Files.readAllBytes(Path.of("../config/chains/dev.json")));
        file.remove("modules");

        assertThatThrownBy(() -> GenesisFormat.parse(file.toString().getBytes(StandardCharsets.UTF_8), "dev"))
                .hasMessageContainingAll("lacks the application with the module \"quorum\"", "\"approvals\"");
    }

    @Test
    void aDevelopmentChainHasTheModulesOfTheProgram() throws IOException {
        byte[] file = GenesisFormat.withBuiltInModules(Files.readAllBytes(Path.of("../config/chains/dev.json")));

        assertThat(GenesisFormat.parse(file, "dev").modules())
                .map(ModuleSpec::name)
                .containsExactly("kv");
    }
}
