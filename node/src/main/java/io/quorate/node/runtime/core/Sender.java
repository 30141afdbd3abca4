package io.quorate.node.runtime.core;

import io.quorate.crypto.signature.PublicKey;
import io.quorate.protocol.types.PeerId;

/** The sender to which a message is charged in the verifiers' fair queues. */
sealed interface Sender {
    /** All connections that proved one validator key. A validator can create any number of node keys. */
    record Validator(PublicKey key) implements Sender {}

    /** Any other peer. */
    record Peer(PeerId id) implements Sender {}
}
