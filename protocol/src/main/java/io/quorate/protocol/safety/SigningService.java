package io.quorate.protocol.safety;

import io.quorate.crypto.signature.PublicKey;
import io.quorate.crypto.signature.Signature;
import io.quorate.crypto.signature.Signer;
import io.quorate.protocol.codec.SigningBytes;
import io.quorate.protocol.types.BlockHeader;
import io.quorate.protocol.types.ChainId;
import io.quorate.protocol.types.PeerId;
import io.quorate.protocol.types.SignerCall;
import io.quorate.protocol.types.SignerReply;
import io.quorate.protocol.types.SigningRequest;
import io.quorate.protocol.types.Subject;
import io.quorate.protocol.types.VoteKind;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * The decisions of a signer, in the daemon and in the simulator: whom it serves, and what it signs. It trusts nothing that
 * a node says. See consensus.md, Signers.
 *
 * <p>An exception of a journal or a key is fatal. Not thread-safe.
 */
public final class SigningService {
    private final ChainId chain;
    private final Map<PublicKey, GuardedKey> keys = new LinkedHashMap<>();
    private Optional<Client> served = Optional.empty();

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

    /** Answers a call. The reply may be sent at once. */
    public SignerReply reply(Client client, SignerCall call) {
        if (call instanceof SignerCall.Open open) {
            return open(client, open);
        }
        if (!served.equals(Optional.of(client))) {
            return invalid("this connection has no session");
        }
        return call instanceof SigningRequest request ? sign(request) : new SignerReply.Pong();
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
        if (served.isPresent()) {
            return new SignerReply.NotSigned(
                    SignerReply.Cause.BUSY,
                    "the signer serves node " + served.get().node());
        }
        served = Optional.of(client);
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

    private boolean proposes(Subject subject, BlockHeader header) {
        return subject.kind() == VoteKind.NOTARIZE
                && header.chain().equals(chain)
                && header.epoch().equals(subject.round().epoch())
                && header.id().equals(subject.block());
    }

    private static SignerReply invalid(String reason) {
        return new SignerReply.NotSigned(SignerReply.Cause.INVALID_REQUEST, reason);
    }
}
