package io.quorate.node.health;

import io.quorate.chain.ChainQueries;
import io.quorate.chain.members.Members;
import io.quorate.chain.members.Sender;
import io.quorate.chain.proto.MembersProto.Member;
import io.quorate.crypto.signature.PublicKey;
import io.quorate.protocol.port.ReadableState;
import java.util.List;
import java.util.Optional;

/** What the chain says about the member of this node's validator, if its operator must act on it. */
public record MemberProblem(String problem, String remedy) {
    /**
     * Looks for an expulsion, an owner key that the node was not told of (membership.md, Found a network), and a
     * revoked operator key, in this order.
     *
     * @param consensusKeys those that this node holds
     * @param owners the addresses of the owner keys that this node expects
     */
    public static Optional<MemberProblem> find(
            ReadableState state, List<PublicKey> consensusKeys, PublicKey operator, List<PublicKey> owners) {
        Members members = new Members(state);
        return consensusKeys.stream()
                .flatMap(key -> new ChainQueries(state).validatorOf(key).stream())
                .flatMap(validator -> members.ofAccount(validator.account()).stream())
                .flatMap(member -> of(member, members.sender(operator), owners).stream())
                .findFirst();
    }

    private static Optional<MemberProblem> of(Member member, Sender operator, List<PublicKey> owners) {
        PublicKey owner = Members.key(member.getOwner());
        if (member.getExpelled()) {
            return Optional.of(new MemberProblem(
                    "member " + member.getName()
                            + " was expelled, so the other nodes refuse this one once its validator has left the set",
                    "stop this node: an expelled member cannot return under its name"));
        }
        if (!owners.contains(owner)) {
            return Optional.of(new MemberProblem(
                    "this node's consensus key belongs to member " + member.getName() + ", whose owner key " + owner
                            + " is not in this node's setting \"owner\"",
                    "if that owner key is yours, add it to the setting and restart the node; if not, somebody else"
                            + " controls this validator: stop the node and tell the other members"));
        }
        if (operator instanceof Sender.Revoked) {
            return Optional.of(new MemberProblem(
                    "this node's operator key " + operator.address()
                            + " was revoked, so it cannot write, register instances or declare that it is ready for an upgrade",
                    "give the node a new operator key: see docs/operate/recovery.md#a-key-is-lost"));
        }
        return Optional.empty();
    }
}
