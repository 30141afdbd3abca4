package io.quorate.node.snapshot;

import io.quorate.crypto.signature.SignatureScheme;
import io.quorate.ledger.LedgerSnapshots;
import io.quorate.protocol.codec.SnapshotContent;
import io.quorate.protocol.codec.SnapshotContent.Offer;
import io.quorate.protocol.codec.SnapshotContent.Part;
import io.quorate.protocol.codec.SnapshotContent.Request;
import io.quorate.protocol.port.BlockStore.Head;
import io.quorate.protocol.port.StateRange;
import io.quorate.protocol.port.StorageException;
import io.quorate.protocol.receipt.ReceiptBuilder;
import io.quorate.protocol.receipt.ReceiptVerifier;
import io.quorate.protocol.sync.Restoration;
import io.quorate.protocol.types.BlockHeader;
import io.quorate.protocol.types.Genesis;
import io.quorate.protocol.types.Message.SnapshotMessage;
import io.quorate.storage.BasePath;
import io.quorate.storage.RocksBlockStore;
import io.quorate.storage.StagingDirectory;
import io.quorate.storage.StateView;
import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Arrays;
import java.util.Optional;
import java.util.zip.CRC32C;
import java.util.zip.CheckedInputStream;
import java.util.zip.CheckedOutputStream;

/**
 * A snapshot as one file, which another node can start from. It holds what peers send each other: an offer, then parts,
 * each after its length of 4 bytes. A length of 0 and a CRC32C of 8 bytes end the file.
 */
public final class SnapshotFile {
    private static final byte[] MARK = "quorate snapshot 1\n".getBytes(StandardCharsets.US_ASCII);

    private SnapshotFile() {}

    /**
     * Writes the state after the newest block of a store to a new file.
     *
     * @return the header of that block
     * @throws StorageException if the block can't be proven yet
     * @throws IOException if the file exists, or can't be written; then it is incomplete
     */
    public static BlockHeader write(RocksBlockStore store, Genesis genesis, Path file) throws IOException {
        Head head = store.head().orElseThrow(() -> new StorageException("this base path has no blocks yet"));
        BlockHeader header = head.block().header();
        if (store.finalization(header.height()).isEmpty()) {
            throw new StorageException("the newest block, " + header.height()
                    + ", became final by the certificate of a later one: start the node for a moment, or take an older"
                    + " snapshot");
        }
        Offer offer = new ReceiptBuilder(store, genesis)
                .path(header, head.epoch())
                .map(path -> new Offer(path, head.block(), head.epoch().set()))
                .orElseThrow(() -> new StorageException("the validators changed too often to prove block "
                        + header.height() + " from genesis in one file"));
        CRC32C sum = new CRC32C();
        try (StateView view = store.snapshot();
                DataOutputStream out = new DataOutputStream(new CheckedOutputStream(
                        new BufferedOutputStream(Files.newOutputStream(file, StandardOpenOption.CREATE_NEW)), sum))) {
            out.write(MARK);
            write(out, offer);
            for (int level = 0; level < LedgerSnapshots.LEVELS; level++) {
                if (write(out, view, LedgerSnapshots.level(level)) == 0) {
                    break;
                }
            }
            write(out, view, LedgerSnapshots.PROVEN);
            out.writeInt(0);
            out.writeLong(sum.getValue());
        }
        return header;
    }

    /** Writes all entries of a range, and returns their number. */
    private static long write(DataOutputStream out, StateView view, StateRange range) throws IOException {
        long count = 0;
        byte[] from = range.from();
        while (true) {
            Part part = Part.read(view, new Request(view.height(), from, range.to()), SnapshotContent.PART_BYTES);
            write(out, part);
            count += part.entries().size();
            if (part.last()) {
                return count;
            }
            from = part.next();
        }
    }

    private static void write(DataOutputStream out, SnapshotContent content) throws IOException {
        byte[] bytes = SnapshotContent.encode(content);
        out.writeInt(bytes.length);
        out.write(bytes);
    }

    /**
     * Verifies a file from genesis, and makes its state the store of a base path that has none.
     *
     * @return the header of the block after which the state is
     * @throws IllegalArgumentException with the reason, if the file is damaged or proves nothing
     */
    public static BlockHeader restore(Path file, Genesis genesis, SignatureScheme votes, BasePath base)
            throws IOException {
        CRC32C sum = new CRC32C();
        try (DataInputStream in = new DataInputStream(
                        new CheckedInputStream(new BufferedInputStream(Files.newInputStream(file)), sum));
                Restoration restoration = SnapshotService.restoration(genesis, votes, base)) {
            boolean finished = false;
            try {
                Offer offer =
                        read(in, restoration, new ReceiptVerifier(genesis, votes, (kind, name) -> Optional.empty()));
                // The proofs cover the state, but not all bytes around it.
                if (sum.getValue() != in.readLong()) {
                    throw new IllegalArgumentException("the file is damaged");
                }
                restoration.seal(offer).ifPresent(SnapshotFile::refuse);
                new StagingDirectory(base, genesis.chain()).install();
                finished = true;
                return offer.header();
            } finally {
                if (!finished) {
                    restoration.discard();
                }
            }
        }
    }

    private static void refuse(String reason) {
        throw new IllegalArgumentException(reason);
    }

    private static Offer read(DataInputStream in, Restoration restoration, ReceiptVerifier verifier)
            throws IOException {
        if (!Arrays.equals(in.readNBytes(MARK.length), MARK)) {
            throw new IllegalArgumentException("this is no snapshot of this version");
        }
        Offer offer = next(in).filter(Offer.class::isInstance)
                .map(Offer.class::cast)
                .orElseThrow(() -> new IllegalArgumentException("the snapshot has no beginning"));
        verifier.verify(offer.path()).ifPresent(refused -> refuse(refused.reason()));
        restoration.choose(offer.header());
        for (Optional<SnapshotContent> content = next(in); content.isPresent(); content = next(in)) {
            if (content.get() instanceof Part part) {
                restoration.add(part.entries()).ifPresent(invalid -> refuse(invalid.reason()));
            }
        }
        if (!restoration.isComplete()) {
            throw new IllegalArgumentException("entries of the state are missing");
        }
        return offer;
    }

    private static Optional<SnapshotContent> next(DataInputStream in) throws IOException {
        try {
            int length = in.readInt();
            if (length < 0 || length > 2 * SnapshotMessage.MAX_BYTES) {
                throw new IllegalArgumentException("the file is damaged");
            }
            byte[] bytes = new byte[length];
            in.readFully(bytes);
            return length == 0 ? Optional.empty() : Optional.of(SnapshotContent.decode(bytes));
        } catch (EOFException e) {
            throw new IllegalArgumentException("the file is cut off", e);
        }
    }
}
