/**
 * Decides which messages go to which peers, and which of their messages are used. These classes run on the
 * replica's thread and do no I/O: messages leave through {@code port.Network}.
 *
 * <p>A peer is <i>untrusted</i> unless it has proved that it holds the consensus key of a current validator. Anybody
 * can create any number of untrusted peers, so together they get a limited share of this node's work, and validators
 * are asked first. The terms of the protocol are explained in the package {@code consensus}.
 *
 * <pre>
 *   VoteGossip     decides which votes and certificates are verified, kept and relayed
 *   BlockGossip    does the same for proposals and blocks
 *   Peers          the connected peers, and what each has shown
 *   Repair         runs the timer of the package {@code fetch}, and rebroadcasts while nothing moves
 *   ClaimedCertificates asks the peers that seem to be ahead for their certificates
 *   Forwarder      gives pending transactions to the connections that are to carry them
 *   Reputation     decides what a fault costs a peer; unlike the others it is thread-safe
 *   HistoryRelay   forwards the history requests of starting validators, and the responses
 *   StatusSchedule decides which peers get a periodic status
 *   CatchUp        downloads finalized blocks by height when peers are ahead
 *   RequestServer  answers the requests of peers, and keeps those that it cannot answer yet in StandingRequests
 * </pre>
 *
 * <p>Every table is bounded by the number of peers, the window of views or a stated limit. This package may depend on
 * {@code types}, {@code codec}, {@code ingress}, {@code port}, {@code sending}, {@code consensus}, {@code fetch} and
 * {@code crypto}.
 */
@org.jspecify.annotations.NullMarked
package io.quorate.protocol.gossip;
