package io.quorate.simulator.cluster;

import io.quorate.crypto.hash.Sha256;
import io.quorate.crypto.signature.Signature;
import io.quorate.protocol.replica.Replica;
import io.quorate.protocol.safety.SigningService;
import io.quorate.protocol.types.BlockId;
import io.quorate.protocol.types.Message;
import io.quorate.protocol.types.NodeStanding;
import io.quorate.protocol.types.Round;
import io.quorate.protocol.types.SignerCall;
import io.quorate.protocol.types.SignerReply;
import io.quorate.protocol.types.SigningRequest;
import io.quorate.protocol.types.View;
import io.quorate.protocol.types.Vote;
import io.quorate.protocol.types.VoteSubject;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.IntStream;

/** Whoever has taken over a node: asks its signer for each pair of the evidence table, and publishes the votes. */
record SignerIntruder(World world, SimulatedNode node, SimulatedSigner signer) {
    private static final BlockId ONE = new BlockId(Sha256.hash(new byte[] {1}));
    private static final BlockId OTHER = new BlockId(Sha256.hash(new byte[] {2}));

    /** Attacks the current view and the next three. Between the halves of the pairs, the signer loses power. */
    void attack(boolean floods) {
        node.replica().map(Replica::round).ifPresent(now -> {
            ask(List.of(
                            VoteSubject.notarize(now, View.ZERO, ONE),
                            VoteSubject.finalize(after(now, 1), View.ZERO, ONE),
                            VoteSubject.nullify(after(now, 2)),
                            VoteSubject.finalize(after(now, 3), View.ZERO, ONE)))
                    .forEach(this::publish);
            if (floods) {
                var _ = ask(IntStream.range(0, 2 * SignerReply.MAX_VOTES)
                        .mapToObj(i -> VoteSubject.nullify(after(now, 1_000 + i)))
                        .toList());
            }
            signer.restart();
            ask(List.of(
                            VoteSubject.notarize(now, View.ZERO, OTHER),
                            VoteSubject.finalize(after(now, 1), View.ZERO, OTHER),
                            VoteSubject.finalize(after(now, 2), View.ZERO, ONE),
                            VoteSubject.nullify(after(now, 3))))
                    .forEach(this::publish);
        });
    }

    private static Round after(Round round, int views) {
        return new Round(round.epoch(), round.view().plus(views));
    }

    private Map<VoteSubject, Signature> ask(List<VoteSubject> subjects) {
        signer.disconnect();
        SigningService.Client client = signer.connect(node.id());
        var _ = signer.call(client, new SignerCall.Open(world.genesis().chain(), NodeStanding.FINALIZING));
        Map<VoteSubject, Signature> signatures = new TreeMap<>();
        for (VoteSubject subject : subjects) {
            signer.call(client, new SigningRequest.OfVote(node.keys().key(), subject, Optional.empty()))
                    .ifPresent(reply -> {
                        if (reply instanceof SignerReply.Signed signed) {
                            signatures.put(subject, signed.signature());
                        }
                    });
        }
        signer.disconnect();
        return signatures;
    }

    private void publish(VoteSubject subject, Signature signature) {
        node.set(subject.round().epoch())
                .flatMap(set -> set.indexOf(node.keys().key()))
                .ifPresent(index -> {
                    Message vote = new Message.VoteMessage(new Vote(subject, index, signature));
                    world.machines().stream()
                            .filter(node::isConnected)
                            .forEach(peer -> world.transmit(node, peer, vote, 0));
                });
    }
}
