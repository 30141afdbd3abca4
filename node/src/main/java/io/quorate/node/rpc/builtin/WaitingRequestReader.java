package io.quorate.node.rpc.builtin;

import io.quorate.chain.module.StateReader;
import io.quorate.chain.store.TableReader;
import io.quorate.crypto.signature.PublicKey;
import io.quorate.modules.decisions.Decision;
import io.quorate.modules.decisions.SignedDecisions;
import io.quorate.node.health.WaitingRequests;
import io.quorate.node.rpc.methods.CallerNames;
import io.quorate.node.runtime.NodeService;
import io.quorate.protocol.port.StateSnapshot;
import io.quorate.protocol.types.BlockTime;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Reads which requests wait for a node's member. It reads the store, so it is not for event loops.
 *
 * @param operator the node's operator key, which tells its member
 * @param maxVotes the number of missing votes after which it skips the other requests of one opener. A member that
 *     opens requests without end can thus neither hide those of others nor keep the node busy
 */
public record WaitingRequestReader(NodeService node, PublicKey operator, int maxVotes) {
    /** The value of {@code maxVotes} in a running node. */
    public static final int MAX_VOTES = 1_000;

    private static final int PAGE = 100;

    /** The requests that wait in the newest final state. None wait for a node that belongs to no member. */
    public WaitingRequests read() {
        BlockTime now = node.consensus().head().time();
        Optional<String> member = new CallerNames(node, operator).member();
        if (member.isEmpty()) {
            return new WaitingRequests(List.of(), true, now);
        }
        List<SignedDecisions.Waiting> votes = new ArrayList<>();
        boolean complete;
        try (StateSnapshot state = node.blocks().snapshot()) {
            complete = addMissingVotes(new TableReader(state), member.get(), votes);
        }
        Map<String, List<SignedDecisions.Waiting>> byTopic = votes.stream()
                .filter(vote -> !vote.decision().status(now).isClosed())
                .collect(Collectors.groupingBy(
                        vote -> vote.decision().topic(), LinkedHashMap::new, Collectors.toList()));
        return new WaitingRequests(
                byTopic.values().stream().map(WaitingRequestReader::request).toList(), complete, now);
    }

    /** Returns whether it added all. */
    private boolean addMissingVotes(StateReader tables, String member, List<SignedDecisions.Waiting> votes) {
        Map<String, Integer> counts = new HashMap<>();
        boolean complete = true;
        List<SignedDecisions.Waiting> page = SignedDecisions.waiting(tables, member, "", PAGE);
        while (!page.isEmpty()) {
            String position = "";
            for (SignedDecisions.Waiting vote : page) {
                String opener = vote.decision().opening().member();
                if (counts.merge(opener, 1, Integer::sum) > maxVotes) {
                    complete = false;
                    position = SignedDecisions.after(opener);
                    break;
                }
                votes.add(vote);
                position = vote.position();
            }
            page = SignedDecisions.waiting(tables, member, position, PAGE);
        }
        return complete;
    }

    private static WaitingRequests.Request request(List<SignedDecisions.Waiting> votes) {
        Decision decision = votes.get(0).decision();
        return new WaitingRequests.Request(
                decision.topic(),
                decision.opening().member(),
                decision.opening().time(),
                decision.rules().ballot().end(),
                votes.stream().map(SignedDecisions.Waiting::instance).toList());
    }
}
