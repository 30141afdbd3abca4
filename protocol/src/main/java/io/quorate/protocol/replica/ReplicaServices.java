package io.quorate.protocol.replica;

import io.quorate.protocol.gossip.Peers;
import io.quorate.protocol.port.SigningJournal;
import io.quorate.protocol.types.Genesis;

/**
 * What the parts of a replica that both persist and send have in common.
 *
 * @param journal used in place of that of the ports, because it records what is not durable yet
 * @param outbox used in place of the network of the ports, because it holds messages until the journal is durable
 */
record ReplicaServices(Genesis genesis, ReplicaPorts ports, SigningJournal journal, Outbox outbox, Peers peers) {}
