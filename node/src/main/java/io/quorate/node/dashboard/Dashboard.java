package io.quorate.node.dashboard;

import io.netty.handler.codec.http.HttpResponseStatus;
import io.quorate.network.http.HttpAnswer;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** Serves the dashboard's static files from memory. Immutable. */
public final class Dashboard {
    /** The page loads only its own files, has no inline script or style, and cannot be framed. */
    private static final String POLICY = String.join(
            "; ",
            "default-src 'none'",
            "script-src 'self'",
            "style-src 'self'",
            "img-src 'self'",
            "connect-src 'self'",
            "base-uri 'none'",
            "form-action 'none'",
            "frame-ancestors 'none'",
            "require-trusted-types-for 'script'");

    private static final String HTML = "text/html; charset=utf-8";
    private static final String SCRIPT = "text/javascript; charset=utf-8";

    private record File(String name, String contentType) {}

    private static final Map<String, File> FILES = Map.ofEntries(
            Map.entry("/", new File("index.html", HTML)),
            Map.entry("/dashboard/dashboard.css", new File("dashboard.css", "text/css; charset=utf-8")),
            Map.entry("/dashboard/icon.svg", new File("icon.svg", "image/svg+xml")),
            Map.entry("/dashboard/main.js", new File("main.js", SCRIPT)),
            Map.entry("/dashboard/connection.js", new File("connection.js", SCRIPT)),
            Map.entry("/dashboard/history.js", new File("history.js", SCRIPT)),
            Map.entry("/dashboard/charts.js", new File("charts.js", SCRIPT)),
            Map.entry("/dashboard/tables.js", new File("tables.js", SCRIPT)),
            Map.entry("/dashboard/governance.js", new File("governance.js", SCRIPT)),
            Map.entry("/dashboard/requests.js", new File("requests.js", SCRIPT)),
            Map.entry("/dashboard/request.js", new File("request.js", SCRIPT)),
            Map.entry("/dashboard/signing.js", new File("signing.js", SCRIPT)),
            Map.entry("/dashboard/dom.js", new File("dom.js", SCRIPT)),
            Map.entry("/dashboard/format.js", new File("format.js", SCRIPT)),
            Map.entry("/dashboard/verdict.js", new File("verdict.js", SCRIPT)));

    private final Map<String, HttpAnswer> answers;

    private Dashboard(Map<String, HttpAnswer> answers) {
        this.answers = Map.copyOf(answers);
    }

    /** Reads all files from the class path. */
    public static Dashboard load() {
        Map<String, HttpAnswer> answers = new TreeMap<>();
        FILES.forEach((path, file) -> answers.put(
                path,
                HttpAnswer.of(HttpResponseStatus.OK, file.contentType(), read(file.name()))
                        .with("Content-Security-Policy", POLICY)
                        .with("Cross-Origin-Resource-Policy", "same-origin")
                        .with("Referrer-Policy", "no-referrer")));
        return new Dashboard(answers);
    }

    private static byte[] read(String name) {
        try (InputStream file = Dashboard.class.getResourceAsStream(name)) {
            if (file == null) {
                throw new IllegalStateException("dashboard file missing from the class path: " + name);
            }
            return file.readAllBytes();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** The response for a request path; empty if the dashboard has no such file. */
    public Optional<HttpAnswer> at(String path) {
        return Optional.ofNullable(answers.get(path));
    }
}
