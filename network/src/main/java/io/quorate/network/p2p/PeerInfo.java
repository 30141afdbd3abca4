package io.quorate.network.p2p;

import io.quorate.crypto.signature.PublicKey;
import io.quorate.protocol.types.PeerId;
import java.time.Duration;
import java.util.Optional;

/**
 * The current state of a connected peer.
 *
 * @param id proven by TLS
 * @param address the connection's remote address; for an inbound connection not the address on which the peer listens
 * @param inbound whether the peer dialled
 * @param reserved whether the operator reserved the peer
 * @param software the peer's program, as the peer claims; printable
 * @param name the peer's name, as the peer claims; printable, may be empty
 * @param validator the consensus key that signed the peer's id; it may be outside the current set
 * @param silence time since the last frame came from the peer, which sends one every few seconds
 * @param bytesIn bytes of received frames
 * @param bytesOut bytes of sent frames
 * @param queuedBytes bytes waiting to be sent
 * @param dropped outdated proposals and messages of gossip that were dropped for lack of room
 * @param penaltyScore penalty score for recent faults (network.md, Defence)
 * @param cloned whether a second process keeps trying to connect with the same node key
 * @param reportsClone whether the peer claims that a second process connects to it with a key of this node
 * @param roundTrip the shortest of the last minutes on the TCP connection, if the kernel reports it
 */
public record PeerInfo(
        PeerId id,
        String address,
        boolean inbound,
        boolean reserved,
        String software,
        String name,
        Optional<PublicKey> validator,
        Duration silence,
        long bytesIn,
        long bytesOut,
        long queuedBytes,
        long dropped,
        int penaltyScore,
        boolean cloned,
        boolean reportsClone,
        Optional<Duration> roundTrip) {}
