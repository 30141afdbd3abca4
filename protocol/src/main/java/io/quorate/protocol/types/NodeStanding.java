package io.quorate.protocol.types;

/**
 * How well a node could vote, in its own judgement. A signer uses it to choose between the nodes of its validator: see
 * consensus.md, Signers. The constants are in order, from the worst to the best.
 *
 * <p>A node's standing must not depend on whether the signer serves it. Otherwise two nodes could take the signer from
 * each other in turn.
 */
public enum NodeStanding {
    /** The node has no peers, or has a fault that keeps it from following the chain. */
    UNABLE(1),
    /** The node has peers, but is behind them or does not reach a quorum. */
    CONNECTED(2),
    /** No block becomes final, but the validators to which the node is connected are a quorum together with its own. */
    REACHES_QUORUM(3),
    /** The node sees new blocks become final. */
    FINALIZING(4);

    private final int code;

    NodeStanding(int code) {
        this.code = code;
    }

    /** The number on the wire. */
    public int code() {
        return code;
    }

    public boolean isBetterThan(NodeStanding other) {
        return code > other.code;
    }
}
