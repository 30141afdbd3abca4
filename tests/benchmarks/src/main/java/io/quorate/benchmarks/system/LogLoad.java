package io.quorate.benchmarks.system;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.time.Duration;
import java.util.Base64;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicLong;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Calls one node over plain HTTP and proves nothing, so that it leaves the processors to the node. Thread-safe. */
final class LogLoad implements AutoCloseable {
    static final String LOG = "validator-1/load";

    /** The entries of one call. Only the first has a key. */
    static final int BATCH = 2_500;

    private static final int KEYS = 100;
    private static final int CALLS_UNDER_WAY = 4;
    private static final Duration RETRY = Duration.ofMillis(200);

    private final HttpClient http =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    private final String producer = "auto:" + (System.currentTimeMillis() / 1_000 + 43_200) + ":0123456789abcdef";
    private final AtomicLong numbered = new AtomicLong();
    private final URI url;
    private final String token;

    LogLoad(ValidatorHome node) throws IOException {
        this.url = URI.create(node.url());
        this.token = Files.readString(node.basePath().resolve("rpc-token")).strip();
    }

    /** Appends entries of 100 random characters, until the log has so many. */
    void appendUpTo(long total) throws IOException, InterruptedException {
        Parallel.run(CALLS_UNDER_WAY, _ -> {
            for (long previous = next(total); previous < total; previous = next(total)) {
                append(previous);
            }
        });
    }

    private long next(long total) {
        return numbered.getAndUpdate(last -> last < total ? last + BATCH : last);
    }

    private void append(long previous) throws IOException, InterruptedException {
        byte[] random = new byte[75 * BATCH];
        ThreadLocalRandom.current().nextBytes(random);
        String text = Base64.getEncoder().encodeToString(random);
        for (int done = 0; done < BATCH; ) {
            StringBuilder entries = new StringBuilder();
            for (int at = done; at < BATCH; at++) {
                entries.append(at == 0 ? "{\"entryKey\":\"" + previous / BATCH % KEYS + "\"," : at == done ? "{" : ",{")
                        .append("\"data\":\"")
                        .append(text, 100 * at, 100 * at + 100)
                        .append("\"}");
            }
            String answer = post(
                    "log.appendBatch",
                    String.format(
                            Locale.ROOT,
                            "{\"log\":\"%s\",\"producer\":\"%s\",\"previous\":%d,\"entries\":[%s]}",
                            LOG,
                            producer,
                            previous + done,
                            entries));
            int placed = answer.split("\"index\"", -1).length - 1;
            if (placed == 0) {
                if (!answer.contains("retry") && !answer.contains("txId")) {
                    throw new IOException(answer);
                }
                Thread.sleep(RETRY.toMillis());
            }
            done += placed;
        }
    }

    JsonNode call(String method, Map<String, ?> parameters) throws IOException, InterruptedException {
        JsonNode answer =
                JsonMapper.shared().readTree(post(method, JsonMapper.shared().writeValueAsString(parameters)));
        if (!answer.has("result")) {
            throw new IOException(method + " has failed: " + answer);
        }
        return answer.required("result");
    }

    private String post(String method, String parameters) throws IOException, InterruptedException {
        return http.send(
                        HttpRequest.newBuilder(url)
                                .header("Authorization", "Bearer " + token)
                                .header("Content-Type", "application/json")
                                .POST(BodyPublishers.ofString("{\"jsonrpc\":\"2.0\",\"id\":1,\"method\":\"" + method
                                        + "\",\"params\":" + parameters + "}"))
                                .build(),
                        BodyHandlers.ofString())
                .body();
    }

    @Override
    public void close() {
        http.shutdownNow();
    }
}
