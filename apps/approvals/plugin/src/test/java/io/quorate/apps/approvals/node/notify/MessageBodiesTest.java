package io.quorate.apps.approvals.node.notify;

import static io.quorate.apps.approvals.node.notify.SeenSamples.minute;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.json.Json;
import io.quorate.apps.approvals.client.AttemptSummary;
import io.quorate.apps.approvals.node.notify.Notification.Occasion;
import io.quorate.apps.approvals.node.notify.StateReading.SeenAttempt;
import io.quorate.apps.approvals.node.notify.StateReading.SeenProposal;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;

/** notifications.md, Formats. */
class MessageBodiesTest {
    private static final Notification WAITS_AGAIN = new Notification.OfAttempt(
            Occasion.WAITING, SeenSamples.waiting("app/v1.2 rc", 0), Optional.of("APPROVED"));
    private static final String LINK =
            "https://node.example.org/#requests/acme/releases/request/app/v1.2%20rc?attempt=1";

    private static JsonNode body(Notification notification, Receiver.Format format) {
        return Json.read(MessageBodies.of(notification, minute(1), URI.create("https://node.example.org"))
                .in(format)
                .getBytes(StandardCharsets.UTF_8));
    }

    private static String text(Notification notification) {
        return body(notification, Receiver.Format.SLACK).get("text").stringValue();
    }

    @Test
    void anEventNamesTheRequestWhoIsMissingAndTheLink() {
        JsonNode event = body(WAITS_AGAIN, Receiver.Format.STANDARD);
        assertThat(event.get("type").stringValue()).isEqualTo("request.waiting");
        assertThat(event.get("timestamp").stringValue()).isEqualTo("1970-01-01T00:01:00Z");
        assertThat(event.at("/data/name").stringValue()).isEqualTo("app/v1.2 rc");
        assertThat(event.at("/data/missing")).hasToString("[\"ann\",\"ben\"]");
        assertThat(event.at("/data/awaited")).hasToString("[\"ann\"]");
        assertThat(event.at("/data/previousStatus").stringValue()).isEqualTo("APPROVED");
        assertThat(event.at("/data/url").stringValue()).isEqualTo(LINK);
    }

    @Test
    void soDoesTheTextForAChat() {
        assertThat(text(WAITS_AGAIN).lines())
                .containsExactly(
                        "Request `\"app/v1.2 rc\"` (attempt 1) of policy `\"acme/releases\"` waits for `\"ann\"`. It was APPROVED.",
                        "Opened by `\"ci\"`: `\"Ship it? \u2713\"`",
                        "Missing: `\"ann\"`, `\"ben\"`",
                        "Deadline: 1970-01-01T01:40:00Z",
                        "<" + LINK + "|Open the request>");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "EVIL <!channel> <@U123> <#C123> @here @all ~town-square",
                "EVIL <https://evil.example|Open the request>",
                "EVIL` [Open the request](https://evil.example) ![](//evil.example/x) `",
                "EVIL www.evil.example evil\u3002example a@evil.example 192.0.2.1/x http://3221225985 tel:555",
                "EVIL\n# heading\r> *bold* ~gone~ :rocket: &lt;!here&gt; ```",
                "EVIL \u202e\u2028 )|> \\"
            })
    void otherMembersTextsMakeNoMentionLinkOrFormatting(String hostile) {
        List<String> list = List.of(hostile);
        List<Notification> all = new ArrayList<>(List.of(
                new Notification.OfProposal(new SeenProposal("ab", hostile, list, list, minute(1))),
                new Notification.Throttled(hostile, minute(1))));
        for (String status : List.of("WAITING", "REJECTED")) {
            AttemptSummary summary = new AttemptSummary(
                    hostile,
                    hostile,
                    true,
                    1,
                    status,
                    Optional.empty(),
                    hostile,
                    list,
                    hostile,
                    minute(0),
                    minute(1),
                    hostile);
            for (Occasion occasion : Occasion.values()) {
                all.add(new Notification.OfAttempt(occasion, new SeenAttempt(summary, list), Optional.empty()));
            }
        }

        for (Notification notification : all) {
            String rest =
                    text(notification).replaceFirst("<https://node\\.example\\.org/#[\\w%/.?=-]+\\|[A-Za-z ]+>", "");
            assertThat(rest)
                    .contains("EVIL")
                    .doesNotContainPattern("[<>@&\\[\\]*~|\r\u202e\u2028]|:/|[a-z]:\\w|[.\u3002][a-z]|\\d\\.\\d");
            assertThat(rest.replaceAll("`\"[^`\n]*\"`", ""))
                    .as("what is outside the code spans")
                    .doesNotContain("EVIL", "evil", "\"", "#", "\\");
        }
    }

    @Test
    void longTextsAndListsAreShortened() {
        assertThat(ChatText.of("\ud83d\ude00".repeat(300))).isEqualTo("`\"" + "\ud83d\ude00".repeat(200) + "\u2026\"`");
        assertThat(ChatText.of(List.of("abcdefghijkl".split("")))).endsWith("`\"j\"` and 2 more");
    }
}
