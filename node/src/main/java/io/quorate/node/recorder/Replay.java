package io.quorate.node.recorder;

import io.quorate.crypto.signature.PublicKey;
import io.quorate.crypto.signature.Signature;
import io.quorate.crypto.signature.SignatureSchemes;
import io.quorate.crypto.signature.Signer;
import io.quorate.ledger.Ledger;
import io.quorate.ledger.state.TreePages;
import io.quorate.protocol.ingress.Input;
import io.quorate.protocol.port.Network;
import io.quorate.protocol.port.Observer;
import io.quorate.protocol.port.SigningJournal;
import io.quorate.protocol.replica.Replica;
import io.quorate.protocol.replica.ReplicaPorts;
import io.quorate.protocol.types.Genesis;
import io.quorate.storage.BasePath;
import io.quorate.storage.RocksBlockStore;
import io.quorate.storage.RocksLimits;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Replays a segment of a {@link FlightRecorder}: feeds the same inputs to a copy of the replica, and compares the result of
 * each step. Works on a copy of the segment's checkpoint, so the recording stays unchanged. Needs no keys, because the
 * recording contains the signatures.
 */
public final class Replay {
    private final PortRecorder portRecorder = new PortRecorder();
    private final Deque<Signature> signatures = new ArrayDeque<>();
    private @Nullable RecordedStep current;

    private Replay() {}

    /** Receives the replay's progress. */
    public interface Viewer {
        /**
         * Called after each step.
         *
         * @param number counts from 1
         * @param text the step's inputs and result, for people
         * @return whether to continue
         */
        boolean step(long number, String text);
    }

    /**
     * Result of a replay.
     *
     * @param steps number of steps with the same result as recorded
     * @param end state of the replica after the last of them
     * @param difference how the next step differed; empty if none did
     * @param cut whether the recording ends in the middle of a step, as a killed node leaves it
     */
    public record Result(long steps, String end, Optional<String> difference, boolean cut) {}

    /**
     * The segments at a path, oldest first: the path itself if it is a segment, otherwise the segments in it. Empty if
     * there are none.
     *
     * @throws IOException if the path cannot be read
     */
    public static List<Path> segments(Path path) throws IOException {
        return Recording.segments(path);
    }

    /**
     * Replays one segment.
     *
     * @throws IOException if a file cannot be read or copied
     * @throws ReplayException if the recording is damaged, in words
     */
    public static Result run(Path segment, Viewer viewer) throws IOException {
        Path copy = makeTemporaryDirectory(segment.toAbsolutePath());
        Thread cleanup = new Thread(() -> deleteCopy(copy));
        Runtime.getRuntime().addShutdownHook(cleanup);
        try (Recording recording = Recording.open(segment)) {
            copy(recording.base(), copy);
            Genesis genesis = recording.genesis();
            try (BasePath base = BasePath.open(copy);
                    RocksBlockStore store =
                            RocksBlockStore.open(base, genesis.chain(), RocksLimits.DEFAULT, new TreePages())) {
                return new Replay().run(recording, store, viewer);
            }
        } finally {
            Runtime.getRuntime().removeShutdownHook(cleanup);
            SegmentDirectories.delete(copy);
        }
    }

    /** Deletes the copy when the user interrupts the replay. */
    private static void deleteCopy(Path copy) {
        try {
            SegmentDirectories.delete(copy);
        } catch (IOException | UncheckedIOException e) {
            // The database created a file meanwhile. The directory stays; its name says what it is.
        }
    }

    /**
     * A directory beside the segment, where database files can be hard-linked; if that is not writable, the temporary
     * directory.
     */
    private static Path makeTemporaryDirectory(Path segment) throws IOException {
        try {
            return Files.createTempDirectory(segment.resolveSibling(""), "replay");
        } catch (IOException e) {
            return Files.createTempDirectory("quorate-replay");
        }
    }

    private Result run(Recording recording, RocksBlockStore store, Viewer viewer) throws IOException {
        SegmentHead head = recording.head();
        Genesis genesis = recording.genesis();
        ReplicaPorts replicaPorts = new ReplicaPorts(
                Network.NONE,
                (timer, delay) -> {},
                store,
                new RecordedJournal(),
                Ledger.of(genesis, recording.votes(), SignatureSchemes.ed25519()),
                () -> recording.keys().stream().<Signer>map(RecordedSigner::new).toList(),
                head.account().map(RecordedSigner::new),
                new Observer() {});
        long steps = 0;
        String end = "the recording is empty";
        Optional<byte[]> image = recording.nextFrame();
        if (image.isEmpty()) {
            return new Result(steps, end, Optional.empty(), recording.isTruncated());
        }
        Replica replica = new ReplicaImage(
                        portRecorder.wrap(replicaPorts),
                        recording.verifier(),
                        key -> portRecorder.signer(new RecordedSigner(key)))
                .read(image.get());
        for (Optional<RecordedStep> next = recording.next(replica.epochSets());
                next.isPresent();
                next = recording.next(replica.epochSets())) {
            RecordedStep recorded = next.get();
            RecordedStep.End reached = perform(replica, recorded, steps == 0 && !head.started());
            if (!reached.equals(recorded.end())) {
                viewer.step(steps + 1, StepText.of(recorded));
                return new Result(
                        steps, end, Optional.of("recorded  " + recorded.end() + "\n  now       " + reached), false);
            }
            steps++;
            end = reached.toString();
            if (!viewer.step(steps, StepText.of(recorded)) || reached instanceof RecordedStep.End.Failed) {
                break;
            }
        }
        return new Result(steps, end, Optional.empty(), recording.isTruncated());
    }

    private RecordedStep.End perform(Replica replica, RecordedStep recordedStep, boolean first) {
        current = recordedStep;
        signatures.clear();
        signatures.addAll(recordedStep.signatures());
        RecordedStep.End end;
        try {
            if (first) {
                replica.start(recordedStep.time());
            } else {
                replica.step(recordedStep.time(), replicaInputs -> {
                    recordedStep.inputs().forEach(replicaInputs);
                    recordedStep.timers().forEach(timer -> replicaInputs.accept(new Input.Fired(timer)));
                });
            }
            end = new RecordedStep.End.Reached(StepDigest.of(replica.snapshot(), portRecorder.effects()));
        } catch (ReplayException e) {
            throw e;
        } catch (RuntimeException | StackOverflowError | AssertionError e) {
            // The exception that stopped the node stops its replay too.
            end = new RecordedStep.End.Failed(e.toString());
        }
        portRecorder.end(new RecordedStep.Fed(recordedStep.time(), List.of(), List.of()), end);
        return end;
    }

    private static void copy(Path from, Path to) throws IOException {
        try (Stream<Path> entries = Files.walk(from)) {
            for (Path path : entries.toList()) {
                Path target = to.resolve(from.relativize(path).toString());
                if (Files.isDirectory(path, LinkOption.NOFOLLOW_LINKS)) {
                    Files.createDirectories(target);
                } else if (!Files.isRegularFile(path, LinkOption.NOFOLLOW_LINKS)) {
                    throw new ReplayException(path + " is no plain file: this is not what a node recorded");
                } else if (!path.toString().endsWith(".sst") || !isLinked(target, path)) {
                    Files.copy(path, target);
                }
            }
        }
    }

    /** Links a table file instead of copying it, if the file system can. RocksDB never changes a table file. */
    private static boolean isLinked(Path target, Path path) {
        try {
            Files.createLink(target, path);
            return true;
        } catch (IOException | UnsupportedOperationException e) {
            return false;
        }
    }

    private RecordedStep current() {
        RecordedStep recordedStep = current;
        if (recordedStep == null) {
            throw new IllegalStateException("no step is being replayed");
        }
        return recordedStep;
    }

    /** Returns the journal's recorded answers. */
    private final class RecordedJournal implements SigningJournal {
        @Override
        public void recover(Consumer<Entry> reader) {
            current().recovered().forEach(reader);
        }

        @Override
        public void append(Entry entry) {
            // the recorded node already wrote the entry
        }

        @Override
        public void sync() {
            // nothing to write
        }

        @Override
        public boolean isFull() {
            return current().journalFull();
        }

        @Override
        public void replace(List<Entry> live) {
            // nothing to write
        }
    }

    /** Returns the recorded signatures. */
    private final class RecordedSigner implements Signer {
        private final PublicKey key;

        RecordedSigner(PublicKey key) {
            this.key = key;
        }

        @Override
        public PublicKey publicKey() {
            return key;
        }

        @Override
        public Signature sign(byte[] message) {
            Signature next = signatures.poll();
            if (next == null) {
                throw new ReplayException("this build signs something that was not signed when it was recorded");
            }
            return next;
        }
    }
}
