package io.quorate.network.p2p;

import io.netty.bootstrap.Bootstrap;
import io.netty.channel.Channel;
import io.quorate.api.net.AddressRace;
import io.quorate.network.p2p.FailedConnection.Kind;
import io.quorate.network.transport.Transport;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.function.Consumer;

/**
 * One dial of a peer, which goes through the IP addresses of its host until the peer has proved its id at one of them
 * (network.md, Addresses). Connections are opened in a race, but there is only one handshake at a time, so that the
 * peer sees no duplicate. Each step begins when the one before has ended, on any event loop.
 */
final class PeerSearch {
    /** What the search needs of the {@link Connector}. */
    interface Steps {
        /** Begins the handshake on the channel's event loop. See {@link Handshake#outgoing}. */
        void shakeHands(Channel channel, InetSocketAddress socket, Consumer<FailedConnection> unidentified);

        /** No address has accepted a connection. */
        void unreachable(String reason);

        /** Some have, but the peer was at none of them. */
        void notFound(FailedConnection failure);
    }

    private final Bootstrap bootstrap;
    private final Steps steps;
    private final AddressRace race = new AddressRace();
    private final List<InetSocketAddress> untried;

    /** Whether each address, except the untried ones, is known to have another peer. */
    private boolean conclusive;

    private Optional<FailedConnection> last = Optional.empty();

    /** @param limit of more addresses than this, a random sample is tried */
    PeerSearch(Bootstrap bootstrap, List<InetSocketAddress> sockets, int limit, Random random, Steps steps) {
        this.bootstrap = bootstrap;
        this.steps = steps;
        this.untried = new ArrayList<>(sockets);
        this.conclusive = sockets.size() <= limit;
        if (!conclusive) {
            Collections.shuffle(untried, random);
            untried.subList(limit, untried.size()).clear();
        }
    }

    void next() {
        var _ = race.connect(untried, Transport.attempt(bootstrap)).whenComplete((winner, failure) -> {
            if (failure == null) {
                untried.removeIf(winner.address()::equals);
                winner.connection()
                        .eventLoop()
                        .execute(() -> steps.shakeHands(winner.connection(), winner.address(), this::unidentified));
            } else {
                conclusive = false;
                last.ifPresentOrElse(this::giveUp, () -> steps.unreachable(Transport.reason(failure)));
            }
        });
    }

    private void unidentified(FailedConnection failure) {
        conclusive &= failure.kind() == Kind.WRONG_PEER;
        last = Optional.of(failure);
        if (untried.isEmpty()) {
            giveUp(failure);
        } else {
            next();
        }
    }

    /** A new node stops if its bootnodes are the wrong peers, so it must not hear that while one may yet start. */
    private void giveUp(FailedConnection failure) {
        steps.notFound(
                conclusive || failure.kind() != Kind.WRONG_PEER
                        ? failure
                        : FailedConnection.of(
                                failure.address(),
                                false,
                                "one of the name's addresses has another peer, and this one may yet answer at the"
                                        + " others; retrying"));
    }
}
