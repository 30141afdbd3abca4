package io.quorate.system.fuzz;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

import java.nio.file.Path;
import java.util.HexFormat;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Replays what {@code scripts/fuzz} has found, without the fuzzer. When the blocks of a target's own chain change, the
 * signed ones in its corpus look like forgeries: delete that corpus and {@code target/fuzz}, and fuzz again.
 */
class FuzzCorpusTest {
    @TempDir
    Path scratch;

    static Set<String> targets() {
        return FuzzDriver.TARGETS.keySet();
    }

    @ParameterizedTest
    @MethodSource("targets")
    void aTargetAcceptsItsSeedsAndWithstandsItsCorpus(String name) throws Exception {
        try (FuzzTarget target = FuzzDriver.TARGETS.get(name).create(scratch)) {
            assertThat(target.seeds()).isNotEmpty();
            for (byte[] seed : target.seeds()) {
                assertThat(target.accepts(seed))
                        .as(() -> name + " accepts " + HexFormat.of().formatHex(seed))
                        .isTrue();
            }
            List<byte[]> corpus = new FuzzCorpus(name).read();
            assertThat(corpus).as("the corpus of scripts/fuzz %s", name).isNotEmpty();
            for (byte[] input : corpus) {
                assertThatCode(() -> target.accepts(input))
                        .as(() -> name + " withstands " + HexFormat.of().formatHex(input))
                        .doesNotThrowAnyException();
            }
        }
    }
}
