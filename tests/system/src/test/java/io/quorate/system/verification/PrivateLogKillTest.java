package io.quorate.system.verification;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.node.cluster.InProcessCluster;
import io.quorate.sdk.Log;
import io.quorate.sdk.LogConsumer;
import io.quorate.sdk.ProvenEntry;
import io.quorate.sdk.Quorate;
import io.quorate.system.support.MemberProcess;
import io.quorate.system.support.Rpc;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** private-logs.md: the entries of a writer arrive once and in order, although its node is killed and the readers change. */
class PrivateLogKillTest {
    private static final String LOG = "alice/+events";
    private static final int ROUND = 1_500;

    @AutoClose
    private InProcessCluster cluster;

    private void share(String... readers) throws InterruptedException {
        new Rpc(cluster.node("alice"))
                .awaitResult(
                        "log.share",
                        Map.of(
                                "log",
                                LOG,
                                "writers",
                                List.of("bob"),
                                "readers",
                                List.of(readers),
                                "retentionMillis",
                                1_000));
    }

    /** Every fifth hundred of entries has ids, and the others are a producer's. */
    private static void append(Log log, int from) {
        for (int number = from; number < from + ROUND; number++) {
            var _ = number / 100 % 5 == 0 ? log.append("id-" + number, "" + number) : log.append("" + number);
        }
    }

    @Test
    void eachEntryArrivesOnce(@TempDir Path directory) throws Exception {
        cluster = InProcessCluster.in(directory)
                .validators("alice", "bob", "charlie")
                .prepare();
        cluster.start("alice");
        cluster.start("charlie");
        try (MemberProcess bob = new MemberProcess(cluster, "bob")) {
            bob.start();
            bob.client().awaitHeight(1);
            share("charlie");
            bob.client().awaitHeight(cluster.node("alice").head().height().number());
            try (Quorate writer = Quorate.builder()
                    .urls(bob.client().url().toString())
                    .genesis(cluster.genesis())
                    .timeout(Duration.ofMinutes(2))
                    .build()) {
                Log log = writer.log(LOG);
                append(log, 0);
                share();
                append(log, ROUND);
                long half = log.append("middle", "" + 2 * ROUND).join().index();
                append(log, (int) half);
                bob.process().kill();
                share("charlie");
                bob.start();
                writer.flush();

                LogConsumer consumer = log.follow();
                List<String> texts = new ArrayList<>();
                for (List<ProvenEntry> page = consumer.poll(Duration.ZERO);
                        !page.isEmpty();
                        page = consumer.poll(Duration.ZERO)) {
                    page.forEach(entry -> texts.add(entry.text()));
                }
                assertThat(texts)
                        .isEqualTo(IntStream.rangeClosed(0, 3 * ROUND)
                                .mapToObj(String::valueOf)
                                .toList());
                assertThat(log.details().generation()).contains(3L);
            }
        }
    }
}
