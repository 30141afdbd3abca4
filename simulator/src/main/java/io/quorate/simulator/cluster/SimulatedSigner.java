package io.quorate.simulator.cluster;

import io.quorate.crypto.signature.PublicKey;
import io.quorate.crypto.signature.Signer;
import io.quorate.protocol.memory.Killed;
import io.quorate.protocol.memory.MemoryDisk;
import io.quorate.protocol.safety.KeyHistory;
import io.quorate.protocol.safety.SigningService;
import io.quorate.protocol.types.PeerId;
import io.quorate.protocol.types.Round;
import io.quorate.protocol.types.SignerCall;
import io.quorate.protocol.types.SignerReply;
import io.quorate.protocol.types.SigningRequest;
import io.quorate.protocol.types.VoteSubject;
import io.quorate.simulator.check.Contradictions;
import io.quorate.simulator.check.Invariant;
import io.quorate.simulator.check.Violation;
import io.quorate.simulator.scenario.Fault;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * A validator's signer: the daemon's decisions on a disk that can lose power. Checks from outside that each vote that
 * it hands out is durable, and contradicts no other.
 */
final class SimulatedSigner {

    private final World world;
    private final int validator;
    private final MemoryDisk disk = new MemoryDisk();
    private final List<Signer> keys;
    private final Map<PublicKey, SimulatedJournal> journals = new TreeMap<>();
    private final Map<Slot, Set<VoteSubject>> handedOut = new LinkedHashMap<>();
    private Optional<SigningService> service = Optional.empty();
    private Optional<SigningService.Client> served = Optional.empty();
    private long connections;
    private long downMicros;
    private long slowMicros;

    private record Slot(PublicKey key, Round round) {}

    SimulatedSigner(World world, int validator) {
        this.world = world;
        this.validator = validator;
        this.keys = List.of(
                world.keys().of(validator).first(), world.keys().of(validator).later());
        keys.forEach(key -> journals.put(
                key.publicKey(), new SimulatedJournal(world, "the signer of node " + validator, disk, () -> {})));
        journals.values().forEach(journal -> KeyHistory.begin(journal.open(), Round.GENESIS));
        start();
    }

    private SimulatedJournal journal(PublicKey key) {
        return Objects.requireNonNull(journals.get(key));
    }

    private void start() {
        if (service.isEmpty()) {
            disk.recover();
            service = Optional.of(new SigningService(
                    world.genesis().chain(),
                    keys.stream()
                            .map(key -> new SigningService.GuardedKey(
                                    key,
                                    KeyHistory.recover(journal(key.publicKey()).open())
                                            .orElseThrow()))
                            .toList()));
        }
    }

    private void losePower() {
        service = Optional.empty();
        served = Optional.empty();
        journals.values().forEach(SimulatedJournal::losePower);
    }

    /** Loses power, and is back at once. */
    void restart() {
        losePower();
        start();
    }

    void killSoon(Fault.SignerCrash crash) {
        downMicros = 1_000 * crash.downMillis();
        disk.killAfter(crash.effects());
    }

    /** Sets the longest delay of a message; 0 for a healthy link. */
    void slowDown(long micros) {
        slowMicros = micros;
    }

    long slowMicros() {
        return slowMicros;
    }

    /** Also ends the connection, with the slow messages that are on their way. */
    void endFaults() {
        slowMicros = 0;
        restart();
    }

    SigningService.Client connect(PeerId node) {
        return new SigningService.Client(node, connections++);
    }

    boolean serves(SigningService.Client client) {
        return served.equals(Optional.of(client));
    }

    /** Breaks the connection that it serves. */
    void disconnect() {
        served.ifPresent(client -> service.orElseThrow().disconnected(client));
        served = Optional.empty();
    }

    /** Empty if the signer is down, or dies before it replies. */
    Optional<SignerReply> call(SigningService.Client client, SignerCall call) {
        try {
            Optional<SignerReply> reply = service.map(running -> running.reply(client, call));
            reply.ifPresent(given -> observe(client, call, given));
            return reply;
        } catch (Killed killed) {
            losePower();
            world.statistics().crashed();
            world.queue().after(downMicros, this::start);
            return Optional.empty();
        }
    }

    private void observe(SigningService.Client client, SignerCall call, SignerReply reply) {
        if (reply instanceof SignerReply.Opened opened) {
            served = Optional.of(client);
            opened.keys().forEach(held -> held.votes().forEach(vote -> check(held.key(), vote.subject())));
        } else if (reply instanceof SignerReply.Signed && call instanceof SigningRequest.OfVote vote) {
            check(vote.key(), vote.subject());
        }
    }

    private void check(PublicKey key, VoteSubject subject) {
        Set<VoteSubject> ofRound = handedOut.computeIfAbsent(new Slot(key, subject.round()), slot -> new TreeSet<>());
        Contradictions.check("the signer of node " + validator, ofRound, subject);
        ofRound.add(subject);
        if (!journal(key).durable().isDurable(subject)) {
            throw new Violation(
                    Invariant.PERSIST_BEFORE_SEND,
                    "the signer of node " + validator + " handed out " + subject
                            + ", which a crash would make it forget");
        }
    }
}
