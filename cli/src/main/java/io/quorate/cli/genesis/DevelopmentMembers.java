package io.quorate.cli.genesis;

import io.quorate.chain.members.MemberFiles;
import io.quorate.chain.proto.MembersProto.MemberFile;
import io.quorate.crypto.keystore.DevelopmentKeys;
import io.quorate.crypto.keystore.KeyEntry;
import io.quorate.crypto.signature.SignatureScheme;
import io.quorate.network.p2p.identity.Multiaddr;
import io.quorate.protocol.types.Genesis;
import io.quorate.protocol.types.VotingPower;
import java.util.List;
import java.util.Optional;

/** Creates the founders of a development chain, with their member files, from the public development keys. */
public final class DevelopmentMembers {
    /** Stake of each validator. */
    public static final long STAKE = 100;

    private DevelopmentMembers() {}

    /** The founder whose node runs with an option such as {@code --alice}. */
    public static Genesis.Member of(DevelopmentKeys keys, SignatureScheme votes) {
        return MemberFiles.founder(file(keys, votes, List.of()), new VotingPower(STAKE));
    }

    /** The member file of a development name. */
    public static MemberFile file(DevelopmentKeys keys, SignatureScheme votes, List<Multiaddr> addresses) {
        return new NodeKeySet(keys.operator(votes), keys.node(), Optional.of(keys.consensus(votes)))
                .memberFile(keys.id(), keys.owner(votes), addresses);
    }

    /** A founder with these keys, and without addresses. */
    public static Genesis.Member of(String name, KeyEntry owner, NodeKeySet keys) {
        return MemberFiles.founder(keys.memberFile(name, owner, List.of()), new VotingPower(STAKE));
    }
}
