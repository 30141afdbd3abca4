package io.quorate.dist;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.cli.Program;
import io.quorate.crypto.hash.Hash;
import io.quorate.modules.ModuleCatalogue;
import io.quorate.protocol.replica.Replica;
import io.quorate.simulator.scenario.BehaviorKind;
import io.quorate.storage.BasePath;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Checks that the bugs planted by the simulator's tests, and the tools that plant them, are not in any shipped module.
 */
@Tag("gate")
class NoPlantedBugTest {
    private static final List<Class<?>> OF_EACH_MODULE = List.of(
            Hash.class, Replica.class, BasePath.class, ModuleCatalogue.class, BehaviorKind.class, Program.class);

    @Test
    void noShippedModuleContainsAPlantedBug() throws Exception {
        for (Class<?> one : OF_EACH_MODULE) {
            Path place = Path.of(
                    one.getProtectionDomain().getCodeSource().getLocation().toURI());
            if (Files.isDirectory(place)) {
                assertContainsNone(place);
            } else {
                try (FileSystem jar = FileSystems.newFileSystem(place)) {
                    assertContainsNone(jar.getPath("/"));
                }
            }
        }
    }

    private static void assertContainsNone(Path root) throws Exception {
        try (Stream<Path> files = Files.walk(root)) {
            assertThat(files.map(Path::toString).filter(name -> name.endsWith(".class")))
                    .as(root.toUri().toString())
                    .isNotEmpty()
                    .noneMatch(name -> name.contains("planted") || name.contains("bytebuddy"));
        }
    }
}
