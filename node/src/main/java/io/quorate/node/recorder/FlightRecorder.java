package io.quorate.node.recorder;

import io.quorate.node.config.FileErrors;
import io.quorate.node.config.GenesisFile;
import io.quorate.node.config.NodeConfig;
import io.quorate.protocol.ingress.Input;
import io.quorate.protocol.port.StorageException;
import io.quorate.protocol.port.Timer;
import io.quorate.protocol.replica.Replica;
import io.quorate.protocol.replica.ReplicaPorts;
import io.quorate.protocol.types.BlockTime;
import io.quorate.protocol.types.Genesis;
import io.quorate.storage.RocksBlockStore;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Records all inputs of a node's replica, so that {@code quorate replay} can repeat the run. Used only by the replica's
 * thread once that runs. Never fails or changes the replica: if the disk is too slow, the segment ends and another
 * begins later.
 *
 * <p>A segment begins with a checkpoint of the store and a {@link ReplicaImage}, so it can be replayed alone.
 */
public final class FlightRecorder implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger("quorate.recorder");

    /** Pause after the disk was too slow. Doubles each time in a row, up to the maximum. */
    private static final Duration PAUSE = Duration.ofMinutes(1);

    private static final Duration MAX_PAUSE = Duration.ofHours(1);

    /** Time for the database to flush its memory after a pause. */
    private static final Duration FLUSH_TIME = Duration.ofSeconds(10);

    private final NodeConfig.Recorder config;
    private final SegmentDirectories segments;
    private final Genesis genesis;
    private final RocksBlockStore store;
    private final PortRecorder portRecorder = new PortRecorder();
    private Optional<SegmentWriter> segment = Optional.empty();
    private long written;
    private Optional<Path> directory = Optional.empty();
    private Optional<BlockTime> segmentStart = Optional.empty();
    private Optional<BlockTime> resumeAt = Optional.empty();
    private Duration pause = PAUSE;
    private boolean disabled;
    /** Whether the database was asked to flush its memory, so that the next checkpoint has little left to write. */
    private boolean prepared;

    private FlightRecorder(
            NodeConfig.Recorder config, SegmentDirectories segments, Genesis genesis, RocksBlockStore store) {
        this.config = config;
        this.segments = segments;
        this.genesis = genesis;
        this.store = store;
    }

    /**
     * Opens the recording's directory.
     *
     * @param base the node's base path
     * @throws StorageException if the directory cannot be used; the message is for the operator
     */
    public static FlightRecorder open(NodeConfig.Recorder config, Path base, Genesis genesis, RocksBlockStore store) {
        return new FlightRecorder(config, SegmentDirectories.open(config, base), genesis, store);
    }

    /** The ports for the replica, wrapped to record its calls. */
    ReplicaPorts wrap(ReplicaPorts ports) {
        return portRecorder.wrap(ports);
    }

    /**
     * Begins a segment between two steps.
     *
     * @param images makes the replica's image; empty if it is too long
     */
    void begin(BlockTime now, SegmentHead head, Supplier<Optional<byte[]>> images) {
        segment.ifPresent(SegmentWriter::end);
        segment = Optional.empty();
        written = 0;
        segmentStart = Optional.empty();
        resumeAt = Optional.empty();
        portRecorder.clear();
        prepared = false;
        long started = System.nanoTime();
        try {
            Optional<byte[]> image = images.get();
            if (image.isEmpty()) {
                LOG.warn(
                        "the node holds too many blocks and transactions: recording pauses for {} s",
                        PAUSE.toSeconds());
                pauseUntil(now.plus(PAUSE));
                return;
            }
            Path directory = segments.next();
            this.directory = Optional.of(directory);
            store.checkpoint(directory.resolve(Recording.BASE));
            Files.write(directory.resolve(Recording.GENESIS), GenesisFile.write(genesis));
            Files.write(directory.resolve(Recording.HEAD), head.toJson());
            SegmentWriter writer = new SegmentWriter(directory.resolve(Recording.STEPS), segments::prune);
            segment = Optional.of(writer);
            // If writing has failed already, the first step notices.
            var unused = writer.offer(image.get());
            LOG.info("recording to {}, started in {} ms", directory, (System.nanoTime() - started) / 1_000_000);
        } catch (IOException e) {
            giveUp(FileErrors.reason(e));
        } catch (RuntimeException e) {
            giveUp(String.valueOf(e.getMessage()));
        }
    }

    private void giveUp(String reason) {
        LOG.error("recording stopped: {}", reason);
        segment.ifPresent(SegmentWriter::end);
        segment = Optional.empty();
        disabled = true;
    }

    /** Records a successful step. */
    void reached(BlockTime time, List<Input> inputs, List<Timer> timers, Replica replica) {

        if (segment.isPresent()) {
            StepDigest stepDigest = StepDigest.of(replica.snapshot(), portRecorder.effects());
            write(new RecordedStep.Fed(time, inputs, timers), new RecordedStep.End.Reached(stepDigest));
        } else {
            portRecorder.clear();
        }
    }

    /** Records a step that failed with an exception, which is the recording's last step. */
    void failed(BlockTime time, List<Input> inputs, List<Timer> timers, Throwable cause) {
        if (segment.isPresent()) {
            write(new RecordedStep.Fed(time, inputs, timers), new RecordedStep.End.Failed(String.valueOf(cause)));
            directory.ifPresent(FlightRecorder::markFailed);
        }
    }

    private static void markFailed(Path segment) {
        try {
            SegmentDirectories.markFailed(segment);
        } catch (IOException e) {
            LOG.warn("cannot mark segment {} as failed: {}", segment, FileErrors.reason(e));
        }
    }

    private void write(RecordedStep.Fed fed, RecordedStep.End end) {
        SegmentWriter writer = segment.orElseThrow();
        segmentStart = segmentStart.or(() -> Optional.of(fed.time()));
        byte[] bytes = StepCodec.encode(portRecorder.end(fed, end));
        written += SegmentWriter.FRAME_BYTES + bytes.length;
        if (writer.offer(bytes)) {
            if (!prepared && written > config.segmentBytes() / 8 * 7) {
                prepare();
            }
            return;
        }
        IOException failure = writer.failure();
        if (failure != null) {
            giveUp(FileErrors.reason(failure));
            return;
        }
        LOG.warn("the disk is too slow for the recorder: recording pauses for {} s", pause.toSeconds());
        pauseUntil(fed.time().plus(pause));
        pause = pause.multipliedBy(2).compareTo(MAX_PAUSE) > 0 ? MAX_PAUSE : pause.multipliedBy(2);
    }

    /** Ends the segment. The next begins at this time or later. */
    private void pauseUntil(BlockTime until) {
        segment.ifPresent(SegmentWriter::end);
        segment = Optional.empty();
        prepared = false;
        resumeAt = Optional.of(until);
    }

    private void prepare() {
        prepared = true;
        try {
            store.prepareCheckpoint();
        } catch (StorageException e) {
            giveUp(String.valueOf(e.getMessage()));
        }
    }

    /** Whether the caller must call {@link #begin} now. */
    boolean wantsNewSegment(BlockTime now) {
        if (disabled || (segment.isPresent() && written < config.segmentBytes())) {
            return false;
        }
        if (segment.isEmpty()) {
            return isPauseOver(now);
        }
        // The replica waits while a segment begins, so floods by a peer must not cause that more often.
        BlockTime due = segmentStart.orElse(now).plus(config.leastAge());
        if (due.isAfter(now)) {
            LOG.info("the recorded segment is full; the next begins later");
            pauseUntil(due);
            return false;
        }
        pause = PAUSE;
        return true;
    }

    /** Whether the pause is over and the database has had time to flush its memory. */
    private boolean isPauseOver(BlockTime now) {
        if (resumeAt.filter(now::isAfter).isEmpty()) {
            return false;
        }
        if (!prepared) {
            prepare();
            resumeAt = Optional.of(now.plus(FLUSH_TIME));
            return false;
        }
        return !disabled;
    }

    /** Ends the segment and waits until its steps are written. */
    @Override
    public void close() {
        segment.ifPresent(SegmentWriter::close);
    }
}
