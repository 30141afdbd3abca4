package io.quorate.network.p2p.discovery;

import io.netty.util.concurrent.DefaultThreadFactory;
import io.quorate.network.p2p.discovery.PeerBook.Reached;
import io.quorate.network.p2p.identity.PeerIds;
import io.quorate.network.p2p.wire.PeerWire;
import io.quorate.network.transport.AddressRange;
import io.quorate.protocol.gossip.BanTarget;
import io.quorate.protocol.gossip.Reputation;
import io.quorate.protocol.gossip.Reputation.OperatorBan;
import io.quorate.protocol.protobuf.FieldLimits;
import io.quorate.protocol.protobuf.StrictReader;
import io.quorate.protocol.types.ValidatorSet;
import java.io.IOException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.Optional;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Stores the data of the {@link PeerBook} and the {@link Reputation} on disk, so that a restarted node needs no
 * bootnode and the operator's bans stay in force (network.md, Discovery and Defence). A thread of its own writes
 * changes periodically and on close, so a flood of changes costs one small file per period. A damaged file is ignored
 * and does not prevent a start. {@code peer.proto} describes the files.
 */
public final class PeerFiles implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger("quorate.peers");
    private static final Duration INTERVAL = Duration.ofSeconds(5);
    private static final int STOP_TIMEOUT_MS = 1_000;
    private static final int MAX_ID_BYTES = 64;
    private static final int MAX_MEMBER_BYTES = 128;
    private static final int MAX_RANGE_BYTES = 64;
    private static final int MAX_RECORDS = PeerBook.MAX_HEARD + PeerBook.MAX_REACHED + ValidatorSet.LIMIT;

    /** Upper bound of the numbers, tags and lengths of one entry. */
    private static final int ENTRY_OVERHEAD = 32;

    private static final FieldLimits FIELDS = PeerRecord.fieldLimits()
            .list(MAX_RECORDS, "KnownPeers.records")
            .list(MAX_RECORDS, "ReachedPeers.peers")
            .list(Reputation.MAX_PEERS, "Bans.bans")
            .bytes(MAX_ID_BYTES, "ReachedPeers.Peer.peer_id", "Bans.Ban.peer_id")
            .bytes(MAX_RANGE_BYTES, "ReachedPeers.Peer.address_range")
            .bytes(MAX_MEMBER_BYTES, "Bans.Ban.member");
    private static final StrictReader<PeerWire.KnownPeers> KNOWN =
            StrictReader.of(PeerWire.KnownPeers.getDefaultInstance(), FIELDS);
    private static final StrictReader<PeerWire.ReachedPeers> REACHED =
            StrictReader.of(PeerWire.ReachedPeers.getDefaultInstance(), FIELDS);
    private static final StrictReader<PeerWire.Bans> BANS = StrictReader.of(PeerWire.Bans.getDefaultInstance(), FIELDS);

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
                directory.resolve("reached"),
                "reached",
                PeerBook.MAX_REACHED * (ENTRY_OVERHEAD + MAX_ID_BYTES + MAX_RANGE_BYTES));
        this.bans = new ChecksummedFile(
                directory.resolve("bans"), "bans", Reputation.MAX_PEERS * (ENTRY_OVERHEAD + MAX_MEMBER_BYTES));
    }

    /** Loads the files into the book and the reputation, and then keeps the files up to date. */
    public static PeerFiles open(Path directory, PeerBook book, Reputation reputation) {
        PeerFiles files = new PeerFiles(directory, book, reputation);
        try {
            Files.createDirectories(directory);
        } catch (IOException e) {
            LOG.warn(
                    "cannot create {} ({}): known peers and bans will be lost when the node stops",
                    directory,
                    reason(e));
        }
        files.read(files.peers, "the known peers", files::readPeers);
        files.read(files.reached, "the reached peers", files::readReached);
        files.read(files.bans, "the bans", files::readBans);
        files.peersWritten = book.changes();
        files.reachedWritten = files.encodeReached();
        files.bansWritten = reputation.changes();
        long millis = INTERVAL.toMillis();
        var _ = files.writer.scheduleWithFixedDelay(files::save, millis, millis, TimeUnit.MILLISECONDS);
        return files;
    }

    private interface Reader {
        /** Throws {@link IllegalArgumentException} if the content is malformed. */
        void read(byte[] content);
    }

    private void read(ChecksummedFile file, String what, Reader reader) {
        try {
            Optional<byte[]> content = file.read();
            content.ifPresent(reader::read);
        } catch (IOException | IllegalArgumentException e) {
            String why = e instanceof IOException failed ? reason(failed) : String.valueOf(e.getMessage());
            LOG.warn("{} is damaged ({}): starting without {}; the node will replace it", file.path(), why, what);
        }
    }

    private void readPeers(byte[] content) {
        for (PeerWire.SignedPeerRecord record : KNOWN.read(content).getRecordsList()) {
            book.learn(PeerRecord.fromWire(record), AddressRange.NONE); // checks the signature and the limits
        }
    }

    private void readReached(byte[] content) {
        for (PeerWire.ReachedPeers.Peer peer : REACHED.read(content).getPeersList()) {
            book.reached(new Reached(PeerIds.parse(peer.getPeerId()), new AddressRange(peer.getAddressRange())));
        }
    }

    private void readBans(byte[] content) {
        reputation.restore(BANS.read(content).getBansList().stream()
                .map(ban -> new OperatorBan(target(ban), ban.getUntil()))
                .toList());
    }

    private static BanTarget target(PeerWire.Bans.Ban ban) {
        return ban.hasMember()
                ? new BanTarget.Member(ban.getMember())
                : new BanTarget.Peer(PeerIds.parse(ban.getPeerId()));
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
        PeerWire.KnownPeers.Builder wire = PeerWire.KnownPeers.newBuilder();
        book.records().forEach(record -> wire.addRecords(record.toWire()));
        return wire.build().toByteArray();
    }

    private byte[] encodeReached() {
        PeerWire.ReachedPeers.Builder wire = PeerWire.ReachedPeers.newBuilder();
        for (Reached one : book.reached()) {
            wire.addPeers(PeerWire.ReachedPeers.Peer.newBuilder()
                    .setPeerId(one.peer().text())
                    .setAddressRange(one.range().text()));
        }
        return wire.build().toByteArray();
    }

    private byte[] encodeBans() {
        PeerWire.Bans.Builder wire = PeerWire.Bans.newBuilder();
        for (OperatorBan ban : reputation.operatorBans()) {
            PeerWire.Bans.Ban.Builder entry = wire.addBansBuilder().setUntil(ban.untilMillis());
            if (ban.target() instanceof BanTarget.Member member) {
                entry.setMember(member.name());
            } else {
                entry.setPeerId(ban.target().text());
            }
        }
        return wire.build().toByteArray();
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
        // Not shutdownNow: an interrupt would fail a write in progress.
        writer.shutdown();
        try {
            if (!writer.awaitTermination(STOP_TIMEOUT_MS, TimeUnit.MILLISECONDS)) {
                LOG.warn("still writing known peers and bans: the disk is slow");
                return;
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        save();
    }
}
