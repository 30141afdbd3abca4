package io.quorate.simulator.cluster;

import io.quorate.crypto.signature.PublicKey;
import io.quorate.crypto.signature.Signer;
import io.quorate.protocol.port.VotingKeys;
import io.quorate.protocol.types.ValidatorIndex;
import io.quorate.protocol.types.ValidatorSet;
import io.quorate.protocol.types.Vote;
import io.quorate.simulator.scenario.Fault;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The consensus keys of a node. Its operator may replace them, so which votes are its own changes during a run. */
final class SimulatedKeys {
    private final World world;
    private final SimulatedNode node;

    private Signer signer;
    private boolean holdsLaterKey;

    SimulatedKeys(World world, SimulatedNode node) {
        this.world = world;
        this.node = node;
        this.signer = world.keys().of(node.validator()).first();
    }

    Signer signer() {
        return signer;
    }

    /** The consensus key that it proves to own when it connects. */
    Optional<PublicKey> provenKey() {
        return node.isFullNode() ? Optional.empty() : Optional.of(key());
    }

    /** Its consensus key; for a full node, a key that no set has. */
    PublicKey key() {
        return signer.publicKey();
    }

    /** Whether a vote is of its validator, with a key that it holds. */
    boolean isOwn(Vote vote) {
        return node.set(vote.subject().round().epoch())
                .flatMap(set -> set.indexOf(key()).or(() -> laterIndex(set)))
                .filter(vote.validator()::equals)
                .filter(index -> world.keys().validator(key()) == node.validator())
                .isPresent();
    }

    private Optional<ValidatorIndex> laterIndex(ValidatorSet set) {
        return holdsLaterKey
                ? set.indexOf(world.keys().of(node.validator()).later().publicKey())
                : Optional.empty();
    }

    List<Signer> votingKeys(LostVotes lostVotes) {
        if (node.isFullNode()) {
            return List.of();
        }
        Signer later = world.keys().of(node.validator()).later();
        return Stream.of(signer, later)
                .filter(key -> key.equals(signer) || holdsLaterKey)
                .map(key -> node.isHonest() ? lostVotes.watched(key) : key)
                .map(key -> Signer.of(key.publicKey(), message -> {
                    node.awaitStep(Fault.Step.SIGNATURE);
                    return key.sign(message);
                }))
                .map(key ->
                        world.costs().map(model -> model.charging(node, key)).orElse(key))
                .toList();
    }

    /** From now on it holds the key that may replace its first one, and so needs no restart. */
    void holdLaterKey() {
        holdsLaterKey = true;
    }

    /** The key of its validator in the latest set, if that is another one than it holds. */
    Optional<Signer> newKey() {
        VotingKeys keys = VotingKeys.of(
                world.keys().of(node.validator()).first(),
                world.keys().of(node.validator()).later());
        return node.store()
                .head()
                .filter(head -> !holdsLaterKey)
                .map(head -> head.epoch().set())
                // A node that was given another validator's key keeps it.
                .filter(set -> set.indexOf(key()).isEmpty())
                .flatMap(set -> keys.replacementFor(key(), set))
                .flatMap(keys::local);
    }

    /** Whether the latest set has another key of its validator than the one it signs with. */
    boolean isReplaced() {
        return newKey().isPresent();
    }

    /** Signs with this key from its next start on, as its operator wants. */
    void signWith(Signer key) {
        signer = key;
    }

    /**
     * The operator restarts the node with its new key. The epoch of that key may begin in a step, or during a start.
     */
    void restartIfReplaced() {
        if (isReplaced()) {
            node.after(0, () -> node.kill(false, SimulatedNode.RESTART_DOWNTIME, "is stopped for its new key"));
        }
    }
}
