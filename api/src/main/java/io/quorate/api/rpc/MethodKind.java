package io.quorate.api.rpc;

/** Classifies RPC methods by whether a client may retry them. */
public enum MethodKind {
    /** Reads the state, and takes {@code minHeight} and {@code consistency}. */
    READ,
    /** Changes nothing, and is answered however stale the node is. */
    QUERY,
    /** Submits a transaction or statement that the client signed, which executes at most once. */
    SUBMIT,
    /** Makes the node sign a transaction: a second call would sign a second one. */
    SIGNED_WRITE,
    /** Changes the node itself, or is not known here. */
    OTHER;

    public static MethodKind of(String method) {
        return switch (method) {
            case "system.get_state",
                    "system.instances",
                    "system.quorum.list",
                    "approvals.policy",
                    "approvals.waiting",
                    "approvals.list",
                    "approvals.ended",
                    "approvals.get",
                    "approvals.statement",
                    "kv.get",
                    "module.query",
                    "kv.prove",
                    "chain.receipt",
                    "chain.keyOwner",
                    "member.list",
                    "member.get",
                    "proposal.list",
                    "proposal.get",
                    "chain.parameters",
                    "chain.upgrade",
                    "tx.get",
                    "tx.wait" -> READ;
            case "tx.inspect", "tx.list", "tx.pending" -> QUERY;
            case "tx.submit", "approvals.relay" -> SUBMIT;
            case "kv.put", "module.call", "approvals.send", "member.submit" -> SIGNED_WRITE;
            case "net.peers", "net.bans", "node.snapshots", "module.list", "system.identity", "rpc.discover" -> QUERY;
            default -> {
                if (method.startsWith("system.")) {
                    yield SIGNED_WRITE;
                }
                yield method.startsWith("chain.") || method.startsWith("consensus.") ? QUERY : OTHER;
            }
        };
    }

    public boolean isIdempotent() {
        return this == READ || this == QUERY || this == SUBMIT;
    }

    public boolean isWrite() {
        return this == SUBMIT || this == SIGNED_WRITE;
    }
}
