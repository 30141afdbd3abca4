package io.quorate.node.snapshot;

import static io.quorate.system.fuzz.Oracles.require;
import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.protobuf.CodedOutputStream;
import io.quorate.api.module.LoadedChain;
import io.quorate.protocol.codec.SnapshotContent;
import io.quorate.protocol.receipt.TrustedBlock;
import io.quorate.protocol.sync.SnapshotVerifier;
import io.quorate.protocol.types.BlockHeader;
import io.quorate.storage.BasePath;
import io.quorate.storage.Directories;
import io.quorate.storage.blocks.RocksBlockStore;
import io.quorate.storage.rocks.RocksLimits;
import io.quorate.storage.snapshot.StagingDirectory;
import io.quorate.system.fuzz.FuzzTarget;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.zip.CRC32C;

/** Snapshot files, restored into a real base path. The target appends the checksum, as a forger would. */
public final class SnapshotFileTarget implements FuzzTarget {
    private final SnapshotSample sample = SnapshotSample.withFirstModules();
    private final LoadedChain chain = LoadedChain.of(sample.genesis());
    private final SnapshotVerifier verifier = new SnapshotVerifier(
            sample.genesis(),
            SnapshotSample.SCHEME,
            Optional.empty(),
            Optional.of(TrustedBlock.of(sample.offer().header())));
    private final Path file;
    private final Path directory;
    private BasePath base;

    public SnapshotFileTarget(Path scratch) {
        file = scratch.resolve("snapshot");
        directory = scratch.resolve("base");
        base = BasePath.open(directory);
    }

    @Override
    public List<byte[]> seeds() throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        CodedOutputStream out = CodedOutputStream.newInstance(bytes);
        out.writeRawBytes("quorate snapshot file 1\n".getBytes(UTF_8));
        out.writeByteArrayNoTag(SnapshotContent.encode(SnapshotTarget.reply(sample)));
        out.writeByteArrayNoTag(SnapshotContent.encode(SnapshotTarget.part(sample.entries())));
        out.writeByteArrayNoTag(new byte[0]);
        out.flush();
        return List.of(bytes.toByteArray());
    }

    @Override
    public boolean accepts(byte[] input) throws IOException {
        CRC32C sum = new CRC32C();
        sum.update(input);
        Files.write(
                file,
                ByteBuffer.allocate(input.length + Integer.BYTES)
                        .put(input)
                        .putInt((int) sum.getValue())
                        .array());
        BlockHeader restored;
        try {
            restored = SnapshotFile.restore(file, chain, verifier, base);
        } catch (IllegalArgumentException e) {
            require(!new StagingDirectory(base, sample.genesis().chain()).exists(), "a refused file leaves nothing");
            return false;
        }
        try (RocksBlockStore store = RocksBlockStore.open(base, sample.genesis().chain(), RocksLimits.SMALL)) {
            require(
                    restored.equals(sample.offer().header())
                            && store.state().root().equals(restored.stateRoot()),
                    "only the certified state is restored");
        }
        base.close();
        Directories.delete(directory);
        base = BasePath.open(directory);
        return true;
    }

    @Override
    public void close() {
        base.close();
    }
}
