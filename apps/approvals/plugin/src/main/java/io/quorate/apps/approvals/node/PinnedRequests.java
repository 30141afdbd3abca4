package io.quorate.apps.approvals.node;

import io.quorate.apps.approvals.client.AttemptSummary;
import io.quorate.apps.approvals.client.PolicyReference;
import io.quorate.chain.store.TableReader;
import io.quorate.crypto.signature.PublicKey;
import io.quorate.node.rpc.methods.CallerNames;
import io.quorate.node.runtime.NodeService;
import io.quorate.protocol.port.StateSnapshot;
import io.quorate.protocol.types.BlockTime;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Reads which requests and amendments of the pinned policies wait for a node's member. It reads the store, so it is not
 * for event loops.
 *
 * @param operator the node's operator key, which tells its member
 */
record PinnedRequests(NodeService node, PublicKey operator, List<PolicyReference> pinned) {
    /** Those that wait in the newest final state. None wait for a node that belongs to no member. */
    WaitingRequests read() {
        BlockTime now = node.consensus().head().time();
        if (pinned.isEmpty()) {
            return new WaitingRequests(List.of(), List.of(), true, now);
        }
        Optional<String> member = new CallerNames(node, operator).member();
        try (StateSnapshot state = node.blocks().snapshot()) {
            ApprovalInbox inbox = new ApprovalInbox(new TableReader(state), pinned);
            List<WaitingRequests.Request> requests = new ArrayList<>();
            boolean complete = inbox.read(
                    now,
                    person -> member.equals(Optional.of(person.member())),
                    item -> requests.add(new WaitingRequests.Request(
                            AttemptSummary.of(item.attempt(), item.verdict()), item.awaited())));
            return new WaitingRequests(requests, inbox.unknown(), complete, now);
        }
    }
}
