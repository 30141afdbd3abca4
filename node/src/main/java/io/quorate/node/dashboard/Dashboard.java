package io.quorate.node.dashboard;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.netty.handler.codec.http.HttpResponseStatus;
import io.quorate.network.http.HttpAnswer;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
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
            "trusted-types worker",
            "require-trusted-types-for 'script'");

    private static final String HTML = "text/html; charset=utf-8";

    private static final List<String> FILES = List.of(
            "blocks.js",
            "charts.js",
            "connection.js",
            "dashboard.css",
            "dom.js",
            "evidence.js",
            "findings.js",
            "focus.js",
            "format.js",
            "governance.js",
            "history.js",
            "icon.svg",
            "main.js",
            "member.js",
            "pages.js",
            "participation.js",
            "patch.js",
            "position.js",
            "proposal.js",
            "receipts.js",
            "search.js",
            "session.js",
            "tables.js",
            "text.js",
            "unseen.js",
            "verdict.js");

    /** Generated in sdk/typescript. It is served as a download, so that it stays outside the origin that holds tokens. */
    private static final String VERIFIER = "quorate-verify.html";

    private final Map<String, HttpAnswer> answers;

    private Dashboard(Map<String, HttpAnswer> answers) {
        this.answers = Collections.unmodifiableMap(new HashMap<>(answers));
    }

    /**
     * Reads all files from the class path.
     *
     * @param parts those of the applications, in the order in which they appear on the page
     * @throws IllegalStateException if a file is missing or of an unknown type, or markup names no slot of the page
     */
    public static Dashboard load(List<DashboardPart> parts) {
        Map<String, HttpAnswer> answers = new TreeMap<>();
        FILES.forEach(file -> answers.put("/dashboard/" + file, answer(typeOf(file), read(file))));
        for (DashboardPart part : parts) {
            part.files()
                    .forEach((file, resource) -> answers.put(part.path(file), answer(typeOf(file), read(resource))));
        }
        answers.put(
                "/dashboard/" + VERIFIER,
                answer(HTML, read(VERIFIER)).with("Content-Disposition", "attachment; filename=" + VERIFIER));
        answers.put("/", answer(HTML, page(parts).getBytes(UTF_8)));
        return new Dashboard(answers);
    }

    static String page(List<DashboardPart> parts) {
        String page = new String(read("index.html"), UTF_8);
        for (DashboardPart part : parts) {
            page = fillSlots(page, part.path("slots.html"));
        }
        return page;
    }

    /** The node inserts the markup, because the policy lets no script parse any. */
    private static String fillSlots(String page, String resource) {
        String filled = page;
        for (String section : new String(read(resource), UTF_8).strip().split("(?=<!-- slot: )", -1)) {
            String slot = section.split("(?<=-->)|\\R", 2)[0];
            if (!slot.endsWith("-->") || !page.contains(slot)) {
                throw new IllegalStateException(
                        resource + " has " + slot
                                + " where a slot must be named: write <!-- slot: NAME --> with head, links, applications or pages");
            }
            filled = filled.replace(slot, section.substring(slot.length()) + slot);
        }
        return filled;
    }

    private static String typeOf(String file) {
        return switch (file.substring(file.lastIndexOf('.') + 1)) {
            case "js" -> "text/javascript; charset=utf-8";
            case "css" -> "text/css; charset=utf-8";
            case "svg" -> "image/svg+xml";
            default -> throw new IllegalStateException("dashboard file " + file + " must end in .js, .css or .svg");
        };
    }

    private static HttpAnswer answer(String contentType, byte[] content) {
        return HttpAnswer.of(HttpResponseStatus.OK, contentType, content)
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
