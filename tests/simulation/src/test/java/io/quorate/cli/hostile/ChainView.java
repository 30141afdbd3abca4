package io.quorate.cli.hostile;

import io.quorate.api.json.Json;
import io.quorate.api.rpc.ConsensusAnswers.ConsensusReport;
import io.quorate.api.rpc.ConsensusAnswers.Validators;
import io.quorate.api.rpc.MemberAnswers.MemberDetails;
import io.quorate.api.rpc.MemberAnswers.MemberLine;
import io.quorate.client.QuorateClient;
import io.quorate.crypto.signature.PublicKey;
import io.quorate.protocol.types.Round;
import io.quorate.protocol.types.ValidatorIndex;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.Callable;

/**
 * What the attacker reads about the chain over RPC, as a member would from a node of its own. Each answer is reused for
 * a moment, so that an attack on the peer port does not become one on RPC. Thread-safe.
 */
final class ChainView {
    private static final long REUSE_NANOS = Duration.ofMillis(200).toNanos();

    private final Cached<ConsensusReport> consensus;
    private final Cached<Validators> validators;
    private final Cached<MemberDetails> member;

    ChainView(QuorateClient client, String memberName) {
        this.consensus = new Cached<>(() -> client.call("consensus.state", Json.object(), ConsensusReport.class));
        this.validators = new Cached<>(() -> client.call("consensus.validators", Json.object(), Validators.class));
        this.member = new Cached<>(() ->
                client.call("member.get", Json.object().put("name", memberName).put("limit", 0), MemberDetails.class));
    }

    ConsensusReport consensus() {
        return consensus.get();
    }

    /** The current round, or with {@code ahead} a later view of its epoch. */
    Round round(long ahead) {
        ConsensusReport now = consensus();
        return new Round(now.epoch(), now.view().plus(ahead));
    }

    int setSize() {
        return validators.get().validators().size();
    }

    /** The index of a consensus key in the current set. */
    Optional<ValidatorIndex> indexOf(PublicKey key) {
        return validators.get().validators().stream()
                .filter(line -> line.publicKey().equals(key))
                .map(line -> line.member().index())
                .findFirst();
    }

    /** The attacker's member. */
    MemberLine member() {
        return member.get().member();
    }

    /** Makes the next call of {@link #member} ask the node. */
    void refreshMember() {
        member.forget();
    }

    private static final class Cached<T> {
        private final Callable<T> read;
        private Optional<T> value = Optional.empty();
        private long readAt;

        Cached(Callable<T> read) {
            this.read = read;
        }

        synchronized void forget() {
            value = Optional.empty();
        }

        synchronized T get() {
            if (value.isEmpty() || System.nanoTime() - readAt > REUSE_NANOS) {
                try {
                    value = Optional.of(read.call());
                } catch (Exception e) {
                    // A node that is too busy to answer does not stop the attack.
                    if (value.isEmpty()) {
                        throw new IllegalStateException("the attacker cannot read the chain over RPC", e);
                    }
                }
                readAt = System.nanoTime();
            }
            return value.orElseThrow();
        }
    }
}
