package io.quorate.node.rpc.methods;

import io.quorate.api.rpc.InstanceAnswers;
import io.quorate.chain.members.Members;
import io.quorate.chain.module.Encoding;
import io.quorate.chain.module.Identifiers;
import io.quorate.chain.module.Names;
import io.quorate.chain.store.TableReader;
import io.quorate.crypto.hash.Sha256;
import io.quorate.crypto.signature.PublicKey;
import io.quorate.protocol.port.ReadableState;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A member's instance, as the chain has it.
 *
 * @param key the address of its latest key
 * @param prefixes under which that key may write, unless it is revoked
 */
public record MemberInstance(PublicKey key, List<String> prefixes, boolean revoked) {
    /** Finds an instance in a state, which may advance meanwhile. */
    public static Optional<MemberInstance> find(ReadableState state, String name) {
        TableReader tables = new TableReader(state);
        Optional<PublicKey> latest = keyOf(tables, name);
        Optional<MemberInstance> found = latest.map(key -> new MemberInstance(
                key,
                tables.getOrDefault(Members.KEYS, key.toHex()).getPrefixesList(),
                new Members(state).sender(key).active().isEmpty()));
        // If a block has replaced the key between these reads, only the key is revoked, and not the instance.
        boolean replaced = found.filter(MemberInstance::revoked).isPresent()
                && !keyOf(tables, name).equals(latest);
        return replaced ? find(state, name) : found;
    }

    private static Optional<PublicKey> keyOf(TableReader tables, String name) {
        return tables.get(Members.INSTANCES, name).map(entry -> Members.key(entry.getKey()));
    }

    /** Whether one of its prefixes covers a full name of its member. */
    boolean covers(String name) {
        return prefixes.stream().anyMatch(Names.local(name)::startsWith);
    }

    /** The full name of the instance that signs the writes of another one at a node which lacks that one's key. */
    public static String delegateName(String instance, PublicKey nodeKey) {
        String local = Names.local(instance);
        String suffix = ".node-"
                + Sha256.hash(Encoding.utf8(instance), nodeKey.toBytes())
                        .toHex()
                        .substring(0, 8);
        return Names.of(
                Names.member(instance).orElseThrow(),
                local.substring(0, Math.min(local.length(), Identifiers.MAX_LENGTH - suffix.length())) + suffix);
    }

    /**
     * The command that registers an instance with these prefixes. A caller chooses them, and an operator pastes the command
     * into a shell, so one that a shell might interpret is replaced by a placeholder.
     */
    public static String registerCommand(String instance, boolean newKey, Stream<String> prefixes) {
        return "quorate instance register " + Names.local(instance) + (newKey ? " --new-key" : "")
                + prefixes.distinct()
                        .map(prefix -> " --prefix " + (prefix.matches("[\\w@][\\w@./-]{0,63}") ? prefix : "PREFIX"))
                        .collect(Collectors.joining());
    }

    public InstanceAnswers.Instance toJson(String name) {
        return new InstanceAnswers.Instance(name, key, prefixes, revoked);
    }
}
