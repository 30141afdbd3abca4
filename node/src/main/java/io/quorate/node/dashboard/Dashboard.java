package io.quorate.node.dashboard;

import io.netty.handler.codec.http.HttpResponseStatus;
import io.quorate.network.http.HttpAnswer;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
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
            "trusted-types worker",
            "require-trusted-types-for 'script'");

    private static final String SCRIPT = "text/javascript; charset=utf-8";

    private static final List<String> SCRIPTS = List.of(
            "ballots",
            "blocks",
            "charts",
            "connection",
            "demo",
            "digest",
            "dom",
            "files",
            "format",
            "governance",
            "history",
            "main",
            "passkey",
            "receipt",
            "request",
            "requests",
            "session",
            "signing",
            "sshsig",
            "tables",
            "verdict");

    private final Map<String, HttpAnswer> answers;

    private Dashboard(Map<String, HttpAnswer> answers) {
        this.answers = Collections.unmodifiableMap(new HashMap<>(answers));
    }

    /** Reads all files from the class path. */
    public static Dashboard load() {
        Map<String, HttpAnswer> answers = new TreeMap<>();
        answers.put("/", answer("index.html", "text/html; charset=utf-8"));
        answers.put("/dashboard/dashboard.css", answer("dashboard.css", "text/css; charset=utf-8"));
        answers.put("/dashboard/icon.svg", answer("icon.svg", "image/svg+xml"));
        SCRIPTS.forEach(name -> answers.put("/dashboard/" + name + ".js", answer(name + ".js", SCRIPT)));
        answers.put("/dashboard/sha256.js", answer(webJar("js-sha256") + "/src/sha256.js", SCRIPT));
        return new Dashboard(answers);
    }

    /** The directory of a library's files, whose name has the version that the build has chosen. */
    private static String webJar(String artifact) {
        Properties pom = new Properties();
        try {
            pom.load(new ByteArrayInputStream(read("/META-INF/maven/org.webjars.npm/" + artifact + "/pom.properties")));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return "/META-INF/resources/webjars/" + artifact + "/" + pom.getProperty("version");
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
