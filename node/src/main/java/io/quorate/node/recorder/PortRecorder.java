package io.quorate.node.recorder;

import io.quorate.crypto.signature.PublicKey;
import io.quorate.crypto.signature.Signature;
import io.quorate.crypto.signature.Signer;
import io.quorate.protocol.codec.WireCodec;
import io.quorate.protocol.port.Network;
import io.quorate.protocol.port.SigningJournal;
import io.quorate.protocol.port.SigningJournal.Entry;
import io.quorate.protocol.port.Timers;
import io.quorate.protocol.port.VotingKeys;
import io.quorate.protocol.replica.ReplicaPorts;
import io.quorate.protocol.types.Message;
import io.quorate.protocol.types.PeerFault;
import io.quorate.protocol.types.PeerId;
import io.quorate.protocol.types.ValidatorSet;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Records what a replica's ports return in the current step, and computes a digest of the replica's effects. Recording
 * and replay both use this class, so their digests can be compared. Not thread-safe.
 */
final class PortRecorder {
    private List<Entry> recovered = List.of();
    private final List<Signature> signatures = new ArrayList<>();
    private final List<PublicKey> keys = new ArrayList<>();
    private boolean journalFull;
    private int effects;
    private Optional<Message> encoded = Optional.empty();
    private int encodedHash;

    /** Wraps the ports to record them. */
    ReplicaPorts wrap(ReplicaPorts replicaPorts) {
        return new ReplicaPorts(
                network(replicaPorts.network()),
                timers(replicaPorts.timers()),
                replicaPorts.store(),
                journal(replicaPorts.journal()),
                replicaPorts.application(),
                keys(replicaPorts.keys()),
                replicaPorts.account().map(this::signer),
                replicaPorts.observer());
    }

    /** Ends the current step and returns its record. */
    RecordedStep end(RecordedStep.Fed fed, RecordedStep.End end) {
        RecordedStep recordedStep =
                new RecordedStep(fed.time(), recovered, fed.inputs(), fed.timers(), signatures, keys, journalFull, end);
        clear();
        return recordedStep;
    }

    /** Discards the current step's record. */
    void clear() {
        recovered = List.of();
        signatures.clear();
        keys.clear();
        journalFull = false;
        effects = 0;
        encoded = Optional.empty();
    }

    /** Digest of everything signed and sent in the current step. */
    int effects() {
        return effects;
    }

    private void addEffect(int value) {
        effects = 31 * effects + value;
    }

    private Network network(Network network) {
        return new Network() {
            @Override
            public void send(PeerId peer, Message message) {
                addEffect(hashOf(message));
                addEffect(peer.text().hashCode());
                network.send(peer, message);
            }

            @Override
            public void broadcast(Message message) {
                addEffect(hashOf(message));
                network.broadcast(message);
            }

            @Override
            public void penalize(PeerId peer, PeerFault peerFault, String reason) {
                addEffect(peerFault.name().hashCode());
                addEffect(peer.text().hashCode());
                network.penalize(peer, peerFault, reason);
            }
        };
    }

    /**
     * Hash of the message's encoding, which is the same in every JVM. Cached, because one message often goes to many
     * peers.
     */
    private int hashOf(Message message) {
        if (encoded.filter(last -> last == message).isEmpty()) {
            encodedHash = Arrays.hashCode(WireCodec.encode(message));
            encoded = Optional.of(message);
        }
        return encodedHash;
    }

    private Timers timers(Timers timers) {
        return (timer, delay) -> {
            addEffect(timer.toString().hashCode());
            addEffect(Long.hashCode(delay.toMillis()));
            timers.arm(timer, delay);
        };
    }

    private VotingKeys keys(VotingKeys held) {
        return new VotingKeys() {
            @Override
            public List<Signer> held() {
                return held.held();
            }

            @Override
            public Optional<Signer> in(ValidatorSet set) {
                Optional<Signer> named = held.in(set);
                named.map(Signer::publicKey).ifPresent(keys::add);
                return named.map(signer -> signer(signer));
            }
        };
    }

    /** Wraps a signer to record its signatures. */
    Signer signer(Signer signer) {
        return Signer.of(signer.publicKey(), message -> {
            addEffect(Arrays.hashCode(message));
            Signature signature = signer.sign(message);
            signatures.add(signature);
            return signature;
        });
    }

    private SigningJournal journal(SigningJournal journal) {
        return new SigningJournal() {
            @Override
            public void recover(Consumer<Entry> reader) {
                List<Entry> read = new ArrayList<>();
                journal.recover(entry -> {
                    read.add(entry);
                    reader.accept(entry);
                });
                recovered = read;
            }

            @Override
            public void append(Entry entry) {
                journal.append(entry);
            }

            @Override
            public void sync() {
                journal.sync();
            }

            @Override
            public boolean isFull() {
                journalFull = journal.isFull();
                return journalFull;
            }

            @Override
            public void replace(List<Entry> live) {
                journal.replace(live);
            }
        };
    }
}
