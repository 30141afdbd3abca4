package io.quorate.protocol.gossip;

import io.quorate.protocol.consensus.ConsensusState;
import io.quorate.protocol.port.Network;
import io.quorate.protocol.types.Certificate;
import io.quorate.protocol.types.Message;
import io.quorate.protocol.types.Round;
import io.quorate.protocol.types.Vote;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Repeats certificates and this replica's own votes, at a limited rate, while nothing becomes final. After a partition
 * the validators may be in different views, each lacking a message that nobody would otherwise send again. See
 * consensus.md, Standstill.
 */
public final class Standstill {
    /** At most this many bytes are repeated to each peer in a second. */
    private static final int BUDGET_BYTES = 16 * 1024;

    private static final int VOTE_BYTES = 200;

    private final Network network;
    private final int timeoutTicks;
    private final int budgetBytes;
    private Round finalized = Round.GENESIS;
    private int stalledTicks;
    private int rotation;

    /** The number of ticks in which nothing is sent, because long certificates have overdrawn the budget. */
    private int pauseTicks;

    /** Creates an instance that begins to repeat after {@code timeoutTicks} ticks without finality. */
    public Standstill(Network network, int timeoutTicks, int ticksPerSecond) {
        this.network = network;
        this.timeoutTicks = timeoutTicks;
        this.budgetBytes = BUDGET_BYTES / ticksPerSecond;
    }

    /**
     * Counts a tick, and repeats the next messages if finality has stood still for long enough. The argument {@code
     * newest} is the highest finalization that is held.
     */
    public void onTick(ConsensusState state, Optional<Certificate> newest) {
        if (!state.finalized().equals(finalized)) {
            finalized = state.finalized();
            stalledTicks = 0;
            pauseTicks = 0;
            return;
        }
        stalledTicks++;
        if (stalledTicks < timeoutTicks) {
            return;
        }
        if (pauseTicks > 0) {
            pauseTicks--;
            return;
        }
        int budget = budgetBytes;
        for (Message first : priorityMessages(state, newest)) {
            network.broadcast(first);
            budget -= size(first);
        }
        List<Message> rest = rest(state);
        // At least one further message is sent in each turn, because the first certificates alone may exceed the
        // budget.
        for (int i = 0; i < rest.size() && (budget > 0 || i == 0); i++) {
            rotation = (rotation + 1) % rest.size();
            network.broadcast(rest.get(rotation));
            budget -= size(rest.get(rotation));
        }
        pauseTicks = Math.max(0, -budget / budgetBytes);
    }

    private static List<Message> priorityMessages(ConsensusState state, Optional<Certificate> newest) {
        List<Message> priorityMessages = new ArrayList<>();
        newest.ifPresent(certificate -> priorityMessages.add(new Message.CertificateMessage(certificate)));
        state.entry()
                .filter(certificate -> !newest.equals(Optional.of(certificate)))
                .ifPresent(certificate -> priorityMessages.add(new Message.CertificateMessage(certificate)));
        return priorityMessages;
    }

    private static List<Message> rest(ConsensusState state) {
        List<Message> rest = new ArrayList<>();
        for (Certificate certificate : state.certificates()) {
            rest.add(new Message.CertificateMessage(certificate));
        }
        for (Vote vote : state.ownVotes()) {
            rest.add(new Message.VoteMessage(vote));
        }
        return rest;
    }

    private static int size(Message message) {
        return message instanceof Message.CertificateMessage certificateMessage
                ? VOTE_BYTES
                        + certificateMessage.certificate().signatures().stream()
                                .mapToInt(signature -> signature.length() + 4)
                                .sum()
                : Math.max(
                        VOTE_BYTES,
                        message.carriedVote().orElseThrow().signature().length());
    }
}
