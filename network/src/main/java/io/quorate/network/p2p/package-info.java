/**
 * The peer-to-peer network: finds peers, keeps connections to them, and carries messages (network.md).
 *
 * <pre>
 *   socket - HandshakeLimit - SslHandler - IdleStateHandler - FrameDecoder
 *          - Handshake, replaced by PeerConnection - Listener
 *            TLS 1.3,     idle timeout       limits before  hello, accept,  decodes messages,
 *            both sides                      allocation     or refuse       reports faults
 *            authenticated
 *
 *   send, broadcast (any thread) - protocol's SendScheduler - PeerConnection.drain (event loop) - socket
 *            encoded once           chooses each frame         asks for one whenever the socket can take it
 *
 *   Dialer (one event loop): reserved nodes, bootnodes, PeerBook  - dials with back-off, within the PeerTable's slots
 *   AdmissionPolicy: members, named peers, the public            - says who may connect, and whose a connection is
 *   PeerExchange: exchanges signed peer records                   - fills the PeerBook
 *   Reputation: faults raise a penalty score, which leads to a ban
 * </pre>
 *
 * <p>Invariants: TLS proves a peer's id; nothing that the peer says does. A peer in the handshake uses a small, fixed
 * amount of memory. A connected peer uses at most its queues and one partial message in each lane. Nothing blocks: host
 * names are resolved on threads of their own, a peer that does not read is disconnected, and the
 * listener must not block. There is one connection to each peer.
 *
 * <p>May depend on {@code protocol}'s types, codec, limits, ports and send scheduler, on {@code crypto} and on {@code network.transport} and
 * {@code network.limits}; on no other package of the node.
 */
@org.jspecify.annotations.NullMarked
package io.quorate.network.p2p;
