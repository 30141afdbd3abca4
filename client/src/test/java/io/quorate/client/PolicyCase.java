package io.quorate.client;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.quorate.api.json.Json;
import io.quorate.modules.statements.Request;
import io.quorate.modules.statements.RequestSubject;
import io.quorate.protocol.codec.StoredForms;
import io.quorate.protocol.receipt.Check;
import io.quorate.protocol.types.Receipt;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;

/**
 * One case of policies.json. It begins as the question whether three of the four approvers have approved the application,
 * and ends with the verdict that its author expects.
 */
final class PolicyCase {
    private final ObjectNode vector;

    PolicyCase(VectorFiles out, String name, ApprovalChain chain, Receipt receipt) {
        vector = out.add("policies", name).put("genesis", chain.vectors.name);
        policy(chain.policy(3, ApprovalChain.ALL));
        topic(chain.topic).value(Request.APPROVE).subjects(ApprovalChain.APP).now(chain.now());
        vector.put("receiptHex", VectorFiles.hex(StoredForms.encode(receipt)));
    }

    PolicyCase genesis(String name) {
        vector.put("genesis", name);
        return this;
    }

    PolicyCase policy(Policy policy) {
        return policy(policy.toJson().toString());
    }

    PolicyCase policy(String text) {
        vector.put("policy", text);
        return this;
    }

    PolicyCase topic(String topic) {
        vector.put("topic", topic);
        return this;
    }

    PolicyCase value(String value) {
        vector.put("value", value);
        return this;
    }

    PolicyCase subjects(RequestSubject... subjects) {
        vector.set("subjects", json(List.of(subjects)));
        return this;
    }

    static ArrayNode json(List<RequestSubject> subjects) {
        ArrayNode list = Json.array();
        subjects.forEach(subject -> list.addObject()
                .put("name", subject.name())
                .put("sha256", subject.sha256().toHex()));
        return list;
    }

    PolicyCase now(Instant now) {
        vector.put("nowMillis", now.toEpochMilli());
        return this;
    }

    PolicyCase maxAge(Duration age) {
        vector.put("maxAgeMillis", age.toMillis());
        return this;
    }

    /** @param votes the verdicts of the ballots, oldest first */
    void approved(JudgedVote.Verdict... votes) {
        vector.put("verdict", "approved");
        votes(votes);
    }

    void unmet(Approval.Demand demand, JudgedVote.Verdict... votes) {
        vector.put("verdict", "unmet").put("check", demand.id()).put("pending", false);
        votes(votes);
    }

    void pending(Approval.Demand demand, JudgedVote.Verdict... votes) {
        unmet(demand, votes);
        vector.put("pending", true);
    }

    void refused(Check check) {
        vector.put("verdict", "refused").put("check", check.id());
    }

    private void votes(JudgedVote.Verdict... votes) {
        ArrayNode list = vector.putArray("votes");
        Stream.of(votes).forEach(vote -> list.add(vote.id()));
    }
}
