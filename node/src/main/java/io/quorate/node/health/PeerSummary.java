package io.quorate.node.health;

import io.quorate.api.version.BuildInfo;
import io.quorate.crypto.signature.PublicKey;
import io.quorate.protocol.types.PeerId;
import java.time.Duration;
import java.util.Optional;

/**
 * A connected peer.
 *
 * @param build the software that the peer claims to run
 * @param validator name of the peer's validator, if it runs one
 * @param key that validator's key
 * @param silence time since the peer last sent anything
 * @param finalizedHeight the highest height that the peer has announced since it connected; 0 before the first
 * @param penaltyScore the score for recent faults (network.md, Defence)
 * @param clones what the connection shows of a second process with the keys of either end
 * @param roundTrip the shortest of the last minutes on the TCP connection, if the kernel reports it
 * @param queuedBytes what waits to be sent to the peer
 */
public record PeerSummary(
        PeerId id,
        String address,
        Optional<BuildInfo> build,
        boolean inbound,
        Optional<String> validator,
        Optional<PublicKey> key,
        Duration silence,
        long finalizedHeight,
        long bytesIn,
        long bytesOut,
        int penaltyScore,
        Clones clones,
        Optional<Duration> roundTrip,
        long queuedBytes) {
    /** Twice the keepalive interval (network.md, Defence). */
    private static final Duration SILENCE_THRESHOLD = Duration.ofSeconds(10);

    /**
     * What a connection shows of clones.
     *
     * @param ofPeer whether a second process keeps trying to connect with the peer's node key
     * @param reported whether the peer claims that one connects to it with a key of this node
     * @param reportedByReserved whether it claims so and is a reserved node, such as a sentry
     */
    public record Clones(boolean ofPeer, boolean reported, boolean reportedByReserved) {
        public static final Clones NONE = new Clones(false, false, false);
    }

    /** Whether the connection is most likely broken, though it is not closed yet. */
    public boolean isSilent() {
        return silence.compareTo(SILENCE_THRESHOLD) >= 0;
    }
}
