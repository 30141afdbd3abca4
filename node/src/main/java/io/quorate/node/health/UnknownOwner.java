package io.quorate.node.health;

import io.quorate.chain.ChainQueries;
import io.quorate.chain.members.Members;
import io.quorate.crypto.signature.PublicKey;
import io.quorate.protocol.port.ReadableState;
import java.util.List;
import java.util.Optional;

/**
 * An owner key that controls this node's validator, and that the node was not told of: membership.md, Found a network.
 *
 * @param member the member whose validator has a consensus key of this node
 * @param owner the address of its owner key
 */
public record UnknownOwner(String member, PublicKey owner) {
    /**
     * Looks for one.
     *
     * @param consensusKeys those that this node holds
     * @param known the addresses of the owner keys that this node expects
     */
    public static Optional<UnknownOwner> find(
            ReadableState state, List<PublicKey> consensusKeys, List<PublicKey> known) {
        return consensusKeys.stream()
                .flatMap(key -> new ChainQueries(state).validatorOf(key).stream())
                .flatMap(validator -> new Members(state).ofAccount(validator.account()).stream())
                .map(member -> new UnknownOwner(member.getName(), Members.key(member.getOwner())))
                .filter(found -> !known.contains(found.owner()))
                .findFirst();
    }

    public String problem() {
        return "this node's consensus key belongs to member " + member + ", whose owner key " + owner
                + " is not in this node's setting \"owner\"";
    }

    public String remedy() {
        return "if that owner key is yours, add it to the setting and restart the node; if not, somebody else"
                + " controls this validator: stop the node and tell the other members";
    }
}
