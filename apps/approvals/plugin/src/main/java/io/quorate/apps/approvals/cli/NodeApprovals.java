package io.quorate.apps.approvals.cli;

import io.quorate.api.json.Json;
import io.quorate.api.module.ProtoJson;
import io.quorate.api.receipt.ProvenTables;
import io.quorate.apps.approvals.client.AboutPolicy;
import io.quorate.apps.approvals.client.ApprovalAnswers;
import io.quorate.apps.approvals.client.AttemptSummary;
import io.quorate.apps.approvals.client.PolicyJson;
import io.quorate.apps.approvals.client.PolicyReference;
import io.quorate.cli.rpc.RpcClient;
import io.quorate.client.RpcErrorException;
import io.quorate.modules.approvals.PolicyForecast;
import io.quorate.modules.approvals.PolicyState;
import io.quorate.modules.proto.ApprovalsProto.Call;
import io.quorate.node.errors.OperatorException;
import io.quorate.protocol.types.Receipt;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import tools.jackson.databind.node.ObjectNode;

/** The calls of the methods {@code approvals.*} whose answers are the node's word. */
final class NodeApprovals {
    private NodeApprovals() {}

    static PolicyJson policy(RpcClient node, PolicyReference policy) throws InterruptedException {
        return node.call(
                        "approvals.policy",
                        Json.object().put("policy", policy.text()),
                        ApprovalAnswers.FoundPolicy.class)
                .policy();
    }

    /** Reads a receipt without verifying it, because no other answer has the thresholds as numbers. */
    static PolicyForecast forecast(RpcClient node, PolicyJson policy) throws InterruptedException {
        Receipt receipt = node.typed(
                "chain.receipt", client -> client.receipt(new AboutPolicy.History(policy.pin()), Optional.empty()));
        if (!(receipt.claim() instanceof Receipt.Entries entries)) {
            throw OperatorException.failure("the node's receipt is not about a policy");
        }
        return OperatorException.check(
                "", () -> PolicyForecast.of(new PolicyState(new ProvenTables(entries), policy.name())));
    }

    static ApprovalAnswers.FoundAttempt get(
            RpcClient node, PolicyReference policy, String name, boolean amendment, Optional<Integer> attempt)
            throws InterruptedException {
        ObjectNode parameters =
                Json.object().put("policy", policy.text()).put("name", name).put("amendment", amendment);
        attempt.ifPresent(number -> parameters.put("attempt", number));
        return node.call("approvals.get", parameters, ApprovalAnswers.FoundAttempt.class);
    }

    /**
     * The standing attempts that a filter accepts, by name. There may be more than asked for, as pages are read whole.
     */
    static List<AttemptSummary> list(
            RpcClient node,
            PolicyReference policy,
            boolean amendments,
            String prefix,
            Predicate<AttemptSummary> filter,
            long count)
            throws InterruptedException {
        ObjectNode parameters = Json.object()
                .put("policy", policy.text())
                .put("amendments", amendments)
                .put("prefix", prefix);
        List<AttemptSummary> found = new ArrayList<>();
        while (true) {
            ApprovalAnswers.Listed page = node.call("approvals.list", parameters, ApprovalAnswers.Listed.class);
            page.attempts().stream().filter(filter).forEach(found::add);
            if (page.next().isEmpty() || found.size() >= count) {
                return found;
            }
            parameters.put("after", page.next().get());
        }
    }

    /** Has the node's operator key send a call. */
    static ApprovalAnswers.Sent send(RpcClient node, Call call) throws InterruptedException {
        return node.call("approvals.send", parameters(call), ApprovalAnswers.Sent.class);
    }

    /** As {@link #send}, but returns false if the call is refused with one of these codes. */
    static boolean sendUnless(RpcClient node, Call call, String... codes) throws InterruptedException {
        return node.typed("approvals.send", client -> {
            try {
                var _ = client.call("approvals.send", parameters(call), ApprovalAnswers.Sent.class);
                return true;
            } catch (RpcErrorException e) {
                if (e.data("code").filter(List.of(codes)::contains).isPresent()) {
                    return false;
                }
                throw e;
            }
        });
    }

    private static ObjectNode parameters(Call call) {
        return Json.object().set("call", ProtoJson.of(call));
    }
}
