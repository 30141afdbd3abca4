package io.quorate.simulator.scheme;

import io.quorate.chain.members.MemberFiles;
import io.quorate.chain.proto.MembersProto.MemberFile;
import io.quorate.chain.proto.MembersProto.Role;
import io.quorate.crypto.signature.SignatureScheme;
import io.quorate.crypto.signature.Signer;
import java.util.List;
import java.util.Map;

/**
 * The keys of a member that runs a node.
 *
 * @param laterOwner the key that may replace its owner key
 * @param operator the key on its node
 * @param spare a second operator key, which may leak
 * @param consensus its first consensus key
 */
public record MemberKeys(
        String name, Signer owner, Signer laterOwner, Signer operator, Signer spare, Signer consensus) {
    public static MemberKeys of(int node, SignatureScheme accounts, Signer operator, Signer consensus) {
        return new MemberKeys(
                nameOf(node),
                NamedKeys.signer(accounts, "owner " + node),
                NamedKeys.signer(accounts, "owner " + node + " later"),
                operator,
                NamedKeys.signer(accounts, "spare " + node),
                consensus);
    }

    /** The name of the member that runs a node. */
    public static String nameOf(int node) {
        return "node-" + node;
    }

    public MemberFile file() {
        return MemberFiles.create(
                name,
                List.of(
                        Map.entry(Role.OWNER, owner),
                        Map.entry(Role.OPERATOR, operator),
                        Map.entry(Role.OPERATOR, spare),
                        Map.entry(Role.CONSENSUS, consensus)),
                List.of());
    }

    /** A name in its namespace. */
    public String name(String local) {
        return name + "/" + local;
    }
}
