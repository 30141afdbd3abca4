package io.quorate.apps.decisions.node;

import io.quorate.node.rpc.RpcException;
import io.quorate.node.rpc.methods.CallerNames;

/** Descriptions and checks of parameters that several methods for decisions have. */
final class DecisionFields {
    static final String DECISION =
            "the decision's topic: MEMBER/NAME, or NAME for this node's member (on a development chain, NAME is shared by all members); 1 to 128 characters in all";
    static final String VALUE = "what the instance votes for: 1 to 4096 bytes of UTF-8";

    private DecisionFields() {}

    /** On a development chain, a topic without a slash is stored as it is, and all members share it. */
    static String completeTopic(CallerNames names, String topic) {
        return names.node().genesis().development() ? topic : names.complete(topic);
    }

    /** Like {@link #completeTopic}, but refuses a topic that no decision on this chain can have. */
    static String requireTopic(CallerNames names, String topic) throws RpcException {
        return names.node().genesis().development() ? topic : names.require("decision", topic);
    }
}
