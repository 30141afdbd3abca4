package io.quorate.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.crypto.keystore.DevelopmentKeys;
import io.quorate.node.config.NodeConfig;
import io.quorate.node.config.OperatorException;
import io.quorate.node.recorder.Replay;
import io.quorate.node.recorder.ReplayException;
import io.quorate.node.runtime.LocalNodes;
import io.quorate.node.runtime.Node;
import io.quorate.protocol.port.Application.Refusal;
import io.quorate.protocol.types.Height;
import io.quorate.protocol.types.Transaction;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** operations.md, Recording: runs three real nodes, one of them with a recorder, and replays the recording. */
class RecordedNodesTest {
    private static final int SEGMENTS = 3;
    private static final long SEGMENT_BYTES = 60_000;
    private static final int ROTATIONS = 6;

    /** Transactions that a client submitted together are one recorded input. */
    private static final Pattern TOGETHER = Pattern.compile("a client submits [0-9a-f]{64}, [0-9a-f]{64}");

    @TempDir
    Path directory;

    private LocalNodes nodes;
    private Path recording;

    @BeforeEach
    void createNodes() {
        nodes = new LocalNodes(directory);
        recording = directory.resolve("recording");
    }

    private NodeConfig recorded(Duration leastAge) {
        NodeConfig first = nodes.config(DevelopmentKeys.ALICE, Map.of());
        NodeConfig.Storage storage = new NodeConfig.Storage(
                first.storage().basePath(),
                false,
                Optional.of(new NodeConfig.Recorder(recording, SEGMENT_BYTES, leastAge, SEGMENTS)),
                first.storage().kept(),
                first.storage().snapshotInterval(),
                first.storage().sync());
        return new NodeConfig(
                first.genesis(),
                first.identity(),
                storage,
                first.network(),
                first.voting(),
                first.rpc(),
                first.metrics(),
                first.log());
    }

    private void record() throws Exception {
        try (Node alice = LocalNodes.start(recorded(Duration.ZERO))) {
            Map<String, String> boot = LocalNodes.bootnodes(alice);
            try (Node bob = LocalNodes.start(nodes.config(DevelopmentKeys.BOB, boot));
                    Node charlie = LocalNodes.start(nodes.config(DevelopmentKeys.CHARLIE, boot))) {
                int sent = 0;
                while (newest() <= ROTATIONS) {
                    // Use the recording node and another one, so that the recorder also gets transactions by gossip.
                    Node through = sent % 4 == 0 ? alice : bob;
                    List<Transaction> together =
                            List.of(LocalNodes.value(alice, sent++), LocalNodes.value(alice, sent++));
                    for (CompletableFuture<Optional<Refusal>> answer : through.submit(together)) {
                        assertThat(answer.get(1, TimeUnit.MINUTES)).isEmpty();
                    }
                    Height first = through.whenFinal(together.get(0).id())
                            .get(1, TimeUnit.MINUTES)
                            .height();
                    assertThat(through.whenFinal(together.get(1).id())
                                    .get(1, TimeUnit.MINUTES)
                                    .height())
                            .isEqualTo(first);
                }
                Height last = charlie.durable();
                assertThat(last.number()).isGreaterThan(10);
            }
        }
    }

    private long newest() throws Exception {
        List<Path> segments = Replay.segments(recording);
        return segments.isEmpty()
                ? 0
                : Long.parseLong(segments.get(segments.size() - 1).getFileName().toString());
    }

    private static Replay.Result replay(Path segment) throws Exception {
        return Replay.run(segment, (number, text) -> true);
    }

    @Test
    void everySegmentReplaysAloneAndTheirNumberIsLimited() throws Exception {
        record();
        List<Path> segments = Replay.segments(recording);
        assertThat(segments).hasSize(SEGMENTS);
        List<String> all = new ArrayList<>();
        for (Path segment : segments) {
            Replay.Result result = Replay.run(segment, (number, text) -> all.add(text));
            assertThat(result.difference()).isEmpty();
            // The newest segment may have only just begun.
            assertThat(result.steps()).isGreaterThanOrEqualTo(segment.equals(segments.get(SEGMENTS - 1)) ? 0 : 1);
            ByteBuffer frames = ByteBuffer.wrap(Files.readAllBytes(segment.resolve("steps")));
            long imageBytes = frames.getInt(0);
            assertThat(frames.limit() - imageBytes).isLessThan(SEGMENT_BYTES * 3);
        }
        assertThat(all).anyMatch(text -> TOGETHER.matcher(text).find());
        // The replay describes each step, and stops when the callback returns false.
        List<String> lines = new ArrayList<>();
        Replay.Result stopped = Replay.run(segments.get(0), (number, text) -> {
            lines.add(text);
            return number < 5;
        });
        assertThat(stopped.steps()).isEqualTo(5);
        assertThat(lines).hasSize(5);
        assertThat(lines.get(0)).contains("-> view ");
        stopsWithin(3);
        stopsWithin(replay(segments.get(0)).steps() + 1);

        Path segment = segments.get(1);
        byte[] whole = Files.readAllBytes(segment.resolve("steps"));
        long steps = replay(segment).steps();
        truncatedSegmentReplaysUpToTheEnd(segment, whole, steps);
        damagedLengthIsDetected(segment, whole);
        damagedContentIsDetected(segment, whole);
        missingStepIsDetected(segment, whole);
    }

    /** Checks {@code --stop-at}, which counts the steps of all segments together. */
    private void stopsWithin(long steps) {
        CommandResult commandResult =
                CommandResult.of("replay", "--stop-at", Long.toString(steps), recording.toString());
        assertThat(commandResult.status()).as(commandResult.err()).isZero();
        List<String> lines = commandResult
                .out()
                .lines()
                .filter(line -> line.matches("\\d+  .*"))
                .toList();
        assertThat(lines).hasSize((int) steps);
        assertThat(lines.get(lines.size() - 1)).startsWith(steps + "  ");
        assertThat(commandResult.out()).contains(": the same up to step ");
    }

    /** A killed node leaves a truncated file. */
    private static void truncatedSegmentReplaysUpToTheEnd(Path segment, byte[] whole, long steps) throws Exception {
        Files.write(segment.resolve("steps"), Arrays.copyOf(whole, whole.length - 3));
        Replay.Result result = replay(segment);
        assertThat(result.difference()).isEmpty();
        assertThat(result.steps()).isEqualTo(steps - 1);
    }

    /** A damaged length must not be mistaken for a truncated file, although it is greater than the rest of the file. */
    private static void damagedLengthIsDetected(Path segment, byte[] whole) throws Exception {
        byte[] damaged = whole.clone();
        damaged[0] ^= 1;
        Files.write(segment.resolve("steps"), damaged);
        assertThatThrownBy(() -> replay(segment))
                .isInstanceOf(ReplayException.class)
                .hasMessageContaining("length of a step");
    }

    private static void damagedContentIsDetected(Path segment, byte[] whole) throws Exception {
        byte[] damaged = whole.clone();
        damaged[whole.length / 2] ^= 1;
        Files.write(segment.resolve("steps"), damaged);
        assertThatThrownBy(() -> replay(segment))
                .isInstanceOf(ReplayException.class)
                .hasMessageContaining("damaged");
    }

    /** The replay must notice that a step is missing, because the replica's state then differs. */
    private static void missingStepIsDetected(Path segment, byte[] whole) throws Exception {
        ByteBuffer frames = ByteBuffer.wrap(whole);
        List<Integer> starts = new ArrayList<>();
        while (frames.hasRemaining()) {
            starts.add(frames.position());
            frames.position(frames.position() + 12 + frames.getInt(frames.position()));
        }
        int longest = 2;
        for (int i = 2; i < starts.size() - 1; i++) {
            if (length(starts, i) > length(starts, longest)) {
                longest = i;
            }
        }
        ByteBuffer without = ByteBuffer.allocate(whole.length - length(starts, longest));
        without.put(whole, 0, starts.get(longest));
        without.put(whole, starts.get(longest + 1), whole.length - starts.get(longest + 1));
        Files.write(segment.resolve("steps"), without.array());
        assertThat(replay(segment).difference()).isPresent();
    }

    private static int length(List<Integer> starts, int index) {
        return starts.get(index + 1) - starts.get(index);
    }

    /** The replica waits while a segment begins, so a flood must not cause segments at any rate. */
    @Test
    void aSegmentThatFillsTooSoonEndsAndNoOtherBegins() throws Exception {
        try (Node alice = LocalNodes.start(recorded(Duration.ofHours(1)));
                Node bob = LocalNodes.start(nodes.config(DevelopmentKeys.BOB, LocalNodes.bootnodes(alice)))) {
            int sent = 0;
            while (Files.size(Replay.segments(recording).get(0).resolve("steps")) < SEGMENT_BYTES || sent < 100) {
                Transaction transaction = LocalNodes.value(alice, sent++);
                assertThat(bob.submit(transaction).get(1, TimeUnit.MINUTES)).isEmpty();
                alice.whenFinal(transaction.id()).get(1, TimeUnit.MINUTES);
            }
        }
        List<Path> segments = Replay.segments(recording);
        assertThat(segments).hasSize(1);
        assertThat(Files.size(segments.get(0).resolve("steps"))).isLessThan(SEGMENT_BYTES * 3);
        assertThat(replay(segments.get(0)).difference()).isEmpty();

        // A recording from someone else must not make the replay read other files.
        Files.createSymbolicLink(segments.get(0).resolve("base/db/more.sst"), Path.of("/dev/zero"));
        assertThatThrownBy(() -> replay(segments.get(0)))
                .isInstanceOf(ReplayException.class)
                .hasMessageContaining("no plain file");
    }

    @Test
    void anUnusableDirectoryIsReportedInOneLine() throws Exception {
        Path file = Files.writeString(directory.resolve("file"), "");
        NodeConfig config = nodes.config(DevelopmentKeys.ALICE, Map.of("record", file.toString()));
        assertThatThrownBy(() -> LocalNodes.start(config))
                .isInstanceOf(OperatorException.class)
                .hasMessageContaining("--record " + file)
                .hasMessageContaining("choose");
    }
}
