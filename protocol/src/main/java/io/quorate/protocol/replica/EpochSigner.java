package io.quorate.protocol.replica;

import io.quorate.crypto.signature.PublicKey;
import io.quorate.crypto.signature.Signature;
import io.quorate.crypto.signature.Signer;
import io.quorate.protocol.codec.SigningBytes;
import io.quorate.protocol.port.VotingKeys;
import io.quorate.protocol.types.ChainId;
import io.quorate.protocol.types.SigningRequest;
import io.quorate.protocol.types.ValidatorSet;
import io.quorate.protocol.types.VoteSubject;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Predicate;

/**
 * Holds the key with which this replica signs in the current epoch, if it is a validator, and the requests that wait
 * for a signature. A local key signs at once. A remote signer answers in a later step, and may answer late, twice or
 * never. See consensus.md, Signers.
 *
 * <p>The number of waiting requests is bounded: votes expire below the window of views, and only one history message
 * waits for each validator.
 */
final class EpochSigner {
    /** A request is repeated each second, because it may have been lost, or refused for a reason that ends. */
    private static final int RETRY_TICKS = 4;

    /**
     * The answer to a history request is given up after this many retries, because it keeps out newer answers to the
     * same validator.
     */
    private static final int MAX_ANSWER_RETRIES = 10;

    /**
     * The maximum number of callers that wait for one signature. Further peers get the next history request instead.
     */
    private static final int MAX_USES = 128;

    private final ChainId chain;
    private final VotingKeys keys;
    private final Outbox outbox;

    /**
     * The waiting requests, in the order in which they were made. They must be repeated in that order, because a signer
     * refuses a notarize vote after a nullify vote.
     */
    @SuppressWarnings("HashKeys") // these are this replica's own requests
    private final Map<SigningRequest, Pending> pending = new LinkedHashMap<>();

    private Optional<PublicKey> key = Optional.empty();
    private Optional<Signer> local = Optional.empty();

    private static final class Pending {
        private final List<Consumer<Signature>> uses = new ArrayList<>();
        private int ticks;
        private int retries;
    }

    EpochSigner(ChainId chain, VotingKeys keys, Outbox outbox) {
        this.chain = chain;
        this.keys = keys;
        this.outbox = outbox;
    }

    /**
     * Chooses the key for an epoch with this validator set. Signatures for the previous epoch are ignored from now on.
     */
    Optional<PublicKey> chooseKey(ValidatorSet set) {
        pending.clear();
        key = keys.in(set);
        local = key.flatMap(keys::local);
        return key;
    }

    Optional<PublicKey> key() {
        return key;
    }

    /** Returns whether a remote signer holds the key. */
    boolean isRemote() {
        return key.isPresent() && local.isEmpty();
    }

    /** Requests a signature of the key. {@code use} gets it at most once, perhaps before this method returns. */
    void sign(SigningRequest request, Consumer<Signature> use) {
        if (local.isPresent()) {
            use.accept(local.get().sign(SigningBytes.of(chain, request)));
            return;
        }
        Pending waiting = pending.get(request);
        if (waiting == null) {
            Optional<PublicKey> asker = asker(request);
            if (asker.isPresent()
                    && pending.keySet().stream().map(EpochSigner::asker).anyMatch(asker::equals)) {
                // A history message for this validator waits already. The new one is dropped, so that such messages
                // cannot keep the signer from signing votes. The validator will ask again.
                return;
            }
            waiting = new Pending();
            pending.put(request, waiting);
            send(request);
        }
        if (waiting.uses.size() < MAX_USES) {
            waiting.uses.add(use);
        }
    }

    /** Returns the validator whose history a request is about. */
    private static Optional<PublicKey> asker(SigningRequest request) {
        if (request instanceof SigningRequest.OfAnswer answer) {
            return Optional.of(answer.answer().query().validator());
        }
        return request instanceof SigningRequest.OfQuery ? Optional.of(request.key()) : Optional.empty();
    }

    private void send(SigningRequest request) {
        // consensus.md, Signers: the signer may hand this vote to a later process of this node, so the block and the
        // certificates that justify it must be durable before the request leaves.
        outbox.afterSync(() -> keys.request(request));
    }

    /** Hands a remote signer's signature to those who wait for it. A signature that nobody waits for is ignored. */
    void onSigned(SigningRequest request, Signature signature) {
        Pending waiting = pending.remove(request);
        if (waiting != null) {
            waiting.uses.forEach(use -> use.accept(signature));
        }
    }

    /** Stops waiting for these votes. */
    void cancel(Predicate<VoteSubject> votes) {
        pending.keySet().removeIf(request -> isVote(request, votes));
    }

    /** Repeats all requests, because the signer has connected anew. */
    void repeat() {
        pending.keySet().forEach(this::send);
    }

    /** Repeats the requests that are due, except votes that have expired, which it gives up. */
    void onTick(Predicate<VoteSubject> expired) {
        pending.entrySet().removeIf(entry -> entry.getValue().ticks >= RETRY_TICKS && isVote(entry.getKey(), expired));
        pending.entrySet()
                .removeIf(entry -> entry.getKey() instanceof SigningRequest.OfAnswer
                        && entry.getValue().retries >= MAX_ANSWER_RETRIES);
        pending.forEach((request, waiting) -> {
            if (waiting.ticks >= RETRY_TICKS) {
                waiting.ticks = 0;
                waiting.retries++;
                send(request);
            }
            waiting.ticks++;
        });
    }

    private static boolean isVote(SigningRequest request, Predicate<VoteSubject> votes) {
        return request instanceof SigningRequest.OfVote vote && votes.test(vote.subject());
    }
}
