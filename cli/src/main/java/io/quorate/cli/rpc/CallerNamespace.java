package io.quorate.cli.rpc;

import io.quorate.api.rpc.LedgerAnswers.Identity;
import io.quorate.chain.module.Names;
import io.quorate.protocol.types.Access;
import java.util.Optional;

/**
 * Completes names without a slash with the caller's member (members.md, Names). A node does this for the calls that it
 * signs; a command must do it for what it signs, hashes or verifies itself.
 *
 * @param member empty on an open chain, and for a key of no member
 */
public record CallerNamespace(Optional<String> member) {
    /** Leaves every name as it is. */
    public static final CallerNamespace NONE = new CallerNamespace(Optional.empty());

    public static CallerNamespace of(Identity identity) {
        return identity.access() == Access.OPEN ? NONE : new CallerNamespace(identity.member());
    }

    /** The namespace of the member whose operator key the node has. */
    public static CallerNamespace ofNode(RpcClient client) throws InterruptedException {
        return of(client.call("system.identity", Identity.class));
    }

    public String complete(String name) {
        return Names.complete(member, name);
    }
}
