package io.quorate.cli.status;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.quorate.api.rpc.ConsensusAnswers.ConsensusReport;
import io.quorate.api.rpc.ConsensusAnswers.Health;
import io.quorate.api.rpc.ConsensusAnswers.Validators;
import io.quorate.api.rpc.NodeAnswers.Peers;
import io.quorate.cli.PartialAnswers;
import io.quorate.cli.terminal.CliJson;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class TopCommandTest {
    private static final String VALIDATORS = """
            {"validators": [
              {"index": 0, "name": "alice", "publicKey": "aa", "power": 1, "lastVote": {"agoMillis": 120}},
              {"index": 1, "name": "bob", "publicKey": "bb", "power": 1, "lastVote": {"agoMillis": 45000}},
              {"index": 2, "name": "charlie", "publicKey": "cc", "power": 1}]}""";
    private static final String PEERS = """
            {"peers": [
              {"id": "1", "consensusKey": "bb", "direction": "inbound", "finalizedHeight": 9, "bytesIn": 999, "bytesOut": 1500},
              {"id": "3", "consensusKey": "cc", "direction": "outbound", "silentMillis": 15000, "finalizedHeight": 8, "bytesIn": 1, "bytesOut": 1},
              {"id": "2", "direction": "outbound", "finalizedHeight": 3, "bytesIn": 1, "bytesOut": 1}]}""";

    private static JsonNode parse(String json) throws IOException {
        return CliJson.mapper().readTree(json);
    }

    private static TopCommand.Reading at(long seconds, long height) throws IOException {
        JsonNode state = parse("""
                {"self": {"index": 0, "name": "alice"}, "finalizedHeight": %d, "epoch": 2, "view": 7,
                 "leader": {"index": 1, "name": "bob"}, "waitingFor": "the proposal", "pendingTransactions": 4}""".formatted(height));
        return new TopCommand.Reading(
                TimeUnit.SECONDS.toNanos(seconds),
                PartialAnswers.parse(state, ConsensusReport.class),
                PartialAnswers.parse(parse(VALIDATORS), Validators.class),
                PartialAnswers.parse(parse(PEERS), Peers.class),
                PartialAnswers.parse(parse("{\"signing\": \"SIGNING\"}"), Health.class));
    }

    @Test
    void connectedAndVotingAreShownSeparately() throws IOException {
        List<String> lines = TopCommand.lines("http://node", at(12, 30), Optional.of(at(10, 20)));
        assertThat(lines)
                .containsExactly(
                        "alice at http://node",
                        "height 30, 5.0 blocks/s, 4 pending transactions",
                        "epoch 2, view 7, leader bob, waiting for the proposal",
                        "",
                        "validator          power      last vote connected    height  received      sent",
                        "alice                  1      0.1 s ago self             30",
                        "bob                    1     45.0 s ago inbound           9     999 B    1.5 kB",
                        "charlie                1        not yet no                8       1 B       1 B",
                        "and 1 other peers: see quorate peers");
    }

    @Test
    void byteCountsAreAbbreviated() {
        assertThat(List.of(0L, 999L, 1_000L, 999_949L, 999_950L, 12_345_678L, Long.MAX_VALUE))
                .extracting(PeersCommand::bytes)
                .containsExactly("0 B", "999 B", "1.0 kB", "999.9 kB", "1.0 MB", "12.3 MB", "9.2 EB");
    }
}
