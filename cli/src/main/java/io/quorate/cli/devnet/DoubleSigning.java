package io.quorate.cli.devnet;

import io.quorate.api.json.Json;
import io.quorate.api.rpc.ConsensusAnswers.ConsensusReport;
import io.quorate.api.rpc.ConsensusAnswers.Faults;
import io.quorate.api.rpc.ConsensusAnswers.Penalty;
import io.quorate.api.rpc.ConsensusAnswers.SignedVote;
import io.quorate.api.rpc.ConsensusAnswers.ValidatorLine;
import io.quorate.api.rpc.ConsensusAnswers.Validators;
import io.quorate.chain.module.Encoding;
import io.quorate.chain.staking.ValidatorStatus;
import io.quorate.cli.rpc.RpcClient;
import io.quorate.crypto.hash.Sha256;
import io.quorate.crypto.keystore.DevelopmentKeys;
import io.quorate.crypto.signature.PublicKey;
import io.quorate.crypto.signature.Signer;
import io.quorate.network.p2p.identity.Multiaddr;
import io.quorate.node.config.Chains;
import io.quorate.node.errors.OperatorException;
import io.quorate.protocol.codec.SigningBytes;
import io.quorate.protocol.types.BlockId;
import io.quorate.protocol.types.Genesis;
import io.quorate.protocol.types.Misbehaviour;
import io.quorate.protocol.types.Round;
import io.quorate.protocol.types.ValidatorIndex;
import io.quorate.protocol.types.View;
import io.quorate.protocol.types.Vote;
import io.quorate.protocol.types.VoteSubject;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * Signs two conflicting votes with a public development key, sends them to a node as any validator would, and watches
 * over RPC what the network makes of them (consensus.md, Evidence).
 *
 * @param print takes each line of the report, which may hold a node's text
 */
record DoubleSigning(Genesis genesis, DevelopmentKeys keys, RpcClient client, Consumer<String> print) {
    private static final Duration TIMEOUT = Duration.ofSeconds(90);
    private static final long POLL_MILLIS = 100;

    /** A busy chain can leave the votes' view behind before they arrive. They are then signed anew after this time. */
    private static final Duration DETECTION_TIMEOUT = Duration.ofSeconds(10);

    /**
     * Returns when the penalty is final.
     *
     * @throws OperatorException if the key is not an active validator's, or no penalty follows
     */
    void run(Multiaddr peer) throws InterruptedException {
        var _ = index(validators());
        try (GossipClient gossip = new GossipClient(genesis, signer(), peer)) {
            String receiver = gossip.connect();
            long start = System.nanoTime();
            long nextAttempt = start;
            boolean detected = false;
            while (System.nanoTime() - start < TIMEOUT.toNanos()) {
                Faults faults = client.call("consensus.evidence", Json.object().put("proofs", true), Faults.class);
                Optional<Penalty> penalty =
                        faults.penalties().stream().filter(this::isOwn).findFirst();
                if (penalty.isPresent()) {
                    report(penalty.get());
                    return;
                }
                detected |= faults.pending().stream()
                        .flatMap(pending -> pending.validators().stream())
                        .anyMatch(accused -> accused.label().equals(keys.id()));
                if (!detected && System.nanoTime() - nextAttempt >= 0 && sendVotes(gossip, receiver)) {
                    nextAttempt = System.nanoTime() + DETECTION_TIMEOUT.toNanos();
                }
                TimeUnit.MILLISECONDS.sleep(POLL_MILLIS);
            }
            throw OperatorException.failure(
                    detected
                            ? "the nodes have the evidence, but no final block has recorded it: see quorate diagnose"
                            : "the node at " + client.shown()
                                    + " has seen no evidence: check that --peer and --rpc name nodes of the same network");
        }
    }

    /** Whether the key is in the current validator set, and has not been removed for good. */
    boolean isPossible() throws InterruptedException {
        return activeLine(validators()).isPresent();
    }

    private Signer signer() {
        return keys.consensus(Chains.votes(genesis)).signer();
    }

    private Validators validators() throws InterruptedException {
        return client.call("consensus.validators", Validators.class);
    }

    private Optional<ValidatorLine> activeLine(Validators set) {
        PublicKey own = signer().publicKey().address();
        return set.validators().stream()
                .filter(line -> line.publicKey().address().equals(own))
                .filter(line -> Stream.of(ValidatorStatus.TOMBSTONED, ValidatorStatus.EXPELLED)
                        .noneMatch(status -> line.stake().status().equals(Optional.of(status.label()))))
                .findFirst();
    }

    private ValidatorIndex index(Validators set) {
        Optional<ValidatorLine> line = activeLine(set);
        if (line.isEmpty()) {
            throw OperatorException.failure(keys.id() + " is not an active validator in epoch " + set.epoch()
                    + ": choose one that quorate validator status lists as active");
        }
        return line.get().member().index();
    }

    /** Votes for two invented blocks in the current view. Returns false if the epoch has just changed. */
    private boolean sendVotes(GossipClient gossip, String receiver) throws InterruptedException {
        Validators set = validators();
        ConsensusReport state = client.call("consensus.state", ConsensusReport.class);
        if (!state.epoch().equals(set.epoch()) || state.view().equals(View.ZERO)) {
            return false;
        }
        Round round = new Round(state.epoch(), state.view());
        for (int number = 1; number <= 2; number++) {
            BlockId block = new BlockId(Sha256.hash(Encoding.utf8("invented block " + number + " of " + round)));
            VoteSubject subject =
                    VoteSubject.notarize(round, new View(round.view().number() - 1), block);
            gossip.send(new Vote(subject, index(set), signer().sign(SigningBytes.of(genesis.chain(), subject))));
        }
        print.accept("sent      two conflicting votes of " + keys.id() + " in view " + round + ", to " + receiver);
        return true;
    }

    private boolean isOwn(Penalty penalty) {
        return penalty.reason().equals(Misbehaviour.EQUIVOCATION.label())
                && penalty.publicKey().address().equals(signer().publicKey().address());
    }

    private void report(Penalty penalty) {
        print.accept("detected  the evidence of conflicting votes in view " + new Round(penalty.epoch(), penalty.view())
                + " is final in block " + penalty.height());
        // The validator's own node may have voted too, and any two conflicting votes are evidence.
        for (SignedVote vote : penalty.votes().orElse(List.of())) {
            print.accept("evidence  " + keys.id() + "'s " + vote.kind().verb() + " vote"
                    + vote.blockId().map(id -> " for block " + id.shortHex()).orElse(""));
        }
        print.accept("slashed   " + keys.id() + " loses " + penalty.penalty() + " of "
                + (penalty.penalty().units() + penalty.stakeLeft().units())
                + " units of stake, and is jailed permanently (tombstoned)");
    }
}
