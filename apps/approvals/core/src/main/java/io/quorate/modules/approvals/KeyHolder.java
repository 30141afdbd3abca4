package io.quorate.modules.approvals;

import io.quorate.modules.proto.ApprovalsProto.Person;
import io.quorate.modules.statements.VoterKey;
import java.util.List;

/**
 * A person or a requester, as one version lists them. Immutable.
 *
 * @param member the member whose operator key can revoke the keys
 */
public record KeyHolder(String name, String member, List<VoterKey> keys) {
    public KeyHolder {
        keys = List.copyOf(keys);
    }

    static KeyHolder of(Person person, String member) {
        return new KeyHolder(
                person.getName(),
                member,
                person.getKeysList().stream().map(PolicyKeys::decode).toList());
    }
}
