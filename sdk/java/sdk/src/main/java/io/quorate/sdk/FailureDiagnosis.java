package io.quorate.sdk;

import io.quorate.api.rpc.ErrorCode;
import io.quorate.api.text.PrintableText;
import io.quorate.client.AccessException;
import io.quorate.client.BehindPositionException;
import io.quorate.client.ClosedConnectionException;
import io.quorate.client.HistoryChangedException;
import io.quorate.client.HttpStatusException;
import io.quorate.client.RpcConnection;
import io.quorate.client.RpcErrorException;
import io.quorate.client.UnprovenException;
import io.quorate.sdk.QuorateException.Reason;
import java.net.ConnectException;
import java.net.URI;
import java.net.http.HttpTimeoutException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Decides what the exception of an attempt means for the caller. */
record FailureDiagnosis(RpcConnection connection) {
    /** An attempt has a failure for each node that it has tried. If any of them may pass, the call may still succeed. */
    FailureFacts of(Exception thrown) {
        List<FailureFacts> all = Stream.concat(Stream.of(thrown), Stream.of(thrown.getSuppressed()))
                .filter(Exception.class::isInstance)
                .map(each -> atOneNode((Exception) each))
                .toList();
        FailureFacts decisive = all.stream()
                .filter(each -> each.reason() == Reason.UNAVAILABLE)
                .findFirst()
                .orElse(all.getFirst());
        return new FailureFacts(
                decisive.reason(),
                decisive.mayPass(),
                all.stream().map(FailureFacts::message).distinct().collect(Collectors.joining("; ")),
                connection.urls().stream()
                        .filter(url ->
                                all.stream().anyMatch(each -> each.nodes().contains(url)))
                        .toList(),
                decisive.code(),
                decisive.retryAfter());
    }

    private FailureFacts atOneNode(Exception thrown) {
        // A proof is refused after its call has ended, at the node that the connection still prefers.
        URI node = connection.nodeOf(thrown).orElseGet(connection::url);
        String at = RpcConnection.redacted(node.toString()).replaceFirst("/$", "");
        String said = PrintableText.of(String.valueOf(thrown.getMessage()));
        Optional<String> code = thrown instanceof RpcErrorException error ? error.data("code") : Optional.empty();
        Optional<Duration> retryAfter =
                thrown instanceof RpcErrorException error ? error.retryAfter() : Optional.empty();
        Reason reason = thrown instanceof RpcErrorException error ? reasonOf(error) : reasonWithoutAnswer(thrown);
        return new FailureFacts(
                reason,
                reason == Reason.UNAVAILABLE || (reason == Reason.UNREACHABLE && thrown instanceof ConnectException),
                (said.contains(at) ? "" : at + ": ")
                        + code.map(name -> PrintableText.of(name) + ": ").orElse("")
                        + said
                        + advice(reason, thrown),
                List.of(node),
                code,
                retryAfter);
    }

    private Reason reasonOf(RpcErrorException error) {
        if (error.data("oldest").isPresent()) {
            return Reason.GAP;
        }
        if (error.code() == ErrorCode.CHAIN_MISMATCH.number()) {
            return Reason.WRONG_CHAIN;
        }
        if (error.code() == ErrorCode.PERMISSION_DENIED.number()
                || error.code() == ErrorCode.NO_INSTANCE_KEY.number()) {
            return Reason.DENIED;
        }
        if (error.isUnprovable()) {
            return Reason.UNPROVEN;
        }
        String code = error.data("code").orElse("");
        boolean mayPass = error.isNodeSpecific()
                || error.mayHaveTakenEffect()
                || error.retryAfter().isPresent()
                || code.equals("TOO_MANY_PENDING")
                || FailureFacts.ofRule(code, "", connection.url()).mayPass();
        return mayPass ? Reason.UNAVAILABLE : Reason.REJECTED;
    }

    private Reason reasonWithoutAnswer(Exception thrown) {
        if (thrown instanceof ClosedConnectionException) {
            return Reason.CLOSED;
        }
        if (thrown instanceof HistoryChangedException) {
            return Reason.HISTORY_CHANGED;
        }
        if (thrown instanceof UnprovenException) {
            return Reason.UNPROVEN;
        }
        if (thrown instanceof AccessException access && access.reason() == AccessException.Reason.AUTHENTICATION) {
            return Reason.DENIED;
        }
        boolean isBusy = thrown instanceof HttpTimeoutException
                || thrown instanceof BehindPositionException
                || (thrown instanceof HttpStatusException refusal && refusal.status() == 503)
                || (thrown instanceof AccessException access && !access.isPermanent());
        // Once a node has answered, the settings were right, and whatever fails now is an outage.
        return isBusy || connection.hasHadAnswer() ? Reason.UNAVAILABLE : Reason.UNREACHABLE;
    }

    private static String advice(Reason reason, Exception thrown) {
        if (thrown instanceof AccessException access) {
            return switch (access.reason()) {
                case AUTHENTICATION -> " (give the client a valid token for this node)";
                case CERTIFICATE -> " (check the URL's host name, and name a private authority with caFile)";
                case TLS -> " (check whether the URL needs http:// or https://)";
                case FORBIDDEN -> " (check the URL's host name)";
                case PROXY_REFUSED, PROXY_UNAVAILABLE -> " (check the URL, and the proxy)";
            };
        }
        if (reason == Reason.UNREACHABLE) {
            return thrown instanceof ConnectException
                    ? " (start the node, or correct the URL)"
                    : " (this is not a node's RPC port: check the URL's port, and whether it needs https://)";
        }
        return reason == Reason.WRONG_CHAIN ? " (check the client's genesis, and the URL)" : "";
    }
}
