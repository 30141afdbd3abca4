package io.quorate.cli.bench;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;

import io.quorate.cli.bench.FakeRpcServer.Answering;
import io.quorate.client.RpcConnection;
import io.quorate.client.TransactionBuilder;
import io.quorate.crypto.keystore.DevelopmentKeys;
import io.quorate.modules.values.KvCalls;
import io.quorate.node.config.Chains;
import io.quorate.protocol.types.BlockTime;
import io.quorate.protocol.types.Bytes;
import io.quorate.protocol.types.Transaction;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class RpcLinkTest {
    private static final Transaction TRANSACTION = new TransactionBuilder(
                    Chains.load("local").chain(), new BlockTime(1))
            .add(KvCalls.put("k", Bytes.ofText("v")))
            .sign(DevelopmentKeys.ALICE.operator().signer());

    private final FakeRpcServer node = new FakeRpcServer();

    RpcLinkTest() throws IOException {}

    @AfterEach
    void stop() {
        node.close();
    }

    /** Sends one transaction, which must end exactly once, and returns the kind of its outcome. */
    private static String send(FakeRpcServer... servers) {
        BlockingQueue<Runnable> loop = new LinkedBlockingQueue<>();
        List<RpcConnection.Node> nodes = Stream.of(servers)
                .map(server -> new RpcConnection.Node(server.url(), Optional.empty()))
                .toList();
        RpcLink link = RpcLink.submitting(loop::add, () -> TRANSACTION, nodes, 1, Duration.ofMinutes(1));
        List<TransactionOutcome> ended = new ArrayList<>();

        link.send(ended::add);
        assertThat(link.free()).isFalse();
        while (ended.isEmpty() || !loop.isEmpty()) {
            assertDoesNotThrow(loop::take).run();
        }

        assertThat(link.free()).isTrue();
        assertThat(ended).hasSize(1);
        return ended.get(0) instanceof TransactionOutcome.Failed failed ? failed.kind() : "FINAL";
    }

    private String outcomeOf(String answer) {
        node.answer(new Answering.Text(200, answer.replace('\'', '"')));
        return send(node);
    }

    private static String result(String members) {
        return "{'result':{'id':'" + TRANSACTION.id() + "'," + members + "}}";
    }

    private static String failed(String code) {
        return result(
                "'status':'EXECUTED','height':7,'receipt':{'ok':false,'operation':0,'module':'kv','details':'','code':'"
                        + code + "'}");
    }

    @Test
    void aTransactionGoesToTheNextNodeIfOneIsAwayAndFailsIfAllAre() throws IOException {
        try (FakeRpcServer second = new FakeRpcServer()) {
            node.answer(new Answering.Text(503, "stopping"));
            assertThat(send(node, second)).isEqualTo("FINAL");

            second.answer(new Answering.Closing());
            assertThat(send(node, second)).isEqualTo("CONNECTION_LOST");
        }
    }

    @Test
    void refusedFailedAndLateTransactionsAreFailures() {
        assertThat(outcomeOf("{'error':{'code':-32001,'data':{'code':'MEMPOOL_FULL'}}}"))
                .isEqualTo("MEMPOOL_FULL");
        assertThat(outcomeOf("{'error':{'code':-32005}}")).isEqualTo("OVERLOADED");
        assertThat(outcomeOf(failed("NOT_OWNER"))).isEqualTo("NOT_OWNER");
        assertThat(outcomeOf(result("'status':'PENDING'"))).isEqualTo("NOT_FINAL_IN_TIME");
        assertThat(outcomeOf(result("'status':'EXECUTED'"))).isEqualTo("ALREADY_EXECUTED");
        assertThat(outcomeOf(result("'status':'EXPIRED'"))).isEqualTo("EXPIRED");
    }

    @Test
    void malformedAnswersAreCountedAsErrors() {
        for (String answer : List.of(
                "",
                "null",
                "5",
                "[",
                "{}",
                "[]",
                "{'result':5}",
                "{'result':{}}",
                "{'result':{'id':7}}",
                "{'error':{'code':'x','data':5}}",
                "{'error':[]}",
                result("'status':'EXECUTED','height':7,'receipt':{'ok':'yes'}"),
                failed("<b>"),
                "[".repeat(5_000))) {
            assertThat(outcomeOf(answer)).as(answer).isEqualTo("MALFORMED_ANSWER");
        }
    }

    @Test
    void withRandomAnswersEveryTransactionEndsOnce() {
        Random random = new Random(77);
        for (int i = 0; i < 200; i++) {
            char[] answer = failed("NOT_OWNER").toCharArray();
            for (int flips = random.nextInt(6); flips > 0; flips--) {
                answer[random.nextInt(answer.length)] = (char) random.nextInt(256);
            }
            assertThat(outcomeOf(new String(answer))).isNotEqualTo("FINAL");
        }
    }

    @Test
    void transactionsThatWaitForAStalledNodeNeedNoThreads() throws IOException {
        int count = 300;
        ThreadMXBean threads = ManagementFactory.getThreadMXBean();
        int before = threads.getThreadCount();
        ExecutorService loop = Executors.newSingleThreadExecutor();
        List<Socket> accepted = new ArrayList<>();
        try (ServerSocket stalled = new ServerSocket(0, count, InetAddress.getLoopbackAddress())) {
            stalled.setSoTimeout(60_000);
            RpcConnection.Node target =
                    new RpcConnection.Node("http://127.0.0.1:" + stalled.getLocalPort(), Optional.empty());
            RpcLink link = RpcLink.submitting(loop, () -> TRANSACTION, List.of(target), count, Duration.ofMinutes(1));
            loop.execute(() -> {
                while (link.free()) {
                    link.send(outcome -> {});
                }
            });
            while (accepted.size() < count) {
                Socket socket = stalled.accept();
                accepted.add(socket);
                assertThat(socket.getInputStream().read()).isEqualTo('P');
            }

            // Of the 32 threads that the process may have, half are left to Java itself.
            assertThat(threads.getThreadCount() - before).isLessThanOrEqualTo(16);
        } finally {
            loop.shutdownNow();
            for (Socket socket : accepted) {
                socket.close();
            }
        }
    }
}
