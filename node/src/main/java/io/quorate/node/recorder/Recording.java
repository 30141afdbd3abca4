package io.quorate.node.recorder;

import io.quorate.crypto.file.SmallFile;
import io.quorate.crypto.signature.PublicKey;
import io.quorate.crypto.signature.SignatureScheme;
import io.quorate.crypto.signature.SignatureSchemes;
import io.quorate.node.config.GenesisFile;
import io.quorate.protocol.codec.Limits;
import io.quorate.protocol.ingress.EpochSets;
import io.quorate.protocol.ingress.MessageVerifier;
import io.quorate.protocol.ingress.Verifier;
import io.quorate.protocol.types.Genesis;
import java.io.BufferedInputStream;
import java.io.DataInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/** Reads one recorded segment from disk. */
final class Recording implements AutoCloseable {
    /** Base path with the database as of the segment's start. */
    static final String BASE = "base";

    static final String GENESIS = "genesis.json";
    static final String HEAD = "segment.json";
    static final String STEPS = "steps";
    private static final int HEAD_BYTES = 1 << 16;

    private final Path directory;
    private final Genesis genesis;
    private final SegmentHead head;
    private final SignatureScheme votes;
    private final Verifier verifier;
    private final StepCodec codec;
    /** The validator keys that the replica has held so far. */
    private final Set<PublicKey> keys;

    private final DataInputStream steps;
    private long remaining;
    private boolean truncated;

    private Recording(Path directory, Genesis genesis, SegmentHead head, SignatureScheme votes, DataInputStream steps)
            throws IOException {
        this.directory = directory;
        this.genesis = genesis;
        this.head = head;
        this.votes = votes;
        this.verifier = Verifier.of(genesis, votes, SignatureSchemes.ed25519());
        this.keys = new TreeSet<>(head.validators());
        this.codec = new StepCodec(Limits.of(genesis, votes), new MessageVerifier(verifier, keys::contains), verifier);
        this.steps = steps;
        this.remaining = Files.size(directory.resolve(STEPS));
    }

    /** Whether a directory is a segment. */
    static boolean isIn(Path directory) {
        return Files.isRegularFile(directory.resolve(STEPS));
    }

    static Recording open(Path directory) throws IOException {
        Genesis genesis = GenesisFile.read(directory.resolve(GENESIS));
        SegmentHead head;
        try {
            head = SegmentHead.fromJson(SmallFile.read(directory.resolve(HEAD), HEAD_BYTES));
        } catch (IllegalArgumentException e) {
            throw new ReplayException(directory.resolve(HEAD) + " cannot be read: " + e.getMessage(), e);
        }
        SignatureScheme votes = SignatureSchemes.byId(genesis.scheme())
                .orElseThrow(() -> new ReplayException(
                        "this version does not know the signature scheme " + genesis.scheme() + " of the chain"));
        DataInputStream steps =
                new DataInputStream(new BufferedInputStream(Files.newInputStream(directory.resolve(STEPS)), 1 << 16));
        return new Recording(directory, genesis, head, votes, steps);
    }

    Genesis genesis() {
        return genesis;
    }

    /** The validator keys that the replica held up to the last step that was read. */
    Set<PublicKey> keys() {
        return Collections.unmodifiableSet(keys);
    }

    SegmentHead head() {
        return head;
    }

    SignatureScheme votes() {
        return votes;
    }

    Verifier verifier() {
        return verifier;
    }

    Path base() {
        return directory.resolve(BASE);
    }

    /** Whether the recording ended in the middle of a step. */
    boolean isTruncated() {
        return truncated;
    }

    /** The next step, if there is one. {@code sets} are the validator sets that the replica knows before it. */
    Optional<RecordedStep> next(EpochSets sets) throws IOException {
        try {
            Optional<RecordedStep> step = nextFrame().map(bytes -> codec.decode(bytes, sets));
            step.ifPresent(read -> keys.addAll(read.keys()));
            return step;
        } catch (IllegalArgumentException e) {
            throw new ReplayException("the recording is damaged: " + e.getMessage(), e);
        }
    }

    /**
     * The next frame: first the replica's image, then one for each step. Empty at the end of the recording. A killed node
     * leaves that end in the middle of a frame.
     */
    Optional<byte[]> nextFrame() throws IOException {
        if (remaining < SegmentWriter.FRAME_BYTES) {
            truncated = remaining > 0;
            return Optional.empty();
        }
        try {
            byte[] head = steps.readNBytes(Integer.BYTES);
            int lengthSum = steps.readInt();
            int sum = steps.readInt();
            remaining -= SegmentWriter.FRAME_BYTES;
            int length = ByteBuffer.wrap(head).getInt();
            if (SegmentWriter.sum(head) != lengthSum || length < 0 || length > SegmentWriter.MAX_STEP_BYTES) {
                throw new ReplayException("the length of a step is wrong: the recording is damaged");
            }
            if (length > remaining) {
                truncated = true;
                return Optional.empty();
            }
            byte[] bytes = steps.readNBytes(length);
            remaining -= length;
            if (SegmentWriter.sum(bytes) != sum) {
                throw new ReplayException("the checksum of a step is wrong: the recording is damaged");
            }
            return Optional.of(bytes);
        } catch (EOFException e) {
            truncated = true;
            return Optional.empty();
        }
    }

    /**
     * The segments at a path: the path itself if it is a segment, otherwise the segments in it. Empty if there are
     * none.
     */
    static List<Path> segments(Path path) throws IOException {
        if (isIn(path)) {
            return List.of(path);
        }
        return Files.isDirectory(path)
                ? SegmentDirectories.in(path).stream().filter(Recording::isIn).toList()
                : List.of();
    }

    @Override
    public void close() throws IOException {
        steps.close();
    }
}
