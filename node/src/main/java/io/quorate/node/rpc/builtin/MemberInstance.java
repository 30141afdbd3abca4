package io.quorate.node.rpc.builtin;

import io.quorate.api.rpc.BuiltInAnswers;
import io.quorate.api.rpc.DecisionJson;
import io.quorate.chain.members.Members;
import io.quorate.chain.module.InstanceKey;
import io.quorate.chain.store.TableReader;
import io.quorate.crypto.signature.PublicKey;
import io.quorate.modules.statements.VoterKey;
import io.quorate.protocol.port.ReadableState;
import java.util.List;
import java.util.Optional;

/**
 * A member's instance, as the chain has it.
 *
 * @param latest its latest key
 * @param prefixes under which that key may write, unless it is revoked
 */
record MemberInstance(InstanceKey latest, List<String> prefixes, boolean revoked) {
    static Optional<MemberInstance> find(ReadableState state, String name) {
        TableReader tables = new TableReader(state);
        return tables.get(Members.INSTANCES, name)
                .map(entry -> Members.key(entry.getKey()))
                .map(key -> new MemberInstance(
                        InstanceKey.find(tables, key).orElseThrow(),
                        tables.getOrDefault(Members.KEYS, key.toHex()).getPrefixesList(),
                        new Members(state).sender(key).active().isEmpty()));
    }

    /** The address of its latest key. */
    PublicKey key() {
        return latest.address();
    }

    BuiltInAnswers.Instance toJson(String name, Optional<DecisionJson.VoteJson> vote) {
        VoterKey voterKey = VoterKey.of(latest);
        return new BuiltInAnswers.Instance(
                name,
                key(),
                voterKey.toString(),
                voterKey.fingerprint(),
                latest.ssh().isPresent(),
                prefixes,
                revoked,
                latest.stolen(),
                vote);
    }
}
