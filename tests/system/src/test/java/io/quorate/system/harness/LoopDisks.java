package io.quorate.system.harness;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.system.support.Programs;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Ext4 file systems on loop devices, which can lose power. They are mounted in a private mount namespace, held by a
 * process that ends with this one. The kernel then unmounts them and frees the devices, even if the test was killed.
 */
public final class LoopDisks implements AutoCloseable {
    /** Shuts down the file systems that its arguments name. It refuses any that is not on a loop device. */
    private static final String SHUTDOWN = """
            #include <err.h>
            #include <fcntl.h>
            #include <linux/major.h>
            #include <stdint.h>
            #include <sys/ioctl.h>
            #include <sys/stat.h>
            #include <sys/sysmacros.h>
            #define EXT4_IOC_SHUTDOWN _IOR('X', 125, uint32_t)
            #define EXT4_GOING_FLAGS_NOLOGFLUSH 2
            int main(int count, char **paths) {
              for (int i = 1; i < count; i++) {
                struct stat status;
                uint32_t flags = EXT4_GOING_FLAGS_NOLOGFLUSH;
                int file = open(paths[i], O_RDONLY);
                if (file < 0 || fstat(file, &status)) err(1, "%s", paths[i]);
                if (major(status.st_dev) != LOOP_MAJOR) errx(1, "%s is not on a loop device", paths[i]);
                if (ioctl(file, EXT4_IOC_SHUTDOWN, &flags)) err(1, "%s", paths[i]);
              }
            }
            """;

    private static final String FORMAT = "mkdir \"$1\"; truncate -s 2G \"$1.img\"; mkfs.ext4 -q \"$1.img\"";
    private static final String MOUNT = "mount -o loop \"$1.img\" \"$1\"";

    private final Path directory;
    private final Process holder;
    private final List<Path> mountPoints = new ArrayList<>();

    private LoopDisks(Path directory, Process holder) {
        this.directory = directory;
        this.holder = holder;
    }

    /** Why this machine does not permit loop mounts, if it does not. */
    public static Optional<String> obstacle(Path directory) throws IOException, InterruptedException {
        for (String program : List.of("mkfs.ext4", "mount", "unshare", "nsenter", "gcc")) {
            Programs.require(program, "apt-get install e2fsprogs mount util-linux gcc libc6-dev");
        }
        String probe = directory.resolve("probe").toString();
        Programs.Ran tried =
                Programs.run(directory, FORMAT + "; " + MOUNT, List.of("unshare", "--mount", "sh", "-es", probe));
        return tried.status() == 0
                ? Optional.empty()
                : Optional.of("power losses need root and a loop device: "
                        + tried.err().strip());
    }

    public static LoopDisks create(Path directory) throws IOException, InterruptedException {
        Programs.Ran built = Programs.run(
                directory,
                SHUTDOWN,
                List.of("gcc", "-xc", "-o", directory.resolve("cut-power").toString(), "-"));
        assertThat(built.status()).as(built.toString()).isZero();

        Process holder = new ProcessBuilder("unshare", "--mount", "sh", "-c", "echo; exec cat").start();
        assertThat(holder.getInputStream().read()).as("the namespace exists").isEqualTo('\n');
        return new LoopDisks(directory, holder);
    }

    /** Moves a directory durably to a new disk, and leaves a link that also works outside the namespace. */
    public void moveToNewDisk(Path data) throws IOException, InterruptedException {
        Path mountPoint = directory.resolve("disk-" + mountPoints.size());
        run(FORMAT + "; " + MOUNT + "; mv \"$2\" \"$1/data\"; sync -f \"$1\"", List.of(mountPoint, data));
        mountPoints.add(mountPoint);
        Files.createSymbolicLink(data, Path.of("/proc/" + holder.pid() + "/root" + mountPoint.toRealPath(), "data"));
    }

    /** Stops all disks without writing their cached data or their journals. Every later write fails. */
    void cutPower() throws IOException, InterruptedException {
        List<Path> command = new ArrayList<>(List.of(directory.resolve("cut-power")));
        mountPoints.forEach(mountPoint -> command.add(mountPoint.resolve("data")));
        run("\"$@\"", command);
    }

    /** Mounts all disks again, which replays their journals. No process may still use them. */
    void remount() throws IOException, InterruptedException {
        for (Path mountPoint : mountPoints) {
            run("umount \"$1\"; " + MOUNT, List.of(mountPoint));
        }
    }

    private void run(String script, List<Path> arguments) throws IOException, InterruptedException {
        List<String> command =
                new ArrayList<>(List.of("nsenter", "--mount", "--target", Long.toString(holder.pid()), "sh", "-es"));
        arguments.forEach(argument -> command.add(argument.toString()));
        Programs.Ran ran = Programs.run(directory, script, command);
        assertThat(ran.status()).as("%s: %s", script, ran).isZero();
    }

    /** Ends the namespace. Each disk is released when the last process has closed its files there. */
    @Override
    public void close() {
        holder.destroyForcibly().onExit().join();
    }
}
