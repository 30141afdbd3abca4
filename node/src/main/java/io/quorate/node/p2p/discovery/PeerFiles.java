package io.quorate.node.p2p.discovery;

import io.netty.util.concurrent.DefaultThreadFactory;
import io.quorate.node.p2p.discovery.PeerBook.Reached;
import io.quorate.node.p2p.discovery.Reputation.Ban;
import io.quorate.node.p2p.identity.FrameReader;
import io.quorate.node.p2p.identity.PeerIds;
import io.quorate.node.transport.AddressRange;
import io.quorate.protocol.types.PeerId;
import io.quorate.protocol.types.ValidatorSet;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Stores the data of the {@link PeerBook} and the {@link Reputation} on disk, so that a restarted node needs no
 * bootnode and bans stay in force (network.md, Discovery and Defence). A thread of its own writes changes periodically
 * and on close, so a flood of changes costs one small file per period. A damaged file is ignored and does not prevent a
 * start.
 *
 * <pre>
 *   peers   records, as peers send them
 *   reached count x (length 1 | peer id | length 1 | address range), the one known longest first
 *   bans    count x (length 1 | peer id | banned until, in milliseconds of the wall clock 8 | bans so far 4)
 *           the bits of the last number are inverted if the ban is the operator's
 * </pre>
 */
public final class PeerFiles implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger("quorate.peers");
    private static final Duration INTERVAL = Duration.ofSeconds(5);
    private static final int STOP_MS = 1_000;
    private static final int MAX_ID_BYTES = 64;
    private static final int MAX_RANGE_BYTES = 64;
    private static final int MAX_RECORDS = PeerBook.MAX_HEARD + PeerBook.MAX_REACHED + ValidatorSet.LIMIT;
    private static final int BAN_BYTES = 1 + MAX_ID_BYTES + Long.BYTES + Integer.BYTES;

    private final PeerBook book;
    private final Reputation reputation;
    private final ChecksummedFile peers;
    private final ChecksummedFile reached;
    private final ChecksummedFile bans;
    private final ScheduledExecutorService writer =
            Executors.newSingleThreadScheduledExecutor(new DefaultThreadFactory("p2p-files", true));
    private long peersWritten;
    private byte[] reachedWritten = new byte[0];
    private long bansWritten;
    private boolean failing;

    private PeerFiles(Path directory, PeerBook book, Reputation reputation) {
        this.book = book;
        this.reputation = reputation;
        this.peers =
                new ChecksummedFile(directory.resolve("peers"), "peers", MAX_RECORDS * PeerRecord.MAX_RECORD_BYTES);
        this.reached = new ChecksummedFile(
                directory.resolve("reached"), "reached", PeerBook.MAX_REACHED * (2 + MAX_ID_BYTES + MAX_RANGE_BYTES));
        this.bans = new ChecksummedFile(directory.resolve("bans"), "bans", Reputation.MAX_PEERS * BAN_BYTES);
    }

    /** Loads the files into the book and the reputation, and then keeps the files up to date. */
    public static PeerFiles open(Path directory, PeerBook book, Reputation reputation) {
        PeerFiles files = new PeerFiles(directory, book, reputation);
        try {
            Files.createDirectories(directory);
        } catch (IOException e) {
            LOG.warn(
                    "cannot make {} ({}): known peers and bans will be lost when the node stops", directory, reason(e));
        }
        files.read(files.peers, "the known peers", files::readPeers);
        files.read(files.reached, "the reached peers", files::readReached);
        files.read(files.bans, "the bans", files::readBans);
        files.peersWritten = book.changes();
        files.reachedWritten = files.encodeReached();
        files.bansWritten = reputation.changes();
        long millis = INTERVAL.toMillis();
        var unused = files.writer.scheduleWithFixedDelay(files::save, millis, millis, TimeUnit.MILLISECONDS);
        return files;
    }

    private interface Reader {
        /** Throws {@link IllegalArgumentException} if the content is malformed. */
        void read(FrameReader content);
    }

    private void read(ChecksummedFile file, String what, Reader reader) {
        try {
            Optional<byte[]> content = file.read();
            content.ifPresent(bytes -> reader.read(new FrameReader(bytes)));
        } catch (IOException | IllegalArgumentException e) {
            String why = e instanceof IOException failed ? reason(failed) : String.valueOf(e.getMessage());
            LOG.warn("{} is damaged ({}): starting without {}; the node will replace it", file.path(), why, what);
        }
    }

    private void readPeers(FrameReader content) {
        while (content.more()) {
            book.learn(PeerRecord.decode(content), AddressRange.NONE); // checks the signature and the limits
        }
    }

    private void readReached(FrameReader content) {
        while (content.more()) {
            PeerId peer = PeerIds.parse(content.text(MAX_ID_BYTES));
            book.reached(new Reached(peer, new AddressRange(content.text(MAX_RANGE_BYTES))));
        }
    }

    private void readBans(FrameReader content) {
        List<Ban> kept = new ArrayList<>();
        while (content.more()) {
            PeerId peer = PeerIds.parse(content.text(MAX_ID_BYTES));
            long until = content.int64();
            int times = content.int32();
            kept.add(new Ban(peer, until, times < 0 ? ~times : times, times < 0));
        }
        reputation.restore(kept);
    }

    /** Writes what has changed since the last call. */
    synchronized void save() {
        try {
            long known = book.changes();
            if (known != peersWritten) {
                peers.write(encodePeers());
                byte[] dialled = encodeReached();
                if (!Arrays.equals(dialled, reachedWritten)) {
                    reached.write(dialled);
                    reachedWritten = dialled;
                }
                peersWritten = known;
            }
            long banned = reputation.changes();
            if (banned != bansWritten) {
                bans.write(encodeBans());
                bansWritten = banned;
            }
            failing = false;
        } catch (IOException e) {
            if (!failing) {
                failing = true; // log only the first of several failures
                LOG.warn(
                        "cannot write known peers and bans to {} ({}): a restart may need a bootnode",
                        peers.path().getParent(),
                        reason(e));
            }
        } catch (RuntimeException e) {
            LOG.error("internal error while writing known peers and bans", e);
        }
    }

    private byte[] encodePeers() {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        book.records().forEach(record -> out.writeBytes(record.encoded()));
        return out.toByteArray();
    }

    private byte[] encodeReached() {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        for (Reached one : book.reached()) {
            for (String text : List.of(one.peer().text(), one.range().text())) {
                out.write(text.length());
                out.writeBytes(text.getBytes(StandardCharsets.US_ASCII));
            }
        }
        return out.toByteArray();
    }

    private byte[] encodeBans() {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        for (Ban ban : reputation.kept()) {
            byte[] id = ban.peer().text().getBytes(StandardCharsets.US_ASCII);
            ByteBuffer entry = ByteBuffer.allocate(1 + id.length + Long.BYTES + Integer.BYTES);
            entry.put((byte) id.length)
                    .put(id)
                    .putLong(ban.untilMillis())
                    .putInt(ban.byOperator() ? ~ban.times() : ban.times());
            out.writeBytes(entry.array());
        }
        return out.toByteArray();
    }

    private static String reason(IOException failure) {
        if (failure instanceof FileSystemException files) {
            return Optional.ofNullable(files.getReason())
                    .orElse(failure.getClass().getSimpleName());
        }
        return Optional.ofNullable(failure.getMessage())
                .orElse(failure.getClass().getSimpleName());
    }

    /** Stops the thread and writes the last changes. */
    @Override
    public void close() {
        if (writer.isShutdown()) {
            return;
        }
        writer.shutdownNow();
        try {
            if (!writer.awaitTermination(STOP_MS, TimeUnit.MILLISECONDS)) {
                LOG.warn("still writing known peers and bans: the disk is slow");
                return;
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        save();
    }
}
