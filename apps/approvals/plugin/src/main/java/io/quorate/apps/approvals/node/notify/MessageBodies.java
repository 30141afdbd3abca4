package io.quorate.apps.approvals.node.notify;

import io.quorate.api.json.Json;
import io.quorate.apps.approvals.client.AttemptSummary;
import io.quorate.apps.approvals.node.notify.StateReading.SeenProposal;
import io.quorate.protocol.types.BlockTime;
import java.net.URI;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import tools.jackson.databind.node.ObjectNode;

/**
 * One notification in both formats (notifications.md, Formats).
 *
 * @param type the type of the event in the format of Standard Webhooks
 * @param data the data of that event
 * @param lines the text for a chat
 */
record MessageBodies(String type, Instant time, ObjectNode data, List<String> lines) {
    /** Words a notification, with links into the dashboard at this URL. */
    static MessageBodies of(Notification notification, BlockTime time, URI dashboard) {
        Instant instant = Instant.ofEpochMilli(time.millis());
        String page = dashboard.toASCIIString().replaceFirst("/*$", "/");
        if (notification instanceof Notification.OfAttempt news) {
            return ofAttempt(news, instant, page);
        }
        if (notification instanceof Notification.OfProposal news) {
            return ofProposal(news.proposal(), instant, page + "#proposals");
        }
        return ofThrottling((Notification.Throttled) notification, instant, page + "#requests");
    }

    static MessageBodies test(Instant time) {
        return new MessageBodies(
                "test", time, Json.object(), List.of("This is a test message from Quorate. Nothing waits for you."));
    }

    /** The body of the HTTP request. */
    String in(Receiver.Format format) {
        ObjectNode body = Json.object();
        if (format == Receiver.Format.SLACK) {
            // Slack would otherwise fetch the dashboard's link for a preview.
            body.put("text", String.join("\n", lines)).put("unfurl_links", false);
        } else {
            body.put("type", type).put("timestamp", time.toString()).set("data", data);
        }
        return body.toString();
    }

    private static MessageBodies ofAttempt(Notification.OfAttempt news, Instant time, String page) {
        AttemptSummary attempt = news.attempt().summary();
        AttemptKey key = news.attempt().key();
        List<String> awaited = news.attempt().awaited();
        String link = page + "#requests/" + encoded(key.policy()) + "/" + key.kind() + "/" + encoded(key.name())
                + "?attempt=" + key.number();

        ObjectNode data = Json.of(attempt);
        awaited.forEach(data.putArray("awaited")::add);
        news.previous().ifPresent(status -> data.put("previousStatus", status));
        data.put("url", link);

        String what = switch (news.occasion()) {
            case WAITING -> "waits for " + ChatText.of(awaited);
            case DEADLINE -> "nears its deadline, and still waits for " + ChatText.of(awaited);
            case STATUS -> "is now " + attempt.status();
        };
        List<String> lines = new ArrayList<>();
        lines.add((key.amendment() ? "Amendment " : "Request ") + ChatText.of(key.name()) + " (attempt "
                + key.number() + ") of policy " + ChatText.of(key.policy()) + " " + what + "."
                + news.previous().map(status -> " It was " + status + ".").orElse(""));
        lines.add("Opened by " + ChatText.of(attempt.signer())
                + (attempt.title().isEmpty() ? "" : ": " + ChatText.of(attempt.title())));
        if (attempt.status().equals("WAITING")) {
            lines.add("Missing: " + ChatText.of(attempt.missing()));
            lines.add("Deadline: " + seconds(attempt.deadlineMillis()));
        } else {
            lines.add("Reason: " + ChatText.of(attempt.reason()));
        }
        lines.add("<" + link + "|Open the " + key.kind() + ">");
        return new MessageBodies(key.kind() + "." + news.occasion().name().toLowerCase(Locale.ROOT), time, data, lines);
    }

    private static MessageBodies ofProposal(SeenProposal proposal, Instant time, String link) {
        ObjectNode data = Json.object().put("id", proposal.id()).put("proposer", proposal.proposer());
        proposal.actions().forEach(data.putArray("actions")::add);
        proposal.missing().forEach(data.putArray("missing")::add);
        data.put("expiryMillis", proposal.expiry().millis()).put("url", link);
        List<String> lines = List.of(
                "A proposal of member " + ChatText.of(proposal.proposer()) + " waits for your member's approval: "
                        + ChatText.of(proposal.actions()),
                "Missing: " + ChatText.of(proposal.missing()),
                "Deadline: " + seconds(proposal.expiry()),
                "Run `quorate proposal show " + proposal.id() + "`, or <" + link + "|open the dashboard>.");
        return new MessageBodies("proposal.waiting", time, data, lines);
    }

    private static MessageBodies ofThrottling(Notification.Throttled news, Instant time, String link) {
        ObjectNode data = Json.object()
                .put("origin", news.origin())
                .put("untilMillis", news.until().millis())
                .put("url", link);
        List<String> lines = List.of(
                ChatText.of(news.origin()) + " has caused too many messages, and no more of them are sent until "
                        + seconds(news.until())
                        + ". What still waits then is announced, but changes of status are not.",
                "<" + link + "|Open the dashboard>");
        return new MessageBodies("origin.throttled", time, data, lines);
    }

    /** Leaves no character that could end a link in a chat. */
    private static String encoded(String name) {
        return URLEncoder.encode(name, StandardCharsets.UTF_8)
                .replace("+", "%20")
                .replace("*", "%2A")
                .replace("%2F", "/");
    }

    private static Instant seconds(BlockTime time) {
        return Instant.ofEpochMilli(time.millis()).truncatedTo(ChronoUnit.SECONDS);
    }
}
