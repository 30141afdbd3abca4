package io.quorate.node.memory;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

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

    /** The machine has 12 GB. */
    @ParameterizedTest
    @CsvSource({
        "0::/,memory.max,max,false",
        "0::/,memory.max,2000000000,true",
        "0::/,memory.max,100000000,true",
        "0::/,memory.max,11000000000,true",
        "0::/system.slice/quorate.service,system.slice/quorate.service/memory.max,3000000000,true",
        "0::/system.slice/quorate.service,system.slice/memory.max,3000000000,true",
        "0::/system.slice/quorate.service,user.slice/memory.max,3000000000,false",
        "4:memory:/docker/abc,memory/memory.limit_in_bytes,1000000000,true",
        "4:memory:/,memory/memory.limit_in_bytes,9223372036854771712,false",
        "5:cpu:/,cpu/memory.max,1000000000,false"
    })
    void aLimitCountsOnlyIfItIsOfThisProcessAndBelowTheMachinesMemory(
            String group, String file, String limit, boolean applies) throws IOException {
        write("proc/self/cgroup", group);
        write("proc/meminfo", "MemTotal:  11718750 kB\nMemFree: 1 kB");
        write("sys/fs/cgroup/" + file, limit);

        assertThat(MachineMemory.read(root))
                .isEqualTo(new MachineMemory(applies ? Long.parseLong(limit) : 12_000_000_000L, applies));
    }

    private void write(String file, String text) throws IOException {
        Files.createDirectories(root.resolve(file).getParent());
        Files.writeString(root.resolve(file), text + "\n");
    }
}
