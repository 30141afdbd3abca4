package io.quorate.system.harness;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.system.support.Await;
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

/** A process in which the package of one language appends to the shared log at one validator, and follows it, verified, at all. */
final class PackageDriver implements AutoCloseable {
    private final String language;
    private final Process process;
    private final Writer input;
    private final Path out;
    private final Path err;

    PackageDriver(String language, TestNetwork network, TestNode writesAt) throws IOException, InterruptedException {
        NetworkFiles files = network.files();
        List<String> command = new ArrayList<>(ClientPackages.driver(language, files.directory()));
        command.addAll(List.of(
                "--genesis=" + files.genesis(),
                "--ca-file=" + files.authority(),
                "--log=" + TestNetwork.LOG,
                "--write=" + writesAt.url(),
                "--token-file=" + files.sharedToken()));
        network.validators().forEach(node -> command.add("--read=" + node.url() + "," + files.sharedToken()));
        this.language = language;
        this.out = files.directory().resolve(language + ".out");
        this.err = files.directory().resolve(language + ".err");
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
    long append(String id, String data) throws IOException, InterruptedException {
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
    void check(List<String> ids) throws InterruptedException {
        await("the entries of the follower", () -> lines("read").size() >= ids.size());
        assertThat(lines("read"))
                .as("what the package for %s has read", language)
                .isEqualTo(IntStream.range(0, ids.size())
                        .mapToObj(at -> (at + 1) + " " + ids.get(at))
                        .toList());
    }

    /** The whole lines that begin with a word, without it. */
    private List<String> lines(String word) {
        String text = read(out);
        return text.substring(0, text.lastIndexOf('\n') + 1)
                .lines()
                .filter(line -> line.startsWith(word + " "))
                .map(line -> line.substring(word.length() + 1))
                .toList();
    }

    private void await(String what, Await.Condition condition) throws InterruptedException {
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
