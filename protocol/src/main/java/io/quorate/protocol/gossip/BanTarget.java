package io.quorate.protocol.gossip;

import io.quorate.protocol.types.PeerId;

/** Whom an operator bans (network.md, Bans by the operator). */
public sealed interface BanTarget {
    /** Returns the member's name or the peer id. */
    String text();

    /** Every node that proves one of the member's keys, including keys that the member gets later. */
    record Member(String name) implements BanTarget {
        @Override
        public String text() {
            return name;
        }
    }

    /** The node with one node key. */
    record Peer(PeerId id) implements BanTarget {
        @Override
        public String text() {
            return id.text();
        }
    }
}
