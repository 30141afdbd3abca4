package io.quorate.system.support;

import io.quorate.crypto.hash.Hash;
import io.quorate.crypto.hash.Sha256;
import io.quorate.crypto.merkle.MerkleTree;
import io.quorate.crypto.signature.Signer;
import io.quorate.node.cluster.InProcessCluster;
import io.quorate.protocol.codec.SigningBytes;
import io.quorate.protocol.types.BlockHeader;
import io.quorate.protocol.types.BlockId;
import io.quorate.protocol.types.Certificate;
import io.quorate.protocol.types.Evidence;
import io.quorate.protocol.types.Height;
import io.quorate.protocol.types.Signers;
import io.quorate.protocol.types.ValidatorIndex;
import io.quorate.protocol.types.Vote;
import io.quorate.protocol.types.VoteKind;
import io.quorate.protocol.types.VoteSubject;
import java.util.BitSet;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/** Signs evidence with the keys of a cluster's founders. All faults happen in the view of its first finalization. */
public final class Misdeeds {
    private static final BlockId INVENTED = new BlockId(Sha256.hash(new byte[0]));

    private final InProcessCluster cluster;
    private final VoteSubject finalized;

    public Misdeeds(InProcessCluster cluster) {
        this.cluster = cluster;
        this.finalized = cluster.nodes()
                .get(0)
                .node()
                .blocks()
                .finalizationFrom(new Height(1))
                .orElseThrow()
                .subject();
    }

    public Evidence twoProposals(String member) {
        return Evidence.of(vote(member, finalized.as(VoteKind.NOTARIZE)), vote(member, notarize(INVENTED)))
                .orElseThrow();
    }

    public Evidence finalizeAndNullify(String member) {
        return Evidence.of(vote(member, finalized), vote(member, VoteSubject.nullify(finalized.round())))
                .orElseThrow();
    }

    public Evidence oversizedProposal(String member) {
        BlockHeader real = cluster.nodes().get(0).head();
        BlockHeader header = new BlockHeader(
                real.version(),
                real.chain(),
                real.epoch(),
                real.height(),
                real.parent(),
                index(member),
                real.time(),
                1,
                1,
                Integer.MAX_VALUE,
                MerkleTree.root(List.of()),
                Hash.ZERO,
                Hash.ZERO,
                real.validators(),
                real.nextValidators());
        return new Evidence.InvalidHeader(vote(member, notarize(header.id())), header);
    }

    /** The members must be a quorum. */
    public Evidence collusion(String... members) {
        return Evidence.of(
                        certificate(finalized.as(VoteKind.NOTARIZE), members), certificate(notarize(INVENTED), members))
                .orElseThrow();
    }

    private Certificate certificate(VoteSubject subject, String... members) {
        List<Vote> votes = Stream.of(members)
                .map(member -> vote(member, subject))
                .sorted(Comparator.comparing(vote -> vote.validator().number()))
                .toList();
        BitSet signers = new BitSet();
        votes.forEach(vote -> signers.set(vote.validator().number()));
        return new Certificate(
                subject,
                Signers.of(cluster.genesis().validators().size(), signers),
                votes.stream().map(Vote::signature).toList());
    }

    private VoteSubject notarize(BlockId block) {
        return VoteSubject.notarize(finalized.round(), finalized.parentView(), block);
    }

    private Vote vote(String member, VoteSubject subject) {
        return new Vote(
                subject,
                index(member),
                signer(member).sign(SigningBytes.of(cluster.genesis().chain(), subject)));
    }

    private ValidatorIndex index(String member) {
        return cluster.genesis()
                .validators()
                .indexOf(signer(member).publicKey())
                .orElseThrow();
    }

    private Signer signer(String member) {
        return cluster.keys(member).consensus().signer();
    }
}
