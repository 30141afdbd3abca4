/**
 * Consensus keys on another host: see signer.md, How it works. {@code SignerServer} is the daemon, with its files in
 * {@code SignerHome}; {@code SignerClient} is the node's side. What may be signed is decided in the protocol, by
 * {@code SigningService}.
 */
@org.jspecify.annotations.NullMarked
package io.quorate.node.signer;
