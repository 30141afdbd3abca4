package io.quorate.simulator.check;

import io.quorate.chain.governance.Proposals;
import io.quorate.chain.members.Members;
import io.quorate.chain.members.Sender;
import io.quorate.chain.proto.GovernanceProto.Approval;
import io.quorate.chain.proto.GovernanceProto.ProposalState;
import io.quorate.chain.proto.GovernanceProto.Status;
import io.quorate.chain.proto.MembersProto.Member;
import io.quorate.chain.staking.MemberStake;
import io.quorate.chain.staking.ValidatorAccount;
import io.quorate.chain.store.TableKeys;
import io.quorate.crypto.hash.Hash;
import io.quorate.crypto.signature.PublicKey;
import io.quorate.crypto.signature.Signer;
import io.quorate.modules.values.KvModule;
import io.quorate.protocol.port.ReadableState;
import io.quorate.protocol.types.Block;
import io.quorate.protocol.types.Transaction;
import io.quorate.simulator.scenario.Motion;
import io.quorate.simulator.scheme.MemberKeys;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * Checks after each block that the state of an honest member differs from its first one only by what its owner signed,
 * or the honest members decided. It compares the state with their intentions, and ignores the results of transactions.
 */
public final class OwnershipCheck {
    /** A key of the store that no member writes in its own namespace. */
    public static final String UNTOUCHED = "untouched";

    private final CheckedCluster cluster;
    private final List<Motion> begun = new ArrayList<>();
    private final Map<Integer, Long> sequences = new TreeMap<>();
    /** For each proposal of the honest members, those that have signed an approval. */
    private final Map<Hash, Set<Integer>> signers = new LinkedHashMap<>();
    /** For each of these proposals, the honest members whose approval was in the state. */
    private final Map<Hash, Set<Integer>> approvers = new LinkedHashMap<>();

    /** The addresses of the keys that an earlier state showed as revoked. */
    private final Set<PublicKey> revoked = new TreeSet<>();

    /** The members whose owners have begun to take their validators out of the set. */
    private final Set<Integer> leaving = new TreeSet<>();

    public OwnershipCheck(CheckedCluster cluster) {
        this.cluster = cluster;
    }

    /** The honest members begin to carry out a motion. */
    public void begins(Motion motion) {
        begun.add(motion);
    }

    /** An honest owner begins to take its validator out of the set. */
    public void leaves(int node) {
        leaving.add(node);
    }

    /** An honest owner signs a request with this sequence number. */
    public void signs(int node, long sequence) {
        sequences.merge(node, sequence, Math::max);
    }

    /** An honest owner signs an approval. */
    public void approves(int node, Hash proposal) {
        signers.computeIfAbsent(proposal, id -> new TreeSet<>()).add(node);
    }

    /** Checks a final block, and the state after it. Blocks come in order. */
    public void check(Block block, ReadableState state) {
        Members members = new Members(state);
        for (Transaction transaction : block.transactions()) {
            PublicKey sender = transaction.sender();
            require(
                    !revoked.contains(sender) && isOfMember(members.sender(sender)),
                    block + " holds " + transaction + ", whose sender is revoked or of no member");
        }
        for (int node = 0; node < cluster.scenario().nodes(); node++) {
            MemberKeys keys = cluster.member(node);
            Optional<Member> member = members.find(keys.name());
            if (member.isPresent() && cluster.scenario().isHonest(node)) {
                checkMember(state, node, member.get());
            }
            for (Signer key : List.of(keys.owner(), keys.operator(), keys.spare())) {
                if (members.sender(key.publicKey()) instanceof Sender.Revoked gone) {
                    revoked.add(gone.address());
                }
            }
        }
        Proposals proposals = new Proposals(state);
        proposals.ids().forEach(id -> checkProposal(id, proposals.find(id).orElseThrow()));
    }

    /** The key may have been revoked by the same block that holds its transaction. */
    private static boolean isOfMember(Sender sender) {
        return sender instanceof Sender.Active || sender instanceof Sender.Revoked;
    }

    private void checkMember(ReadableState state, int node, Member member) {
        MemberKeys keys = cluster.member(node);
        String name = keys.name();
        require(
                member.getSequence() <= sequences.getOrDefault(node, 0L),
                "a request of " + name + " was accepted that its owner did not sign");
        require(
                state.get(TableKeys.of(KvModule.VALUES, keys.name(UNTOUCHED))).isEmpty(),
                "somebody else wrote in the namespace of " + name);
        if (member.getExpelled()) {
            require(begun.contains(new Motion.Expel(node)), name + " was expelled without a quorum");
            return;
        }
        boolean replaced = begun.contains(new Motion.ReplaceOwner(node))
                && Members.key(member.getOwner()).equals(address(keys.laterOwner()));
        Set<PublicKey> expected =
                new TreeSet<>(List.of(address(replaced ? keys.laterOwner() : keys.owner()), address(keys.operator())));
        Set<PublicKey> active = new Members(state)
                .keysOf(member).stream()
                        .map(Sender::address)
                        .filter(key -> !cluster.isInstance(key))
                        .collect(Collectors.toCollection(TreeSet::new));
        if (!begun.contains(new Motion.RevokeKey(node)) || active.contains(address(keys.spare()))) {
            expected.add(address(keys.spare()));
        }
        require(active.equals(expected), "the keys of " + name + " are " + active + ", not " + expected);
        require(!member.getLeft() || leaving.contains(node), "the validator of " + name + " left without its owner");
        if (cluster.checker().hasLostVotes(node)) {
            // It may have contradicted a lost vote, and been punished for that. PenaltyCheck checks the penalty.
            return;
        }
        ValidatorAccount account = MemberStake.account(state, member).orElseThrow();
        long stake = account.stake().units();
        require(
                stake == cluster.scenario().powers().get(node) || begun.contains(new Motion.SetStake(node, stake)),
                "the stake of " + name + " is " + stake + ", which nobody decided");
        require(
                !account.status().isJailed(),
                "the validator of " + name + " is " + account.status().label());
    }

    private void checkProposal(Hash id, ProposalState proposal) {
        Set<Integer> signed = signers.getOrDefault(id, new TreeSet<>());
        require(
                proposal.getStatus() == Status.OPEN || !signed.isEmpty(),
                "a proposal that no honest member approved is " + proposal.getStatus());
        Set<Integer> approved = new TreeSet<>();
        for (int node = 0; node < cluster.scenario().nodes(); node++) {
            String name = cluster.member(node).name();
            if (cluster.scenario().isHonest(node)
                    && proposal.getApprovalsList().stream()
                            .map(Approval::getMember)
                            .anyMatch(name::equals)) {
                require(signed.contains(node), name + " is among the approvers of a proposal that it did not sign");
                approved.add(node);
            }
        }
        require(
                approved.containsAll(approvers.getOrDefault(id, approved)),
                "the approval of an honest member was withdrawn");
        approvers.put(id, approved);
    }

    private static PublicKey address(Signer key) {
        return key.publicKey().address();
    }

    private static void require(boolean holds, String otherwise) {
        if (!holds) {
            throw new Violation(Invariant.OWNERSHIP, otherwise);
        }
    }
}
