package io.quorate.node.rpc.server;

import io.netty.handler.codec.http.HttpResponseStatus;
import io.quorate.api.json.Json;
import io.quorate.network.http.HttpAnswer;
import io.quorate.node.health.Finding;
import io.quorate.node.health.NodeHealth;
import io.quorate.node.metrics.SharedReading;
import io.quorate.node.rpc.RpcJson;
import io.quorate.node.rpc.Workers;
import io.quorate.node.runtime.NodeService;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Function;
import tools.jackson.databind.node.ObjectNode;

/**
 * Serves {@code /live}, {@code /health} or {@code /ready}. Probes are not rate-limited, so concurrent ones share one
 * check. Thread-safe.
 */
final class Probe {
    static final String LIVE = "/live";
    static final String HEALTH = "/health";
    static final String READY = "/ready";

    private record Answers(HttpAnswer brief, HttpAnswer detailed) {}

    private final SharedReading<Answers> check;

    /** @param problem why the status is 503; empty for 200 */
    Probe(NodeService node, Workers workers, Function<NodeHealth, Optional<Finding>> problem) {
        this.check = new SharedReading<>(workers::runShort, () -> answers(node, problem));
    }

    /** @param detailed false for a caller that may not read, or may be a web page using DNS rebinding */
    CompletableFuture<HttpAnswer> answer(boolean detailed) {
        try {
            return check.next().thenApply(answers -> detailed ? answers.detailed() : answers.brief());
        } catch (RejectedExecutionException e) {
            return CompletableFuture.completedFuture(
                    HttpAnswer.text(HttpResponseStatus.SERVICE_UNAVAILABLE, "the node is stopping"));
        }
    }

    /** The answer without a reason, which anybody may have. */
    static HttpAnswer brief(boolean healthy) {
        return HttpAnswer.json(status(healthy), RpcJson.write(Json.object().put("healthy", healthy)));
    }

    private static HttpResponseStatus status(boolean healthy) {
        return healthy ? HttpResponseStatus.OK : HttpResponseStatus.SERVICE_UNAVAILABLE;
    }

    private static Answers answers(NodeService node, Function<NodeHealth, Optional<Finding>> problem) {
        NodeHealth health = node.health();
        Optional<Finding> reason = problem.apply(health);
        ObjectNode report = Json.object().put("healthy", reason.isEmpty());
        HttpAnswer brief = brief(reason.isEmpty());
        reason.ifPresent(
                why -> report.put("reason", why.text()).put("code", why.code().label()));
        report.put("chain", node.genesis().name())
                .put("height", health.replica().head().height().number());
        health.validators().stream()
                .filter(validator -> validator.silence().isPresent())
                .forEach(silent -> report.withArray("notVoting").add(silent.name()));
        return new Answers(brief, HttpAnswer.json(status(reason.isEmpty()), RpcJson.write(report)));
    }
}
