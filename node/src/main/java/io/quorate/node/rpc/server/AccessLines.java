package io.quorate.node.rpc.server;

import io.quorate.network.http.HttpHead;
import io.quorate.node.log.AccessLog;
import io.quorate.node.rpc.CallObserver;
import io.quorate.node.rpc.RpcAnswer;
import io.quorate.node.rpc.RpcMethod;
import io.quorate.node.rpc.access.Scope;
import io.quorate.node.rpc.access.Tokens;
import io.quorate.node.rpc.jwt.JwtVerdict;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Says in the access log what one caller does (access-log.md, Lines). It copies only the members that it names, and only
 * if they have the expected form, so that neither data nor the text of an error gets there.
 *
 * @param isStranger whether the caller has no valid token, so that its lines are rationed
 */
record AccessLines(
        AccessLog log,
        String from,
        Optional<String> token,
        Optional<String> subject,
        Optional<String> traceparent,
        boolean isStranger)
        implements CallObserver {
    /** Of W3C Trace Context. What a later version adds is left out. */
    private static final Pattern TRACEPARENT =
            Pattern.compile("(?!ff)[0-9a-f]{2}-(?!0{32})[0-9a-f]{32}-(?!0{16})[0-9a-f]{16}-[0-9a-f]{2}(-.*)?");

    private static final int TRACEPARENT_LENGTH = 55;
    private static final int MAX_SUBJECT_LENGTH = 255;
    private static final Pattern LOG_NAME = Pattern.compile("([\\w.-]{1,64}/)?[@+]?[\\w.-]{1,64}");
    private static final Pattern WORD = Pattern.compile("\\w{1,64}");
    private static final String OUTCOME = "outcome";

    static CallObserver of(AccessLog log, HttpHead head, AccessPolicy.Identity caller) {
        return of(
                log,
                head,
                caller.token(),
                caller.jwt().flatMap(JwtVerdict.Selects::subject),
                caller.token().isEmpty() && !caller.rights().has(Scope.ADMIN));
    }

    /** Adds the line of a request whose calls were not even read. */
    static void refused(AccessLog log, HttpHead head, AccessPolicy.Turndown why) {
        of(log, head, why.token(), why.subject(), true)
                .add(line -> line.put(OUTCOME, "refused").put("code", why.reason()));
    }

    private static AccessLines of(
            AccessLog log, HttpHead head, Optional<Tokens.Entry> token, Optional<String> subject, boolean isStranger) {
        return new AccessLines(
                log,
                head.client().host().shown(),
                token.map(Tokens.Entry::name),
                subject.map(text -> text.substring(0, Math.min(text.length(), MAX_SUBJECT_LENGTH))),
                Optional.ofNullable(head.headers().get("traceparent"))
                        .filter(TRACEPARENT.asMatchPredicate())
                        .map(text -> text.substring(0, TRACEPARENT_LENGTH)),
                isStranger);
    }

    @Override
    public Consumer<RpcAnswer<JsonNode>> began(Optional<RpcMethod> method, JsonNode params) {
        String name = method.map(RpcMethod::name).orElse("unknown");
        Optional<String> named = method.flatMap(known -> logIn(known, params));
        return answer -> add(line -> {
            line.put("method", name);
            named.ifPresent(given -> line.put("log", given));
            switch (answer) {
                case RpcAnswer.Result<JsonNode> result -> describe(name, result.value(), line);
                case RpcAnswer.Failure<JsonNode> failure -> {
                    line.put(OUTCOME, failure.error().code().name().toLowerCase(Locale.ROOT));
                    failure.error().details().ifPresent(data -> {
                        text(data.path("code"), WORD).ifPresent(code -> line.put("code", code));
                        addTransaction(data.path("txId"), data, line);
                    });
                }
            }
        });
    }

    @Override
    public void overloaded() {
        add(line -> line.put(OUTCOME, "overloaded"));
    }

    private static Optional<String> logIn(RpcMethod method, JsonNode params) {
        return IntStream.range(0, method.parameters().size())
                .filter(position -> method.parameters().get(position).name().equals("log"))
                .mapToObj(position -> params.isArray() ? params.path(position) : params.path("log"))
                .findFirst()
                .flatMap(name -> text(name, LOG_NAME));
    }

    private static void describe(String method, JsonNode result, ObjectNode line) {
        line.put(OUTCOME, "ok");
        boolean isAboutTransaction = method.startsWith("tx.");
        if (isAboutTransaction || line.has("log")) {
            text(result.path(isAboutTransaction ? "status" : OUTCOME), WORD).ifPresent(code -> line.put("code", code));
        }
        if (line.has("log")) {
            text(result.path("log"), LOG_NAME).ifPresent(fullName -> line.put("log", fullName));
            JsonNode entries = result.path("entries");
            JsonNode index = (entries.isArray() ? entries.path(0) : result).path("index");
            if (index.isIntegralNumber()) {
                line.set("index", index);
            }
            if (entries.isArray()) {
                line.put("entries", entries.size());
            }
        }
        addTransaction(result.path(isAboutTransaction ? "id" : "txId"), result, line);
    }

    private static void addTransaction(JsonNode id, JsonNode answer, ObjectNode line) {
        text(id, WORD).ifPresent(hex -> {
            if (answer.path("height").isIntegralNumber()) {
                line.set("height", answer.path("height"));
            }
            line.put("txId", hex);
        });
    }

    private static Optional<String> text(JsonNode value, Pattern form) {
        return value.stringValueOpt().filter(form.asMatchPredicate());
    }

    private void add(Consumer<ObjectNode> what) {
        if (isStranger && !log.admitsStranger(from + " " + token.orElse(""))) {
            return;
        }
        ObjectNode line = log.line().put("from", from);
        token.ifPresent(name -> line.put("token", name));
        subject.ifPresent(name -> line.put("subject", name));
        what.accept(line);
        traceparent.ifPresent(trace -> line.put("traceparent", trace));
        log.add(line);
    }
}
