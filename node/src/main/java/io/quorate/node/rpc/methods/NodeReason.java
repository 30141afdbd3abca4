package io.quorate.node.rpc.methods;

import io.quorate.node.rpc.RpcReason;

/** The codes of the node's own methods. */
public enum NodeReason implements RpcReason {
    EXECUTED("the transaction has executed, but this node has pruned its block; ask an archive node"),
    NOT_OWNER(
            "the token's instance is revoked, has no key on this node, or may not write this name; ask the node's operator"),
    NOT_REGISTERED("the instance is not registered; ask the node's operator"),
    PROPOSAL_REFUSED("the proposal would fail, undo a change or conflict with an open one; see proposal.check"),
    TOO_EARLY("the transaction may still execute, or has expired too recently for a proof; retry later"),
    TOO_LARGE("the transaction does not fit into a receipt; ask for one without content"),
    TOO_LATE("the transaction expired more than ten minutes ago, so nothing proves that it never executed"),
    UNPROVABLE("this node cannot build the receipt from that block; begin at a later one, or ask an archive node"),
    WITHHELD(
            "the transaction has failed, and its calls may disclose a secret early; ask for a receipt without content");

    private final String meaning;

    NodeReason(String meaning) {
        this.meaning = meaning;
    }

    @Override
    public String meaning() {
        return meaning;
    }
}
