package io.quorate.system.harness;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.node.cluster.Await;
import io.quorate.system.support.ClientPackages;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/** A process in which the package of one language appends to a log, and follows it, verified. */
public final class PackageDriver implements AutoCloseable {
    private final String language;
    private final Process process;
    private final Writer input;
    private final Path out;
    private final Path err;

    /** Appends to the shared log at one validator, and follows it at all. */
    static PackageDriver of(String language, TestNetwork network, TestNode writesAt)
            throws IOException, InterruptedException {
        NetworkFiles files = network.files();
        List<String> command = new ArrayList<>(ClientPackages.driver(language, files.directory()));
        command.addAll(List.of(
                "--genesis=" + files.genesis(),
                "--ca-file=" + files.authority(),
                "--log=" + TestNetwork.LOG,
                "--write=" + writesAt.url(),
                "--token-file=" + files.sharedToken()));
        network.validators().forEach(node -> command.add("--read=" + node.url() + "," + files.sharedToken()));
        return new PackageDriver(language, command, files.directory());
    }

    /** Starts a driver, whose output goes to files in the directory. */
    public PackageDriver(String language, List<String> command, Path directory) throws IOException {
        this.language = language;
        this.out = directory.resolve(language + ".out");
        this.err = directory.resolve(language + ".err");
        ProcessBuilder builder =
                new ProcessBuilder(command).redirectOutput(out.toFile()).redirectError(err.toFile());
        builder.environment().put("no_proxy", "*");
        this.process = builder.start();
        this.input = process.outputWriter(UTF_8);
    }

    String language() {
        return language;
    }

    /** Returns the index of the entry, however long the nodes take. */
    public long append(String id, String data) throws IOException, InterruptedException {
        input.write(id + " " + data + "\n");
        input.flush();
        await("the append of " + id, () -> answer(id).isPresent());
        return answer(id).orElseThrow();
    }

    private Optional<Long> answer(String id) {
        return lines("appended").stream()
                .filter(line -> line.endsWith(" " + id))
                .findFirst()
                .map(line -> Long.parseLong(line.substring(0, line.indexOf(' '))));
    }

    /** Waits until the follower has read as many entries as these ids, and fails unless it has read these. */
    public void check(List<String> ids) throws InterruptedException {
        await("the entries of the follower", () -> lines("read").size() >= ids.size());
        assertThat(lines("read"))
                .as("what the package for %s has read", language)
                .isEqualTo(IntStream.range(0, ids.size())
                        .mapToObj(at -> (at + 1) + " " + ids.get(at))
                        .toList());
    }

    /** Its standard error, where it reports the errors after which it has tried again. */
    public String err() {
        return read(err);
    }

    /** The whole lines that begin with a word, without it. */
    public List<String> lines(String word) {
        String text = read(out);
        return text.substring(0, text.lastIndexOf('\n') + 1)
                .lines()
                .filter(line -> line.startsWith(word + " "))
                .map(line -> line.substring(word.length() + 1))
                .toList();
    }

    /** Waits until a condition holds, and fails if the driver ends. */
    public void await(String what, Await.Condition condition) throws InterruptedException {
        Await.until(what + " in " + language, () -> read(err), () -> {
            assertThat(process.isAlive())
                    .withFailMessage(() -> "the driver for " + language + " has ended: " + read(err))
                    .isTrue();
            return condition.holds();
        });
    }

    private static String read(Path file) {
        try {
            return Files.readString(file);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public void close() {
        process.destroyForcibly();
    }
}
