package io.quorate.storage.snapshot;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.protocol.tree.LeafChange;
import io.quorate.storage.files.DiskDirectory;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class LeafFileTest {
    private static final int LEAVES = 10_000;

    private static List<LeafChange> leaves(int value) {
        return IntStream.range(0, LEAVES)
                .mapToObj(key -> LeafChange.of(
                        ByteBuffer.allocate(Integer.BYTES).putInt(key).array(), Optional.of(new byte[] {(byte) value})))
                .sorted()
                .toList();
    }

    /** With too little room, each of the 256 sections has one full bucket. */
    @ParameterizedTest
    @CsvSource({"10000, 9900", "1, 4096"})
    void itHoldsTheLeavesThatFitAndNoOthers(long expected, long held, @TempDir Path directory) {
        try (LeafFile file = new LeafFile(new DiskDirectory(directory, false), expected)) {
            leaves(1).forEach(file::add);

            assertThat(leaves(1).stream().filter(file::contains).count()).isGreaterThanOrEqualTo(held);
            assertThat(leaves(2)).noneMatch(file::contains);
        }
        assertThat(directory).isEmptyDirectory();
    }
}
