package io.quorate.node.rpc.builtin;

import io.quorate.ledger.quorum.QuorumOperation;
import io.quorate.node.rpc.Arguments;
import io.quorate.node.rpc.RpcException;

/** Descriptions and checks of parameters that several methods have. */
final class CommonFields {
    static final String INSTANCE = "the instance: 1 to 64 of A-Z a-z 0-9 . _ -";
    static final String DECISION = "the decision's topic, 1 to 128 characters";
    static final String VALUE = "what the instance votes for: 1 to 4096 bytes of UTF-8";

    private CommonFields() {}

    /** Checks the instance alone, so that the error of an invalid operation names the right parameter. */
    static void checkInstance(String instance) throws RpcException {
        var unused = Arguments.valid("instanceId", () -> new QuorumOperation.RegisterInstance(instance));
    }
}
