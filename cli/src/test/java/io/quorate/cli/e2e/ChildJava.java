package io.quorate.cli.e2e;

import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.WRITE;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.File;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The Java options of the processes that tests start. They make a start cheap, because a build has more than a hundred.
 * A class archive saves a third of a node's start. The first test that needs it makes it, in {@code target}.
 */
final class ChildJava {
    static final String PROGRAM =
            Path.of(System.getProperty("java.home"), "bin", "java").toString();

    private static final List<Path> CLASS_PATH = Stream.of(
                    System.getProperty("java.class.path").split(File.pathSeparator, -1))
            .map(entry -> Path.of(entry).toAbsolutePath())
            .toList();

    /** Java archives only classes of jars, and only if the class path begins with these jars. */
    private static final List<Path> JARS =
            CLASS_PATH.stream().filter(Files::isRegularFile).toList();

    /** What Java cannot archive. scripts/class-archive gives the reasons. */
    private static final Pattern LEFT_OUT =
            Pattern.compile("^#|^@cp| source: |Proxy[0-9]|jfr|EventHandler|^@lambda-.*(picocli|amazon|quorate/cli)");

    private static final Path HOME = Path.of("target", "child-java").toAbsolutePath();

    /** Java ignores an archive of another Java or of changed jars, so these are part of its name. */
    private static final Path ARCHIVE = HOME.resolve("%08x.jsa"
            .formatted(JARS.stream()
                    .map(jar -> jar + " " + jar.toFile().lastModified())
                    .collect(Collectors.joining("\n", PROGRAM + Runtime.version(), ""))
                    .hashCode()));

    private ChildJava() {}

    /** The options up to the main class, with the class path of this process. */
    static List<String> options() throws IOException {
        List<String> options = shortRun(jarsFirst());
        if (prepareArchive()) {
            options.add("-XX:SharedArchiveFile=" + ARCHIVE);
        }
        return options;
    }

    private static List<Path> jarsFirst() {
        return Stream.concat(JARS.stream(), CLASS_PATH.stream()).distinct().toList();
    }

    private static List<String> shortRun(List<Path> classPath) {
        List<String> options = new ArrayList<>(
                List.of("-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1", "-XX:-UsePerfData", "-Xms64m", "-Xmx256m"));
        // Classes that our own compiler made need no verification.
        options.addAll(List.of("-XX:+UnlockDiagnosticVMOptions", "-XX:-BytecodeVerificationRemote"));
        // On the class path, Java would check the signature of this large jar at each start.
        JARS.stream()
                .filter(jar -> jar.getFileName().toString().startsWith("bcprov"))
                .forEach(jar -> options.add("-Xbootclasspath/a:" + jar));
        options.add("-cp");
        options.add(classPath.stream().map(Path::toString).collect(Collectors.joining(File.pathSeparator)));
        return options;
    }

    /** False while another process of this build makes the archive, and if this Java makes none. */
    private static synchronized boolean prepareArchive() throws IOException {
        if (!Files.exists(ARCHIVE)) {
            Files.createDirectories(HOME);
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
        for (Path outdated : files()) {
            Files.delete(outdated);
        }
        Programs.Ran devnet = run(
                jarsFirst(),
                "-XX:DumpLoadedClassList=" + HOME.resolve("%p.list"),
                "io.quorate.cli.Main",
                "devnet",
                "--validators=2",
                "--exit-after-demo");
        assertThat(devnet.status()).as(devnet.toString()).isZero();

        Set<String> classes = new LinkedHashSet<>();
        for (Path file : files()) {
            if (file.toString().endsWith(".list")) {
                // Newer Javas number the classes of each list.
                Files.readAllLines(file).forEach(line -> classes.add(line.replaceFirst(" id: [0-9]+$", "")));
            }
        }
        classes.removeIf(LEFT_OUT.asPredicate());
        Path list = Files.write(HOME.resolve("classes"), classes);
        Path made = HOME.resolve("made");
        Programs.Ran dump = run(
                JARS,
                "-Xshare:dump",
                "-XX:SharedClassListFile=" + list,
                "-XX:SharedArchiveFile=" + made,
                "-XX:ErrorFile=" + HOME.resolve("crash"),
                "-XX:-CreateCoredumpOnCrash");
        if (dump.status() == 0) {
            Files.move(made, ARCHIVE, StandardCopyOption.ATOMIC_MOVE);
        } else {
            System.err.println("This Java makes no class archive, so the tests take longer: see " + HOME);
            Files.createFile(ARCHIVE);
        }
    }

    private static List<Path> files() throws IOException {
        try (Stream<Path> files = Files.list(HOME)) {
            return files.toList();
        }
    }

    private static Programs.Ran run(List<Path> classPath, String... more) throws IOException, InterruptedException {
        List<String> command = new ArrayList<>(List.of(PROGRAM));
        command.addAll(shortRun(classPath));
        command.addAll(List.of(more));
        return Programs.run(HOME, "", command);
    }
}
