package io.quorate.protocol.safety;

import io.quorate.crypto.signature.PublicKey;
import io.quorate.crypto.signature.Signature;
import io.quorate.crypto.signature.Signer;
import io.quorate.protocol.codec.SigningBytes;
import io.quorate.protocol.types.BlockHeader;
import io.quorate.protocol.types.ChainId;
import io.quorate.protocol.types.NodeStanding;
import io.quorate.protocol.types.PeerId;
import io.quorate.protocol.types.SignerCall;
import io.quorate.protocol.types.SignerReply;
import io.quorate.protocol.types.SigningRequest;
import io.quorate.protocol.types.VoteKind;
import io.quorate.protocol.types.VoteSubject;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * The decisions of a signer, in the daemon and in the simulator: whom it serves, and what it signs. It trusts nothing
 * that a node says. See consensus.md, Signers.
 *
 * <p>An exception of a journal or a key is fatal. Not thread-safe.
 */
public final class SigningService {
    /**
     * How many pings the served node may send with a worse standing than a waiting node's, before it is replaced. Two
     * healthy nodes notice the same event at slightly different times, and that must not move the signer.
     */
    public static final int GRACE_PINGS = 5;

    private final ChainId chain;
    private final Map<PublicKey, GuardedKey> keys = new LinkedHashMap<>();
    private Optional<Client> served = Optional.empty();
    private NodeStanding servedStanding = NodeStanding.UNABLE;

    /** The waiting nodes whose standing is better than that of the served one. The caller admits only a few nodes. */
    private final Map<PeerId, Challenge> challenges = new LinkedHashMap<>();

    /** @param pings how many pings the served node has sent since this node's standing became the better one */
    private record Challenge(NodeStanding standing, int pings) {}

    /** A key with all that it has signed. */
    public record GuardedKey(Signer signer, KeyHistory history) {}

    /** A connection of an authenticated node. No two connections of a process have one number. */
    public record Client(PeerId node, long connection) {}

    /**
     * Creates a signer that serves nobody yet.
     *
     * @throws IllegalArgumentException if there are too many keys, or one has two histories
     */
    public SigningService(ChainId chain, List<GuardedKey> guarded) {
        this.chain = chain;
        guarded.forEach(key -> keys.put(key.signer().publicKey(), key));
        if (keys.size() < guarded.size() || keys.size() > SignerReply.MAX_KEYS) {
            throw new IllegalArgumentException(
                    "a signer holds at most " + SignerReply.MAX_KEYS + " keys, and each only once");
        }
    }

    /** Answers a call. The reply may be sent at once. A new session ends the previous one, if there is any. */
    public SignerReply reply(Client client, SignerCall call) {
        if (call instanceof SignerCall.Open open) {
            return open(client, open);
        }
        if (!served.equals(Optional.of(client))) {
            return invalid("this connection has no session");
        }
        return call instanceof SignerCall.Ping ping ? ping(ping) : sign((SigningRequest) call);
    }

    private SignerReply ping(SignerCall.Ping ping) {
        servedStanding = ping.standing();
        challenges.values().removeIf(challenge -> !challenge.standing().isBetterThan(servedStanding));
        challenges.replaceAll(
                (node, challenge) -> new Challenge(challenge.standing(), Math.min(GRACE_PINGS, challenge.pings() + 1)));
        return new SignerReply.Pong();
    }

    /**
     * Notes the standing of a waiting node, and returns whether it has been better than the served one for long enough.
     */
    private boolean challenge(PeerId node, NodeStanding standing) {
        if (!standing.isBetterThan(servedStanding)) {
            challenges.remove(node);
            return false;
        }
        int pings = challenges.containsKey(node) ? challenges.get(node).pings() : 0;
        challenges.put(node, new Challenge(standing, pings));
        return pings >= GRACE_PINGS;
    }

    /** Called when a connection has ended. If it was served, another node may take over. */
    public void disconnected(Client client) {
        served = served.filter(other -> !other.equals(client));
    }

    private SignerReply open(Client client, SignerCall.Open open) {
        if (!open.chain().equals(chain)) {
            return invalid("the signer has genesis " + chain.shortHex() + ", the node genesis "
                    + open.chain().shortHex() + ": give both the same --chain");
        }
        if (served.isPresent() && !challenge(client.node(), open.standing())) {
            return new SignerReply.NotSigned(
                    SignerReply.Cause.BUSY,
                    "the signer serves node " + served.get().node());
        }
        served = Optional.of(client);
        servedStanding = open.standing();
        challenges.clear();
        byte[] statement = SigningBytes.of(chain, client.node());
        return new SignerReply.Opened(keys.values().stream()
                .map(key -> new SignerReply.HeldKey(
                        key.signer().publicKey(),
                        key.signer().sign(statement),
                        key.history().votes()))
                .toList());
    }

    private SignerReply sign(SigningRequest request) {
        GuardedKey key = keys.get(request.key());
        if (key == null) {
            return invalid("the signer does not hold key " + request.key().brief());
        }
        Supplier<Signature> signing = () -> key.signer().sign(SigningBytes.of(chain, request));

        if (!(request instanceof SigningRequest.OfVote vote)) {
            return new SignerReply.Signed(signing.get());
        }
        if (vote.proposed().filter(header -> !proposes(vote.subject(), header)).isPresent()) {
            return invalid(vote.subject() + ": the header is not that of this proposal");
        }
        return key.history().sign(vote.subject(), signing);
    }

    private boolean proposes(VoteSubject subject, BlockHeader header) {
        return subject.kind() == VoteKind.NOTARIZE
                && header.chain().equals(chain)
                && header.epoch().equals(subject.round().epoch())
                && header.id().equals(subject.block());
    }

    private static SignerReply invalid(String reason) {
        return new SignerReply.NotSigned(SignerReply.Cause.INVALID_REQUEST, reason);
    }
}
