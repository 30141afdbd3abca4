package io.quorate.apps.decisions.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.node.rpc.FakeNode;
import io.quorate.node.rpc.RpcHarness;
import io.quorate.node.rpc.TestSocket;
import io.quorate.protocol.port.Application.Event;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/** The topic {@code decisions} of {@code subscribe}. */
class DecisionTopicTest {
    @TempDir
    Path directory;

    private static Event event(String name, String... fields) {
        TreeMap<String, String> sorted = new TreeMap<>();
        for (int i = 0; i < fields.length; i += 2) {
            sorted.put(fields[i], fields[i + 1]);
        }
        return new Event(name, sorted);
    }

    private static void seal(FakeNode node, Event... events) {
        node.seal(List.of(), List.of(), List.of(events));
    }

    @Test
    void eventsOfDecisionsHaveNumbersAsJsonNumbers() {
        try (RpcHarness rpc = new RpcHarness(directory);
                TestSocket all = new TestSocket(rpc.server.address());
                TestSocket one = new TestSocket(rpc.server.address())) {
            all.call("subscribe", "['decisions']");
            one.call("subscribe", "{'topic':'decisions','decision':'b'}");
            Event other = event("quorum.decision.made", "decision", "a", "value", "7", "voteCount", "2", "quorum", "2");
            Event wanted =
                    event("quorum.decision.made", "decision", "b", "value", "x", "voteCount", "3", "quorum", "2");
            seal(rpc.node, other, event("epoch.ended"), wanted);
            JsonNode first = all.notification();
            assertThat(first.at("/event/name").stringValue()).isEqualTo("quorum.decision.made");
            assertThat(first.at("/event/decision").stringValue()).isEqualTo("a");
            assertThat(first.at("/event/value").stringValue())
                    .as("a string that looks like a number")
                    .isEqualTo("7");
            assertThat(first.at("/event/voteCount").intValue()).isEqualTo(2);
            assertThat(first.at("/event/quorum").intValue()).isEqualTo(2);
            assertThat(all.notification().get("index").intValue()).isEqualTo(1);
            assertThat(one.notification().at("/event/decision").stringValue()).isEqualTo("b");
        }
    }

    /** With the real ledger, to check that the names of its events match the filter. */
    @Test
    void eventsOfTheRealLedgerAreSent() {
        try (RpcHarness rpc = new RpcHarness(directory).withLedger();
                TestSocket socket = new TestSocket(rpc.server.address())) {
            socket.call("subscribe", "{'topic':'decisions','fromHeight':0}");
            rpc.result("system.register", "['a']");
            rpc.result("system.quorum.vote", "['a', 'lunch', 'soup', 1]");
            List<String> names = new ArrayList<>();
            JsonNode received;
            do {
                received = socket.notification();
                names.add(received.at("/event/name").stringValue());
            } while (!names.contains("quorum.decision.made"));
            assertThat(names).contains("quorum.vote.cast");
            assertThat(received.at("/event/decision").stringValue()).isEqualTo("lunch");
            assertThat(received.at("/event/value").stringValue()).isEqualTo("soup");
            assertThat(received.at("/event/voteCount").intValue()).isEqualTo(1);
            assertThat(received.at("/event/quorum").intValue()).isEqualTo(1);
            assertThat(received.get("height").intValue()).isEqualTo(2);
        }
    }

    @Test
    void theFilterIsTheFourthParameterAndOnlyValidForThisTopic() {
        try (RpcHarness rpc = new RpcHarness(directory);
                TestSocket socket = new TestSocket(rpc.server.address())) {
            assertThat(socket.call("subscribe", "['blocks',null,null,'d']")
                            .at("/error/message")
                            .stringValue())
                    .isEqualTo("parameter \"decision\" is only valid for the topic decisions");
        }
    }
}
