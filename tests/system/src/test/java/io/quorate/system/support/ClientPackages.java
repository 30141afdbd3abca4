package io.quorate.system.support;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;

/** Installs the packages for Python and Go below {@code target}, once for all processes that run tests. Thread-safe. */
public final class ClientPackages {
    public static final Path PYTHON =
            Path.of("../../sdk/python").toAbsolutePath().normalize();
    public static final Path GO = Path.of("../../sdk/go").toAbsolutePath().normalize();
    private static final Path HOME = Path.of("target/packages").toAbsolutePath();
    private static final int MINUTES = 10;

    private ClientPackages() {}

    /** The interpreter of a virtual environment that has the package's sources, and the tools of its tests. */
    static synchronized Path python() throws IOException, InterruptedException {
        Path python = HOME.resolve("python/bin/python");
        Path installed = Files.createDirectories(HOME).resolve("pyproject.toml");
        String project = Files.readString(PYTHON.resolve("pyproject.toml"));
        try (FileChannel file =
                        FileChannel.open(HOME.resolve("lock"), StandardOpenOption.CREATE, StandardOpenOption.WRITE);
                FileLock lock = file.lock()) {
            assertThat(lock.isValid()).isTrue();
            if (Files.notExists(installed) || !Files.readString(installed).equals(project)) {
                Path system = Programs.require("python3", "install Python 3.15 or newer");
                succeed(system.toString(), "-m", "venv", "--clear", HOME + "/python");
                succeed(python.toString(), "-m", "pip", "install", "--no-compile", "--editable", PYTHON + "[test]");
                Files.writeString(installed, project);
            }
        }
        return python;
    }

    /** Makes {@code python3} in a shell the one that has the package. */
    public static Shell withPython(Shell shell) throws IOException, InterruptedException {
        Path wrapper = Files.writeString(
                shell.directory().resolve("bin/python3"), "#!/bin/sh\nexec '" + python() + "' \"$@\"\n");
        Files.setPosixFilePermissions(wrapper, PosixFilePermissions.fromString("rwxr-xr-x"));
        return shell;
    }

    /**
     * The command of the program with which a package writes and follows in the test network.
     *
     * @param language {@code python} or {@code go}
     * @param directory takes the program, if it must be built
     */
    public static List<String> driver(String language, Path directory) throws IOException, InterruptedException {
        if (language.equals("python")) {
            return List.of(python().toString(), PYTHON + "/tests/driver.py");
        }
        String program = directory.resolve("go-driver").toAbsolutePath().toString();
        succeed(go().toString(), "-C", GO.toString(), "build", "-buildvcs=false", "-o", program, "./internal/driver");
        return List.of(program);
    }

    /** Runs the lines of a script in the directory of a package. */
    public static void succeed(Shell shell, Path directory, String lines) throws IOException, InterruptedException {
        go();
        Programs.Ran ran = shell.run("cd '" + directory + "'\n" + lines);
        assertThat(ran.status()).as("%s: %s", lines, ran).isZero();
    }

    static Path go() {
        return Programs.require("go", "install Go 1.27 or newer");
    }

    private static void succeed(String... command) throws IOException, InterruptedException {
        Programs.Ran ran = Programs.run(Files.createDirectories(HOME), "", List.of(command), MINUTES);
        assertThat(ran.status()).as("%s: %s", List.of(command), ran).isZero();
    }
}
