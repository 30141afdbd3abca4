package io.quorate.node.snapshot;

import com.google.protobuf.CodedInputStream;
import com.google.protobuf.CodedOutputStream;
import com.google.protobuf.InvalidProtocolBufferException;
import io.quorate.api.application.Applications;
import io.quorate.api.module.LoadedChain;
import io.quorate.chain.ModuleSource;
import io.quorate.chain.snapshot.ChainSnapshots;
import io.quorate.node.config.Chains;
import io.quorate.protocol.codec.SnapshotContent;
import io.quorate.protocol.codec.SnapshotContent.Offer;
import io.quorate.protocol.codec.SnapshotContent.Part;
import io.quorate.protocol.codec.SnapshotContent.Reply;
import io.quorate.protocol.codec.SnapshotContent.Request;
import io.quorate.protocol.port.BlockStore.Head;
import io.quorate.protocol.port.SortedState;
import io.quorate.protocol.port.StateRange;
import io.quorate.protocol.port.StorageException;
import io.quorate.protocol.receipt.TrustedBlock;
import io.quorate.protocol.sync.Restoration;
import io.quorate.protocol.sync.SnapshotProver;
import io.quorate.protocol.sync.SnapshotVerifier;
import io.quorate.protocol.types.BlockHeader;
import io.quorate.protocol.types.BlockTime;
import io.quorate.protocol.types.Genesis;
import io.quorate.protocol.types.Height;
import io.quorate.protocol.types.Message.SnapshotMessage;
import io.quorate.protocol.types.Receipt;
import io.quorate.protocol.types.Rejection;
import io.quorate.storage.BasePath;
import io.quorate.storage.blocks.RocksBlockStore;
import io.quorate.storage.snapshot.StagingDirectory;
import io.quorate.storage.state.StateView;
import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.nio.ByteBuffer;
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
 * A snapshot as one file, which another node can start from. {@code snapshot.proto} describes its format.
 */
public final class SnapshotFile {
    private static final byte[] MAGIC = "quorate snapshot file 1\n".getBytes(StandardCharsets.US_ASCII);

    /** Only a file with records has this line, so that 0.7.0 reads all others. */
    private static final byte[] MAGIC_WITH_RECORDS = "quorate snapshot file 2\n".getBytes(StandardCharsets.US_ASCII);

    private static final String DOWNLOAD_ADVICE = "it is damaged or of another chain, so get it again";

    private SnapshotFile() {}

    /**
     * Writes the state after the newest block of a store to a new file.
     *
     * @param trusted a block from which the file is to be verifiable. Without one, it must be verifiable from genesis
     * @return the header of that block
     * @throws StorageException if the block can't be proven yet
     * @throws IOException if the file exists, or can't be written; then it is incomplete
     */
    public static BlockHeader write(RocksBlockStore store, Genesis genesis, Optional<TrustedBlock> trusted, Path file)
            throws IOException {
        ChainSnapshots layout = new ChainSnapshots(
                genesis, ModuleSource.of(Applications.modules().all()));
        Head head = store.head().orElseThrow(() -> new StorageException("this base path has no blocks yet"));
        BlockHeader header = head.block().header();
        if (store.finalization(header.height()).isEmpty()) {
            throw new StorageException("the newest block, " + header.height()
                    + ", was finalized by the certificate of a later one: start the node for a moment, or take an "
                    + "older snapshot");
        }
        SnapshotProver prover = new SnapshotProver(store, genesis);
        SnapshotProver.Prepared prepared = prover.prepare(head.block());
        if (!prepared.fromGenesis() && trusted.isEmpty()) {
            throw new StorageException("this node cannot prove block " + header.height()
                    + " from genesis in one file: give a recent block that the receiver trusts as --trusted HEIGHT:ID");
        }
        Reply proof = prover.prove(prepared.offer(), trusted.map(TrustedBlock::height));
        if (trusted.isPresent()) {
            new SnapshotVerifier(genesis, Chains.votes(genesis), Optional.empty(), trusted)
                    .verify(proof, header.time())
                    .ifPresent(rejection -> {
                        throw new StorageException(rejection.reason()
                                + " here: give a later --trusted block, or export from an archive node");
                    });
        }
        CRC32C sum = new CRC32C();
        try (StateView view = store.snapshot();
                DataOutputStream out = new DataOutputStream(new CheckedOutputStream(
                        new BufferedOutputStream(Files.newOutputStream(file, StandardOpenOption.CREATE_NEW)), sum))) {
            SortedState carried = layout.carried(view, view);
            boolean hasRecords = layout.records(view, view).groups() > 0;
            out.write(hasRecords ? MAGIC_WITH_RECORDS : MAGIC);
            write(out, proof);
            for (int level = 0; level < ChainSnapshots.LEVELS; level++) {
                if (write(out, carried, view.height(), ChainSnapshots.level(level)) == 0) {
                    break;
                }
            }
            write(out, carried, view.height(), ChainSnapshots.PROVEN);
            if (hasRecords) {
                write(out, carried, view.height(), ChainSnapshots.RECORDS);
            }
            out.write(0);
            out.writeInt((int) sum.getValue());
        }
        return header;
    }

    /** Writes all entries of a range, and returns their number. */
    private static long write(DataOutputStream out, SortedState state, Height height, StateRange range)
            throws IOException {
        long count = 0;
        byte[] from = range.from();
        while (true) {
            Part part = Part.read(state, new Request(height, from, range.to()), SnapshotContent.PART_BYTES);
            write(out, part);
            count += part.entries().size();
            if (part.last()) {
                return count;
            }
            from = part.next();
        }
    }

    private static void write(DataOutputStream out, SnapshotContent content) throws IOException {
        CodedOutputStream delimited = CodedOutputStream.newInstance(out);
        delimited.writeByteArrayNoTag(SnapshotContent.encode(content));
        delimited.flush();
    }

    /**
     * Verifies a file, and makes its state the store of a base path that has none.
     *
     * @return the header of the snapshot's block
     * @throws IllegalArgumentException with the reason and advice, if the file is damaged or proves nothing
     */
    public static BlockHeader restore(Path file, LoadedChain chain, SnapshotVerifier verifier, BasePath base)
            throws IOException {
        CRC32C sum = new CRC32C();
        Genesis genesis = verifier.genesis();
        try (DataInputStream in = new DataInputStream(
                        new CheckedInputStream(new BufferedInputStream(Files.newInputStream(file)), sum));
                Restoration restoration = SnapshotService.restoration(chain, base)) {
            Offer offer = verifiedOffer(in, verifier);
            boolean finished = false;
            try {
                readState(in, restoration, offer);
                // The proofs cover the state, but not all bytes around it.
                byte[] expected = ByteBuffer.allocate(Integer.BYTES)
                        .putInt((int) sum.getValue())
                        .array();
                if (!Arrays.equals(expected, in.readNBytes(Integer.BYTES + 1))) {
                    throw damaged("its checksum is wrong");
                }
                restoration.seal(offer).map(Rejection::message).ifPresent(SnapshotFile::refuse);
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
        throw damaged(reason);
    }

    private static IllegalArgumentException damaged(String reason) {
        return new IllegalArgumentException(reason + "; " + DOWNLOAD_ADVICE);
    }

    private static Offer verifiedOffer(DataInputStream in, SnapshotVerifier verifier) throws IOException {
        byte[] line = in.readNBytes(MAGIC.length);
        if (!Arrays.equals(line, MAGIC) && !Arrays.equals(line, MAGIC_WITH_RECORDS)) {
            throw new IllegalArgumentException(
                    "not a snapshot file of this version of quorate: check the path, or use the version that exported it");
        }
        Reply proof = next(in).filter(Reply.class::isInstance)
                .map(Reply.class::cast)
                .filter(reply -> reply.offer().isPresent())
                .orElseThrow(() -> damaged("the snapshot has no beginning"));
        verifier.verify(proof, new BlockTime(System.currentTimeMillis())).ifPresent(rejection -> {
            throw new IllegalArgumentException(rejection.reason() + "; " + advice(rejection.problem(), verifier));
        });
        return proof.offer().orElseThrow();
    }

    private static String advice(SnapshotVerifier.Problem problem, SnapshotVerifier verifier) {
        return switch (problem) {
            case INVALID -> DOWNLOAD_ADVICE;
            case NEEDS_TRUSTED ->
                "get the id of that block from operators that you trust, and give it as --trusted HEIGHT:ID";
            case OLDER -> "using it would undo final blocks: export a snapshot from a node that has the trusted block";
            case CONFLICTING -> "one of them is on a fork: see quorate forensics";
            case UNLINKED ->
                "it is on a fork, or lacks the proof: ask for a file from quorate snapshot export --trusted "
                        + verifier.start().orElseThrow();
            case EXPIRED ->
                "confirm the snapshot's block with operators that you trust, and give it as --trusted HEIGHT:ID";
        };
    }

    private static void readState(DataInputStream in, Restoration restoration, Offer offer) throws IOException {
        restoration.choose(offer.header());
        for (Optional<SnapshotContent> content = next(in); content.isPresent(); content = next(in)) {
            if (content.get() instanceof Part part) {
                restoration.add(part.entries()).ifPresent(invalid -> refuse(invalid.reason()));
            }
        }
        if (!restoration.isComplete()) {
            throw damaged("entries of the state are missing");
        }
    }

    private static Optional<SnapshotContent> next(DataInputStream in) throws IOException {
        try {
            int length = CodedInputStream.readRawVarint32(in.readUnsignedByte(), in);
            if (length < 0 || length > 2 * SnapshotMessage.MAX_BYTES + Receipt.MAX_BYTES) {
                throw new IllegalArgumentException("a length is invalid");
            }
            byte[] bytes = new byte[length];
            in.readFully(bytes);
            return length == 0 ? Optional.empty() : Optional.of(SnapshotContent.decode(bytes));
        } catch (EOFException | InvalidProtocolBufferException e) {
            throw new IllegalArgumentException("the file is truncated; " + DOWNLOAD_ADVICE, e);
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException(e.getMessage() + "; " + DOWNLOAD_ADVICE, e);
        }
    }
}
