package io.quorate.api.rpc;

import io.quorate.api.json.Doc;
import io.quorate.api.json.Values;
import io.quorate.crypto.hash.Hash;
import io.quorate.crypto.signature.PublicKey;
import io.quorate.protocol.types.BlockId;
import io.quorate.protocol.types.Epoch;
import io.quorate.protocol.types.Height;
import io.quorate.protocol.types.PeerId;
import io.quorate.protocol.types.TransactionId;
import io.quorate.protocol.types.VotingPower;
import java.util.List;
import java.util.Optional;

/** The results of the methods {@code net.*} and {@code node.*}. */
public final class NodeAnswers {
    private NodeAnswers() {}

    public record Added(
            @Doc("whether the peer was added; net.peers shows whether it is connected. False for this node"
                    + " itself, for a known address, or if the limit is reached")
            boolean added,

            @Doc("its peer id") PeerId id) {}

    public record Banned(
            @Doc("the ban; absent for a reserved peer of no member, which is never banned")
            Optional<Ban> ban,

            @Doc("power of the validators that no ban of this node excludes")
            VotingPower unbannedPower,

            @Doc("the part of that power which is connected, including this node's")
            VotingPower connectedPower,

            @Doc("the least power that is a quorum") VotingPower quorumPower) {}

    public record Ban(
            @Doc("the member's name, or the peer id") String target,
            @Doc("whether the target is a member") boolean member,
            @Doc("time until the ban ends") long leftMillis) {}

    public record Bans(@Doc("the bans, oldest first") List<Ban> bans) {}

    public record Unbanned(
            @Doc("the targets of the lifted bans; empty if there was none")
            List<String> lifted) {}

    public record Peers(
            @Doc("number of connected peers") int count,
            @Doc("the connected peers") List<Peer> peers,

            @Doc("this node's link to all its peers, once it is measured")
            Optional<Uplink> uplink) {}

    public record Uplink(
            @Doc("what the node has sent in the last ten seconds, without the headers of TLS and TCP")
            long bitsPerSecond,

            @Doc("the rate that --uplink states, if it is set")
            Optional<Long> statedBitsPerSecond,

            @Doc("whether the link is full, as in the finding uplink")
            boolean full) {}

    public record Peer(
            @Doc("its peer id") PeerId id,

            @Doc("its address; empty for a caller without a token at a public node")
            String address,

            @Doc("the version of Quorate that it claims to run")
            Optional<String> version,

            @Doc("the Git commit of that build") Optional<String> commit,

            @Doc("inbound if the peer initiated the connection") @Values(oneOf = {"inbound", "outbound"})
            String direction,

            @Doc("its name, if it is a validator") Optional<String> validator,
            @Doc("its consensus key") Optional<PublicKey> consensusKey,

            @Doc("time since its last message; an idle peer sends one every 5 s")
            long silentMillis,

            @Doc("the highest final block it has reported") long finalizedHeight,
            @Doc("bytes received from it") long bytesIn,
            @Doc("bytes sent to it") long bytesOut,

            @Doc("penalty score; it halves every ten minutes, the peer is banned at 100, and a member's node has none")
            int penaltyScore,

            @Doc(
                    "the shortest round trip of the last minutes on the TCP connection, if the kernel reports it, as Linux does")
            Optional<Long> roundTripMicros,

            @Doc("bytes that wait in this node to be sent to it")
            long queuedBytes) {}

    public record Rotated(
            @Doc("the new consensus key") PublicKey publicKey,
            @Doc("the first epoch in which the key votes") Epoch epoch,
            @Doc("height of the block with the transaction") Height height,
            @Doc("id of the transaction") TransactionId txId) {}

    public record Snapshot(
            @Doc("path of the copy") String path,
            @Doc("height of its highest block") Height height,
            @Doc("id of that block") BlockId blockId,
            @Doc("the root of the state after it") Hash stateRoot,

            @Doc("height of the state that the node now offers to peers; on a busy chain, a little below the copy's")
            Optional<Height> offeredHeight) {}

    public record SnapshotList(
            @Doc("the copies in the node's base path, oldest first")
            List<SnapshotCopy> snapshots,

            @Doc("height of the state that the node offers to peers; absent if it offers none")
            Optional<Height> offeredHeight) {}

    /** The result of {@code chain.storage}. */
    public record Stored(
            @Doc("the size of all files in the directory db; absent if the node is stopped")
            Optional<Long> databaseBytes,

            @Doc("lowest height from which all blocks are stored")
            Height oldestHeight,

            @Doc("height of the highest final block") Height newestHeight,

            @Doc("the snapshots on the node's disk, oldest first")
            List<StoredSnapshot> snapshots,

            @Doc("height of the state that the node offers to peers; absent if it offers none")
            Optional<Height> offeredHeight) {}

    public record StoredSnapshot(
            @Doc("height of its highest block") Height height,

            @Doc("when it was written, in milliseconds since 1970")
            long createdMillis) {}

    public record SnapshotCopy(
            @Doc("path of the copy") String path,
            @Doc("height of its highest block") Height height,

            @Doc("when it was written, in milliseconds since 1970")
            long createdMillis) {}

    public record Pruned(
            @Doc("lowest height from which all blocks are stored")
            Height oldest,

            @Doc("number of removed blocks") int removed,
            @Doc("whether there are more to remove") boolean more) {}
}
