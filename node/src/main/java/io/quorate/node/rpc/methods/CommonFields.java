package io.quorate.node.rpc.methods;

import io.quorate.chain.module.Identifiers;
import io.quorate.chain.module.Names;
import io.quorate.node.rpc.Arguments;
import io.quorate.node.rpc.RpcException;

/** Descriptions and checks of parameters that several methods have. */
public final class CommonFields {
    public static final String INSTANCE =
            "the instance: MEMBER/NAME, or NAME (1 to 64 of A-Z a-z 0-9 . _ -) for this node's member";
    public static final int MAX_INSTANCE = 2 * Identifiers.MAX_LENGTH + 1;

    public static final String AFTER = "the value of next in the previous answer, to continue from there";

    private CommonFields() {}

    /**
     * Completes the instance and checks it alone, so that the error of an invalid operation names the right parameter.
     */
    public static String instance(CallerNames names, String given) throws RpcException {
        String instance = names.require("instanceId", given);
        var _ = Arguments.valid("instanceId", () -> Names.requireFull("an instance", instance));
        return instance;
    }
}
