package io.quorate.modules.decisions.execution;

import io.quorate.chain.module.CallContext;
import io.quorate.chain.module.Names;

/**
 * Decides who may open and prune the decision on a topic (ledger.md, Names). A topic lies in a member's namespace, with
 * one exception: on a development chain, a topic without a slash is <em>shared</em> by all members, so that an example
 * can let several members vote without opening a decision first.
 */
final class Topics {
    private Topics() {}

    static boolean mayOpen(CallContext context, String topic) {
        return isShared(context, topic) || context.mayWrite(topic);
    }

    static boolean isShared(CallContext context, String topic) {
        return context.isDevelopment() && Names.member(topic).isEmpty();
    }
}
