package io.quorate.apps.abci.cli;

import io.quorate.api.json.Json;
import io.quorate.apps.abci.core.AdapterFinding;
import io.quorate.apps.abci.process.ShellApplication;
import io.quorate.cli.devnet.DevnetProcess;
import io.quorate.node.errors.OperatorException;
import java.io.IOException;
import java.io.InputStream;
import java.net.Proxy;
import java.net.URI;
import java.net.URLConnection;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import tools.jackson.databind.JsonNode;

/**
 * An adapter that the devnet has started.
 *
 * @param output the file with its application's output
 * @param outputStart the bytes of earlier runs in that file
 */
record DevnetAdapter(String member, String url, DevnetProcess process, Path output, long outputStart) {
    private static final Duration PATIENCE = Duration.ofMinutes(2);
    private static final int POLL_MILLIS = 100;
    private static final int READ_MILLIS = 5_000;
    private static final int OUTPUT_LINES = 12;
    private static final Pattern ENDED = Pattern.compile(ShellApplication.ENDED + "\\d+(?=:)");

    /**
     * Waits for as long as the application makes progress, since it may have to replay a long log.
     *
     * @throws OperatorException if the adapter or the application ends, or the copy has stopped
     */
    void awaitReady() throws InterruptedException {
        long reached = 0;
        long since = System.nanoTime();
        String reason = "the adapter does not answer";
        while (System.nanoTime() - since < PATIENCE.toNanos()) {
            requireRunning();
            Optional<JsonNode> page = findings();
            if (page.isPresent()) {
                Optional<String> obstacle = obstacle(page.get().path("findings").path(0));
                if (obstacle.isEmpty()) {
                    return;
                }
                reason = obstacle.get();
                if (page.get().path("index").asLong() > reached) {
                    reached = page.get().path("index").asLong();
                    since = System.nanoTime();
                }
            }
            TimeUnit.MILLISECONDS.sleep(POLL_MILLIS);
        }
        throw failure("after " + PATIENCE.toSeconds() + " s, " + reason);
    }

    private void requireRunning() {
        Optional<OperatorException> exit = process.unexpectedExit();
        if (exit.isPresent()) {
            throw exit.get();
        }
        Matcher ended = ENDED.matcher(process.firstOutput());
        if (ended.find()) {
            throw failure(ended.group());
        }
    }

    /** What to wait for, by the most important finding. */
    private Optional<String> obstacle(JsonNode finding) {
        if (finding.isMissingNode()) {
            return Optional.empty();
        }
        AdapterFinding.Code code =
                AdapterFinding.Code.valueOf(finding.path("code").asString().toUpperCase(Locale.ROOT));
        String text = finding.path("text").asString();
        if (code == AdapterFinding.Code.APPLICATION_LOST) {
            return Optional.of(text + "; check that it listens at ABCI_ADDRESS, and speaks ABCI 2.0 without gRPC");
        }
        return switch (code.impact()) {
            case STOPPED -> throw failure(text + "; " + finding.path("remedy").asString());
            case NOT_READY -> Optional.of(text);
            case WARNING -> Optional.empty();
        };
    }

    private Optional<JsonNode> findings() {
        try {
            URLConnection connection = URI.create(url + "/findings").toURL().openConnection(Proxy.NO_PROXY);
            connection.setConnectTimeout(READ_MILLIS);
            connection.setReadTimeout(READ_MILLIS);
            try (InputStream in = connection.getInputStream()) {
                return Optional.of(Json.read(in.readAllBytes()));
            }
        } catch (IOException notYetServing) {
            return Optional.empty();
        }
    }

    private OperatorException failure(String reason) {
        return OperatorException.failure("the copy of " + member + " did not become ready: " + reason
                + ". With --keep or --base-path, the application's output stays in " + member + "-abci/"
                + output.getFileName() + ". It ends with: "
                + DevnetProcess.lastLines(output, outputStart, OUTPUT_LINES));
    }
}
