/**
 * Turns a peer's message into a verified input of the replica. Every message passes through here, in the node and in
 * the simulator. Signature checks are the main cost that a peer can cause, so much of this package decides which of
 * them can be avoided. See network.md, Defence.
 *
 * <pre>
 *   ResponseFilter    drops blocks and snapshot data that were not requested
 *   Ingress           makes an {@code Input} of a message, and can pause between its signatures
 *   ProposalFilter    skips the body of a proposal that is outside the window, or one too many in its round
 *   MessageVerifier   chooses the parts of a message that must be verified
 *   TransactionAdmission  checks pending transactions, and decides who pays for that
 *   Verifier          checks signatures and shape: a valid value becomes {@code Verified},
 *                     an invalid one a {@code PeerFault}
 *   MessageFootprint  estimates the memory that a waiting message takes
 * </pre>
 *
 * <p>Classes here may be called from many threads where they say so. They do no I/O and have no clock. This
 * package may depend on {@code types}, {@code codec}, {@code port} and {@code crypto}.
 */
@org.jspecify.annotations.NullMarked
package io.quorate.protocol.ingress;
