package io.quorate.apps.approvals.node;

import io.quorate.api.governance.ProposalText;
import io.quorate.api.rpc.GovernanceAnswers.Voter;
import io.quorate.apps.approvals.client.AttemptSummary;
import io.quorate.apps.approvals.client.PolicyReference;
import io.quorate.apps.approvals.node.notify.AttemptKey;
import io.quorate.apps.approvals.node.notify.StateReading;
import io.quorate.apps.approvals.node.notify.StateReading.SeenAttempt;
import io.quorate.apps.approvals.node.notify.StateReading.SeenProposal;
import io.quorate.chain.governance.Proposals;
import io.quorate.chain.proto.GovernanceProto.Approval;
import io.quorate.chain.proto.GovernanceProto.ProposalState;
import io.quorate.chain.proto.GovernanceProto.Status;
import io.quorate.chain.store.TableReader;
import io.quorate.crypto.hash.Hash;
import io.quorate.crypto.signature.PublicKey;
import io.quorate.modules.approvals.Attempt;
import io.quorate.modules.approvals.PolicyState;
import io.quorate.modules.approvals.Verdicts;
import io.quorate.modules.proto.ApprovalsProto.Verdict;
import io.quorate.node.health.Governors;
import io.quorate.node.rpc.methods.CallerNames;
import io.quorate.node.runtime.NodeService;
import io.quorate.protocol.port.ReadableState;
import io.quorate.protocol.port.StateSnapshot;
import io.quorate.protocol.replica.ReplicaSnapshot;
import io.quorate.protocol.types.BlockTime;
import io.quorate.protocol.types.ValidatorSet;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;

/**
 * Reads from the final state what notifications are derived from. An attempt of any age can lose a vote, so besides
 * those that wait, each reading has the next page of all attempts of each policy. Not thread-safe, and not for event
 * loops.
 */
final class NotificationSource implements StateReading.Source {
    private static final int PAGE = 100;

    private final NodeService node;
    private final CallerNames names;
    private final List<PolicyReference> pinned;

    /** For each policy, the position after which its next page begins. */
    private final Map<String, String> positions = new HashMap<>();

    /** The node's operator key tells its member. */
    NotificationSource(NodeService node, PublicKey operator, List<PolicyReference> pinned) {
        this.node = node;
        this.names = new CallerNames(node, operator);
        this.pinned = pinned;
    }

    @Override
    public StateReading read(Set<AttemptKey> wanted) {
        ReplicaSnapshot replica = node.consensus();
        BlockTime now = replica.head().time();
        Optional<String> member = names.member();
        try (StateSnapshot state = node.blocks().snapshot()) {
            Map<AttemptKey, SeenAttempt> attempts = new LinkedHashMap<>();
            Consumer<Attempt> add = attempt -> {
                SeenAttempt seen = seen(attempt, member, now);
                attempts.put(AttemptKey.of(seen.summary()), seen);
            };
            for (PolicyState policy : new ApprovalInbox(new TableReader(state), pinned).policies()) {
                policy.waiting(now, add);
                nextPage(policy).forEach(add);
                for (AttemptKey key : wanted) {
                    if (key.policy().equals(policy.name()) && !attempts.containsKey(key)) {
                        policy.attempt(policy.nameOf(key.name(), key.amendment()), key.number())
                                .ifPresent(add);
                    }
                }
            }
            return new StateReading(
                    now,
                    List.copyOf(attempts.values()),
                    member.map(name -> proposals(state, replica.epoch().set(), name, now))
                            .orElse(List.of()));
        }
    }

    private List<Attempt> nextPage(PolicyState policy) {
        List<Map.Entry<String, Attempt>> page = policy.attempts(positions.getOrDefault(policy.name(), ""), PAGE);
        positions.put(
                policy.name(), page.size() < PAGE ? "" : page.get(PAGE - 1).getKey());
        return page.stream().map(Map.Entry::getValue).toList();
    }

    private static SeenAttempt seen(Attempt attempt, Optional<String> member, BlockTime now) {
        Verdict verdict = Verdicts.of(attempt, now);
        return new SeenAttempt(
                AttemptSummary.of(attempt, verdict),
                ApprovalInbox.awaited(attempt, verdict, person -> member.equals(Optional.of(person.member()))));
    }

    private static List<SeenProposal> proposals(ReadableState state, ValidatorSet set, String member, BlockTime now) {
        Proposals proposals = new Proposals(state);
        List<Hash> ids = proposals.ids();
        if (ids.isEmpty()) {
            return List.of();
        }
        Governors governors = Governors.of(state, set);
        List<SeenProposal> waiting = new ArrayList<>();
        for (Hash id : ids) {
            ProposalState proposal = proposals.find(id).orElseThrow();
            if (proposal.getStatus() != Status.OPEN || proposal.getExpiry() < now.millis()) {
                continue;
            }
            List<String> counted = proposal.getApprovalsList().stream()
                    .filter(approval -> proposals.power(approval, set) > 0)
                    .map(Approval::getMember)
                    .toList();
            List<String> missing = governors.tally(counted).missing().stream()
                    .map(Voter::member)
                    .toList();
            if (missing.contains(member)) {
                waiting.add(new SeenProposal(
                        id.toString(),
                        proposal.getApprovals(0).getMember(),
                        ProposalText.summaries(proposals.content(id).orElseThrow()),
                        missing,
                        new BlockTime(proposal.getExpiry())));
            }
        }
        return waiting;
    }
}
