package io.quorate.node.rpc;

/**
 * A value of an error's {@code data.code} that a method gives by itself, without a module or the mempool. The node and each
 * application list theirs in an enum, from which errors.md is generated.
 */
public interface RpcReason {
    /** The code as programs see it. */
    String name();

    /** What it means, and what the caller can do. */
    String meaning();
}
