package io.quorate.cli.rpc;

import io.quorate.api.rpc.InstanceAnswers.Identity;
import io.quorate.chain.module.Names;
import java.util.Optional;

/**
 * Completes names without a slash with the caller's member (members.md, Names). A node does this for the calls that it
 * signs; a command must do it for what it signs, hashes or verifies itself.
 *
 * @param member empty for a key of no member
 * @param development whether the chain is a development chain
 */
public record CallerNamespace(Optional<String> member, boolean development) {
    /** Leaves every name as it is. */
    public static final CallerNamespace NONE = new CallerNamespace(Optional.empty(), false);

    public static CallerNamespace of(Identity identity) {
        return new CallerNamespace(identity.member(), identity.development());
    }

    /** The namespace of the member whose operator key the node has. */
    public static CallerNamespace ofNode(RpcClient client) throws InterruptedException {
        return of(client.call("system.identity", Identity.class));
    }

    /** The full name of an instance, or of a key of the store. */
    public String complete(String name) {
        return Names.complete(member, name);
    }

    /** Like {@link #complete}, for a kind of name that the members of a development chain share if it has no slash. */
    public String completeShared(String name) {
        return development ? name : complete(name);
    }
}
