package io.quorate.network.memory;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class MachineMemoryTest {
    @TempDir
    private Path root = Path.of("");

    @Test
    void withoutALimitItIsTheMachines() throws IOException {
        write("proc/meminfo", "MemTotal:    2048 kB\nMemFree: 1 kB");
        write("proc/self/cgroup", "4:memory:/\n0::/");
        write("sys/fs/cgroup/memory.max", "max");
        write("sys/fs/cgroup/memory/memory.limit_in_bytes", "9223372036854771712");

        assertThat(MachineMemory.read(root)).isEqualTo(new MachineMemory(2 << 20, false));
    }

    @Test
    void theLowestLimitOfTheGroupAndItsAncestorsCounts() throws IOException {
        write("proc/self/cgroup", "0::/system.slice/quorate.service");
        write("sys/fs/cgroup/system.slice/quorate.service/memory.max", "900");
        write("sys/fs/cgroup/system.slice/memory.max", "700");

        assertThat(MachineMemory.read(root)).isEqualTo(new MachineMemory(700, true));
    }

    @Test
    void aContainerOfVersion1HasItsGroupMountedAsTheRoot() throws IOException {
        write("proc/self/cgroup", "5:cpu:/docker/abc\n4:memory:/docker/abc");
        write("sys/fs/cgroup/memory/memory.limit_in_bytes", "800");

        assertThat(MachineMemory.read(root)).isEqualTo(new MachineMemory(800, true));
    }

    private void write(String file, String text) throws IOException {
        Files.createDirectories(root.resolve(file).getParent());
        Files.writeString(root.resolve(file), text + "\n");
    }
}
