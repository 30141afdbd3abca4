package io.quorate.node.rpc.methods;

import io.quorate.api.rpc.InstanceAnswers;
import io.quorate.chain.members.Members;
import io.quorate.chain.store.TableReader;
import io.quorate.crypto.signature.PublicKey;
import io.quorate.protocol.port.ReadableState;
import java.util.List;
import java.util.Optional;

/**
 * A member's instance, as the chain has it.
 *
 * @param key the address of its latest key
 * @param prefixes under which that key may write, unless it is revoked
 */
public record MemberInstance(PublicKey key, List<String> prefixes, boolean revoked) {
    public static Optional<MemberInstance> find(ReadableState state, String name) {
        TableReader tables = new TableReader(state);
        return tables.get(Members.INSTANCES, name)
                .map(entry -> Members.key(entry.getKey()))
                .map(key -> new MemberInstance(
                        key,
                        tables.getOrDefault(Members.KEYS, key.toHex()).getPrefixesList(),
                        new Members(state).sender(key).active().isEmpty()));
    }

    public InstanceAnswers.Instance toJson(String name) {
        return new InstanceAnswers.Instance(name, key, prefixes, revoked);
    }
}
