package io.quorate.node.rpc.methods;

import io.quorate.api.json.Doc;
import io.quorate.api.json.Values;
import io.quorate.api.rpc.ConsensusAnswers.Faults;
import io.quorate.api.rpc.ConsensusAnswers.Penalty;
import io.quorate.api.rpc.ConsensusAnswers.Pending;
import io.quorate.api.rpc.ConsensusAnswers.SignedVote;
import io.quorate.api.rpc.NamedValidator;
import io.quorate.chain.ChainQueries;
import io.quorate.chain.slashing.RecordedEvidence;
import io.quorate.chain.slashing.Slash;
import io.quorate.crypto.signature.Signature;
import io.quorate.node.rpc.RpcFunction;
import io.quorate.node.rpc.access.Scope;
import io.quorate.node.runtime.NodeService;
import io.quorate.protocol.codec.StoredForms;
import io.quorate.protocol.port.BlockStore.EpochStart;
import io.quorate.protocol.port.StateSnapshot;
import io.quorate.protocol.replica.ReplicaSnapshot;
import io.quorate.protocol.types.BlockHeader;
import io.quorate.protocol.types.Bytes;
import io.quorate.protocol.types.Epoch;
import io.quorate.protocol.types.Evidence;
import io.quorate.protocol.types.ValidatorSet;
import io.quorate.protocol.types.VoteKind;
import io.quorate.protocol.types.VoteSubject;
import java.util.List;
import java.util.Optional;

/** The method {@code consensus.evidence}: proven faults of validators and their penalties. */
final class EvidenceMethods {
    private final NodeService node;
    private final SetMembers names;

    EvidenceMethods(NodeService node, SetMembers names) {
        this.node = node;
        this.names = names;
    }

    @RpcFunction(value = "consensus.evidence", scope = Scope.READ)
    @Doc("Pending evidence of misbehaviour, and the penalties on chain.")
    Faults evidence(
            @Doc("the first penalty to list, newest first") @Values(min = 0, max = Integer.MAX_VALUE, fallback = "0")
                    int offset,
            @Doc("how many penalties to list, at most " + ChainQueries.MAX_PAGE)
                    @Values(min = 0, max = ChainQueries.MAX_PAGE, fallback = "" + ChainQueries.MAX_PAGE)
                    int limit,
            @Doc("whether to include the evidence of penalties, and the votes in all evidence")
                    @Values(fallback = "false")
                    boolean proofs) {
        ReplicaSnapshot now = node.consensus();
        // consistency.md, Diagnostics
        try (StateSnapshot state = node.blocks().snapshot()) {
            ChainQueries queries = new ChainQueries(state);
            return new Faults(
                    now.evidence().stream()
                            .map(evidence -> pending(now, evidence, proofs))
                            .toList(),
                    queries.slashCount(),
                    queries.slashes(offset, limit).stream()
                            .map(slash -> penalty(slash, proofs))
                            .toList());
        }
    }

    private Penalty penalty(Slash slash, boolean proofs) {
        Optional<Evidence> evidence = proofs ? RecordedEvidence.of(slash, node.blocks()) : Optional.empty();
        return new Penalty(
                slash.account(),
                slash.key(),
                names.name(slash.key()),
                slash.reason().label(),
                slash.round().epoch(),
                slash.round().view(),
                slash.penalty(),
                slash.left(),
                slash.evidence(),
                slash.height(),
                slash.time(),
                slash.transaction(),
                evidence.map(found -> Bytes.of(StoredForms.encode(found))),
                evidence.map(EvidenceMethods::proof),
                evidence.map(this::votes));
    }

    private Pending pending(ReplicaSnapshot now, Evidence evidence, boolean proofs) {
        return new Pending(
                evidence.round().epoch(),
                evidence.round().view(),
                accused(now, evidence),
                evidence.misbehaviour().label(),
                proof(evidence),
                Bytes.of(StoredForms.encode(evidence)),
                proofs ? Optional.of(votes(evidence)) : Optional.empty());
    }

    private List<SignedVote> votes(Evidence evidence) {
        if (evidence instanceof Evidence.ConflictingCertificates both) {
            return List.of(
                    signed(both.first().subject(), Optional.empty()),
                    signed(both.second().subject(), Optional.empty()));
        }
        return evidence.votes().stream()
                .map(vote -> signed(vote.subject(), Optional.of(vote.signature())))
                .toList();
    }

    private SignedVote signed(VoteSubject subject, Optional<Signature> signature) {
        Optional<VoteSubject> ofBlock = Optional.of(subject).filter(any -> subject.kind() != VoteKind.NULLIFY);
        return new SignedVote(
                subject.kind(),
                ofBlock.map(VoteSubject::block),
                ofBlock.map(VoteSubject::parentView),
                signature,
                ofBlock.flatMap(vote -> node.blocks().heightOf(vote.block())));
    }

    /** Looks the accused up in the validator set of the fault's epoch, which may differ from the current one. */
    private List<NamedValidator> accused(ReplicaSnapshot now, Evidence evidence) {
        Epoch epoch = evidence.round().epoch();
        Optional<ValidatorSet> set = epoch.equals(now.epoch().epoch())
                ? Optional.of(now.epoch().set())
                : node.blocks().epoch(epoch).map(EpochStart::set);
        return evidence.accused().stream()
                .map(accused -> set.map(known -> names.one(known, accused))
                        .orElseGet(() -> new NamedValidator(accused, Optional.empty())))
                .toList();
    }

    private static String proof(Evidence evidence) {
        if (evidence instanceof Evidence.ConflictingVotes votes) {
            return votes.first().subject() + " and " + votes.second().subject();
        }
        if (evidence instanceof Evidence.ConflictingCertificates certificates) {
            return "certificates of " + certificates.first().subject() + " and "
                    + certificates.second().subject();
        }
        if (evidence instanceof Evidence.InvalidTransaction invalid) {
            return invalid.transaction() + " in block " + invalid.header().id() + " has an invalid signature";
        }
        BlockHeader header = ((Evidence.InvalidHeader) evidence).header();
        return "the header of block " + header.id() + " exceeds the limits (transactions: " + header.transactionCount()
                + ", operations: " + header.operationCount() + ", bytes: " + header.bodySize() + ")";
    }
}
