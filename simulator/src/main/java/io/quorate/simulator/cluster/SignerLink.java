package io.quorate.simulator.cluster;

import io.quorate.crypto.signature.PublicKey;
import io.quorate.crypto.signature.Signer;
import io.quorate.protocol.codec.SigningBytes;
import io.quorate.protocol.ingress.Input;
import io.quorate.protocol.port.VotingKeys;
import io.quorate.protocol.safety.SigningService;
import io.quorate.protocol.types.NodeStanding;
import io.quorate.protocol.types.SignerCall;
import io.quorate.protocol.types.SignerReply;
import io.quorate.protocol.types.SigningRequest;
import io.quorate.simulator.byzantine.ByzantineBehavior;
import io.quorate.simulator.time.SeededRandom;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/** The keys of a simulated node, and its connection to its validator's signer if that has one. */
final class SignerLink implements VotingKeys {
    private static final long DELAY_MICROS = 150;
    private static final long MAX_REDIAL_MICROS = 60_000;
    private static final double LOSS = 0.1;
    private static final double DUPLICATION = 0.1;

    private final World world;
    private final SimulatedNode node;
    private final Supplier<List<Signer>> keys;
    private final SeededRandom random;
    private Optional<SimulatedSigner> signer;

    /** The latest session of this process. Until it has had one, it does not know its keys. */
    private Optional<SigningService.Client> session = Optional.empty();

    SignerLink(World world, SimulatedNode node, Supplier<List<Signer>> keys) {
        this.world = world;
        this.node = node;
        this.keys = keys;
        this.random = SeededRandom.of(world.scenario().seed(), "signer link " + node.number());
        this.signer = world.signer(node.validator());
    }

    /** Uses this signer from the next start on, as its operator wants. */
    void use(SimulatedSigner other) {
        signer = Optional.of(other);
    }

    boolean isRemote() {
        return signer.isPresent();
    }

    /** Whether a request would be answered. */
    boolean isReady() {
        return signer.isEmpty() || session.filter(signer.get()::serves).isPresent();
    }

    @Override
    public List<PublicKey> held() {
        return isRemote() && session.isEmpty()
                ? List.of()
                : keys.get().stream().map(Signer::publicKey).toList();
    }

    /** A replica counts the vote of a local key at once, so an attacker that abstains answers requests instead. */
    @Override
    public Optional<Signer> local(PublicKey key) {
        return isRemote()
                        || node.byzantineBehavior()
                                .filter(ByzantineBehavior::mayAbstain)
                                .isPresent()
                ? Optional.empty()
                : signerOf(key);
    }

    private Optional<Signer> signerOf(PublicKey key) {
        return keys.get().stream().filter(one -> one.publicKey().equals(key)).findFirst();
    }

    /** Dials whenever there is no session, until the node stops. */
    void keepConnected() {
        signer.ifPresent(remote -> node.after(random.between(DELAY_MICROS, MAX_REDIAL_MICROS), () -> {
            keepConnected();
            if (!isReady()) {
                open(remote);
            }
        }));
    }

    private void open(SimulatedSigner remote) {
        SigningService.Client client = remote.connect(node.id());
        // Simulated nodes send no pings, so the signer moves only when a connection ends.
        remote.call(client, new SignerCall.Open(world.genesis().chain(), NodeStanding.FINALIZING))
                .ifPresent(reply -> {
                    if (reply instanceof SignerReply.Opened opened) {
                        session = Optional.of(client);
                        node.step(new Input.SignerOpened(opened.keys()));
                    }
                });
    }

    /** Called when the node stops. */
    void close() {
        if (isReady()) {
            signer.ifPresent(SimulatedSigner::disconnect);
        }
        session = Optional.empty();
    }

    @Override
    public void request(SigningRequest request) {
        if (node.isHonest() && request instanceof SigningRequest.OfVote vote) {
            node.justifications().check(vote.subject());
            node.prerequisites().checkVote(node.validator(), vote.subject());
        }
        node.disk().pass();
        if (request instanceof SigningRequest.OfVote vote
                && node.byzantineBehavior()
                        .filter(attacker -> attacker.abstains(vote.subject()))
                        .isPresent()) {
            return;
        }
        if (!isRemote()) {
            byte[] signed = SigningBytes.of(world.genesis().chain(), request);
            Input answer = new Input.Signed(
                    request, signerOf(request.key()).orElseThrow().sign(signed));
            node.after(0, () -> node.step(answer));
            return;
        }
        SigningService.Client client = session.orElseThrow();
        transmit(
                client,
                () -> signer.orElseThrow().call(client, request).ifPresent(reply -> {
                    if (reply instanceof SignerReply.Signed signed) {
                        transmit(client, () -> node.step(new Input.Signed(request, signed.signature())));
                    }
                }));
    }

    private void transmit(SigningService.Client client, Runnable arrival) {
        SimulatedSigner remote = signer.orElseThrow();
        boolean slow = remote.slowMicros() > 0;
        if (slow && random.happens(LOSS)) {
            return;
        }
        do {
            node.after(slow ? random.below(remote.slowMicros()) : DELAY_MICROS, () -> {
                if (remote.serves(client)) {
                    arrival.run();
                }
            });
        } while (slow && random.happens(DUPLICATION));
    }
}
