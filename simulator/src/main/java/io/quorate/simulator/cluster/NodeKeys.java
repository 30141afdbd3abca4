package io.quorate.simulator.cluster;

import io.quorate.crypto.signature.PublicKey;
import io.quorate.crypto.signature.Signer;
import io.quorate.protocol.evidence.Offence;
import io.quorate.protocol.ingress.Ingress;
import io.quorate.protocol.ingress.Input;
import io.quorate.protocol.ingress.ResponseFilter;
import io.quorate.protocol.ingress.Verified;
import io.quorate.protocol.ingress.Verifier;
import io.quorate.protocol.limits.PeerLimits;
import io.quorate.protocol.limits.ResourceScope;
import io.quorate.protocol.memory.Killed;
import io.quorate.protocol.memory.MemoryBlockStore;
import io.quorate.protocol.memory.MemoryDisk;
import io.quorate.protocol.port.Application;
import io.quorate.protocol.port.BlockStore;
import io.quorate.protocol.port.BlockStore.Commit;
import io.quorate.protocol.port.HeuristicFilter;
import io.quorate.protocol.port.SigningJournal;
import io.quorate.protocol.port.StorageException;
import io.quorate.protocol.port.Timer;
import io.quorate.protocol.port.VotingKeys;
import io.quorate.protocol.replica.Replica;
import io.quorate.protocol.replica.ReplicaConfig;
import io.quorate.protocol.replica.ReplicaPorts;
import io.quorate.protocol.types.Block;
import io.quorate.protocol.types.BlockHeader;
import io.quorate.protocol.types.BlockId;
import io.quorate.protocol.types.BlockTime;
import io.quorate.protocol.types.Epoch;
import io.quorate.protocol.types.Height;
import io.quorate.protocol.types.Message;
import io.quorate.protocol.types.PeerId;
import io.quorate.protocol.types.Round;
import io.quorate.protocol.types.SigningState;
import io.quorate.protocol.types.Transaction;
import io.quorate.protocol.types.ValidatorIndex;
import io.quorate.protocol.types.ValidatorSet;
import io.quorate.protocol.types.Vote;
import io.quorate.simulator.byzantine.Adversaries;
import io.quorate.simulator.byzantine.Adversary;
import io.quorate.simulator.byzantine.AdversaryContext;
import io.quorate.simulator.byzantine.ByzantineBehavior;
import io.quorate.simulator.byzantine.StaleEvidenceSender;
import io.quorate.simulator.check.CheckedNode;
import io.quorate.simulator.check.Invariant;
import io.quorate.simulator.check.JustificationCheck;
import io.quorate.simulator.check.Penalties;
import io.quorate.simulator.check.ResendCheck;
import io.quorate.simulator.check.Violation;
import io.quorate.simulator.plan.Rule;
import io.quorate.simulator.scenario.BehaviorKind;
import io.quorate.simulator.scenario.ByzantineValidator;
import io.quorate.simulator.scenario.Fault;
import io.quorate.simulator.time.SeededRandom;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/** The consensus keys of a node. Its operator may replace them, so which votes are its own changes during a run. */
final class NodeKeys {
    private final World world;
    private final SimulatedNode node;

    private Signer signer;
    private boolean holdsLaterKey;


    NodeKeys(World world, SimulatedNode node) {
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
        return holdsLaterKey ? set.indexOf(world.keys().of(node.validator()).later().publicKey()) : Optional.empty();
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
                world.keys().of(node.validator()).first(), world.keys().of(node.validator()).later());
        return node.store().head()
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
