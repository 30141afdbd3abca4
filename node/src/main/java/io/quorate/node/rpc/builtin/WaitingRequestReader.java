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
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Reads which requests wait for a node's member. It reads the store, so it is not for event loops.
 *
 * @param operator the node's operator key, which tells its member
 * @param maxVotes the number of missing votes after which it stops reading, since any member can open requests
 */
public record WaitingRequestReader(NodeService node, PublicKey operator, int maxVotes) {
    /** The value of {@code maxVotes} in a running node. */
    public static final int MAX_VOTES = 10_000;

    private static final int PAGE = 100;

    /** The requests that wait in the newest final state. None wait for a node that belongs to no member. */
    public WaitingRequests read() {
        BlockTime now = node.consensus().head().time();
        Optional<String> member = new CallerNames(node, operator).member();
        if (member.isEmpty()) {
            return new WaitingRequests(List.of(), true, now);
        }
        List<SignedDecisions.Waiting> votes;
        try (StateSnapshot state = node.blocks().snapshot()) {
            votes = missingVotes(new TableReader(state), member.get());
        }
        Map<String, List<SignedDecisions.Waiting>> byTopic = votes.stream()
                .limit(maxVotes)
                .filter(vote -> !vote.decision().status(now).isClosed())
                .collect(Collectors.groupingBy(
                        vote -> vote.decision().topic(), LinkedHashMap::new, Collectors.toList()));
        return new WaitingRequests(
                byTopic.values().stream().map(WaitingRequestReader::request).toList(), votes.size() <= maxVotes, now);
    }

    private List<SignedDecisions.Waiting> missingVotes(StateReader tables, String member) {
        List<SignedDecisions.Waiting> votes = new ArrayList<>();
        String position = "";
        while (votes.size() <= maxVotes) {
            List<SignedDecisions.Waiting> page = SignedDecisions.waiting(tables, member, position, PAGE);
            votes.addAll(page);
            if (page.size() < PAGE) {
                break;
            }
            position = page.get(PAGE - 1).position();
        }
        return votes;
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
