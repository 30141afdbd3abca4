package io.quorate.system.support;

import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.WRITE;

import java.io.File;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.io.UncheckedIOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The Java options of the processes that tests start. They make a start cheap, because a build has hundreds.
 * A class archive saves a third of a node's start. The first test that needs it makes it, in {@code target}.
 */
public final class ChildJava {
    public static final String MAIN = "io.quorate.dist.Main";

    public static final String PROGRAM =
            Path.of(System.getProperty("java.home"), "bin", "java").toString();

    private static final List<Path> CLASS_PATH = Stream.of(
                    System.getProperty("java.class.path").split(File.pathSeparator, -1))
            .map(entry -> Path.of(entry).toAbsolutePath())
            .toList();

    /** The unpacked distribution, which Maven names in the full tier. Without it, processes run the compiled classes. */
    private static final Optional<Path> DISTRIBUTION = Optional.ofNullable(System.getProperty("distribution"))
            .filter(path -> !path.isEmpty())
            .map(Path::of);

    /** The manifest of the distribution's jar names its libraries. */
    private static final List<Path> PRODUCT =
            DISTRIBUTION.map(ChildJava::jarsIn).orElse(CLASS_PATH);

    private static final List<Path> LIBRARIES =
            DISTRIBUTION.map(home -> jarsIn(home.resolve("lib"))).orElse(CLASS_PATH);

    /** Java archives only classes of jars, and only if the class path begins with these jars. */
    private static final List<Path> JARS =
            PRODUCT.stream().filter(Files::isRegularFile).toList();

    private static final Path CLASS_LIST =
            Path.of("../..", "dist", "src", "classes.list").toAbsolutePath();

    private static final int TIMEOUT_MINUTES = 5;

    private static final Path HOME = Path.of("target", "child-java").toAbsolutePath();

    /** Java ignores an archive of another Java or of changed jars, so these are part of its name. */
    private static final Path ARCHIVE = HOME.resolve("%08x.jsa"
            .formatted(JARS.stream()
                    .map(jar -> jar + " " + jar.toFile().lastModified())
                    .collect(Collectors.joining("\n", PROGRAM + Runtime.version(), ""))
                    .hashCode()));

    private ChildJava() {}

    /** The options and the main class. Only a program of the tests sees their class path. */
    public static List<String> arguments(String mainClass) throws IOException {
        List<String> options = shortRun(jarsFirst(mainClass.equals(MAIN) ? PRODUCT : CLASS_PATH));
        if (prepareArchive()) {
            options.add("-XX:SharedArchiveFile=" + ARCHIVE);
            // Java would warn about an archive on standard output, which tests read.
            options.add("-Xlog:cds*=off");
        }
        options.add(mainClass);
        return options;
    }

    private static List<Path> jarsIn(Path directory) {
        try (Stream<Path> files = Files.list(directory)) {
            return files.filter(file -> file.toString().endsWith(".jar"))
                    .sorted()
                    .toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static List<Path> jarsFirst(List<Path> classPath) {
        return Stream.concat(JARS.stream(), classPath.stream()).distinct().toList();
    }

    private static List<String> shortRun(List<Path> classPath) {
        List<String> options = new ArrayList<>(
                List.of("-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1", "-XX:-UsePerfData", "-Xms64m", "-Xmx256m"));
        // Classes that our own compiler made need no verification.
        options.addAll(List.of("-XX:+UnlockDiagnosticVMOptions", "-XX:-BytecodeVerificationRemote"));
        // As in config/jvm.options: Java would warn on standard error, which tests read.
        options.addAll(List.of("--enable-native-access=ALL-UNNAMED", "--sun-misc-unsafe-memory-access=allow"));
        // On the class path, Java would check the signature of this large jar at each start.
        LIBRARIES.stream()
                .filter(jar -> jar.getFileName().toString().startsWith("bcprov"))
                .forEach(jar -> options.add("-Xbootclasspath/a:" + jar));
        options.add("-cp");
        options.add(classPath.stream().map(Path::toString).collect(Collectors.joining(File.pathSeparator)));
        return options;
    }

    /** False while another process of this build makes the archive, and if this Java makes none. */
    private static synchronized boolean prepareArchive() throws IOException {
        if (!Files.exists(ARCHIVE)) {
            try (FileChannel lock = FileChannel.open(HOME.resolveSibling("child-java.lock"), CREATE, WRITE)) {
                if (lock.tryLock() != null && !Files.exists(ARCHIVE)) {
                    makeArchive();
                }
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                throw new InterruptedIOException("while the class archive was made");
            }
        }
        return ARCHIVE.toFile().length() > 0;
    }

    private static void makeArchive() throws IOException, InterruptedException {
        try (Stream<Path> outdated = Files.walk(Files.createDirectories(HOME))) {
            for (Path file : outdated.sorted(Comparator.reverseOrder()).toList()) {
                Files.delete(file);
            }
        }
        Files.createDirectories(HOME);
        Path made = HOME.resolve("made");
        try {
            if (dump(made) && works(made)) {
                Files.move(made, ARCHIVE, StandardCopyOption.ATOMIC_MOVE);
            }
        } finally {
            // An empty archive keeps later tests from trying again.
            if (ARCHIVE.toFile().createNewFile()) {
                System.err.println("!! There is no class archive, so the tests take longer: see the output in " + HOME);
            }
        }
    }

    private static boolean dump(Path archive) throws IOException, InterruptedException {
        return succeeds(
                JARS,
                "-Xshare:dump",
                "-XX:SharedClassListFile=" + CLASS_LIST,
                "-XX:SharedArchiveFile=" + archive,
                "-XX:ErrorFile=" + HOME.resolve("crash"),
                "-XX:-CreateCoredumpOnCrash");
    }

    /** Java can write an archive with which the program fails. */
    private static boolean works(Path archive) throws IOException, InterruptedException {
        return succeeds(jarsFirst(PRODUCT), "-Xshare:on", "-XX:SharedArchiveFile=" + archive, MAIN, "key", "--help");
    }

    private static boolean succeeds(List<Path> classPath, String... more) throws IOException, InterruptedException {
        List<String> command = new ArrayList<>(List.of(PROGRAM));
        command.addAll(shortRun(classPath));
        command.addAll(List.of(more));
        return Programs.run(HOME, "", command, TIMEOUT_MINUTES).status() == 0;
    }
}
