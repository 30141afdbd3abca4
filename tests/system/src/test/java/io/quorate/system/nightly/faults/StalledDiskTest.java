package io.quorate.system.nightly.faults;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.cli.CommandResult;
import io.quorate.node.cluster.InProcessCluster;
import io.quorate.system.support.Await;
import io.quorate.system.support.MemberProcess;
import io.quorate.system.support.Programs;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** storage.md, A stalled disk. */
@EnabledOnOs(OS.LINUX)
class StalledDiskTest {
    /** Blocks each sync while the file exists that the variable STALL names. */
    private static final String SHIM = """
            #include <stdlib.h>
            #include <sys/syscall.h>
            #include <unistd.h>
            static int stalled(long call, int file) {
              while (access(getenv("STALL"), F_OK) == 0) usleep(20000);
              return syscall(call, file);
            }
            int fsync(int file) { return stalled(SYS_fsync, file); }
            int fdatasync(int file) { return stalled(SYS_fdatasync, file); }
            """;

    @TempDir
    private Path directory = Path.of("");

    @Test
    void logHealthAndDiagnoseNameTheDiskDuringAndAfterABlockedSync() throws Exception {
        Path shim = directory.resolve("shim.so");
        Path stall = directory.resolve("stall");
        String gcc = Programs.require("gcc", "apt-get install gcc libc6-dev").toString();
        Programs.Ran built =
                Programs.run(directory, SHIM, List.of(gcc, "-shared", "-fPIC", "-xc", "-o", shim.toString(), "-"));
        assertThat(built.status()).as(built.toString()).isZero();

        try (InProcessCluster cluster = InProcessCluster.in(directory)
                        .shortIntervals()
                        .validators("alice", "bob", "charlie")
                        .absent("charlie")
                        .start();
                MemberProcess charlie = new MemberProcess(cluster, "charlie")) {
            charlie.start(Map.of("LD_PRELOAD", shim.toString(), "STALL", stall.toString()));
            charlie.client().awaitStatus("/ready", 200);

            Files.createFile(stall);
            // Longer than a node waits before it blames its peers.
            Await.until(
                    "a stall of 20 s",
                    charlie::toString,
                    () -> charlie.client()
                            .result("consensus.health", Map.of())
                            .path("reason")
                            .asText()
                            .matches("the disk is stalled.* [2-9][0-9] s"));
            assertThat(charlie.client().get("/health").status()).isEqualTo(503);
            CommandResult during = diagnose(charlie);
            assertThat(during.status()).isOne();
            assertThat(during.out()).contains("the disk is stalled", "check the disk");

            Files.delete(stall);
            charlie.client().awaitHeight(cluster.node("alice").head().height().number());
            charlie.client().awaitStatus("/health", 200);
            CommandResult after = diagnose(charlie);
            assertThat(after.out()).contains("the disk was stalled", "check the disk");
            String log = charlie.process().out();
            assertThat(log).contains("the disk is stalled", "the disk responds again");
            assertThat(log + during.out() + after.out()).doesNotContain("pruned", "left behind", "--sync snapshot");
        }
    }

    private static CommandResult diagnose(MemberProcess member) {
        return CommandResult.of("diagnose", "--rpc", member.client().url().toString());
    }
}
