package io.quorate.node.dashboard;

import java.util.List;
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

    private static final String SCRIPT = "text/javascript; charset=utf-8";

    private static final List<String> SCRIPTS = List.of(
            "charts", "connection", "dom", "format", "governance", "history", "main", "request", "requests", "session", "signing", "tables", "verdict");

    private final Map<String, HttpAnswer> answers;

    private Dashboard(Map<String, HttpAnswer> answers) {
        this.answers = Map.copyOf(answers);
    }

    /** Reads all files from the class path. */
    public static Dashboard load() {
        Map<String, HttpAnswer> answers = new TreeMap<>();
        answers.put("/", answer("index.html", "text/html; charset=utf-8"));
        answers.put("/dashboard/dashboard.css", answer("dashboard.css", "text/css; charset=utf-8"));
        answers.put("/dashboard/icon.svg", answer("icon.svg", "image/svg+xml"));
        SCRIPTS.forEach(name -> answers.put("/dashboard/" + name + ".js", answer(name + ".js", SCRIPT)));
        return new Dashboard(answers);
    }

    private static HttpAnswer answer(String resource, String contentType) {
        return HttpAnswer.of(HttpResponseStatus.OK, contentType, read(resource))
                .with("Content-Security-Policy", POLICY)
                .with("X-Frame-Options", "DENY")
                .with("Cross-Origin-Opener-Policy", "same-origin")
                .with("Cross-Origin-Resource-Policy", "same-origin")
                .with("Referrer-Policy", "no-referrer");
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
