package io.quorate.network.http;

import io.netty.handler.codec.http.HttpResponseStatus;
import java.nio.charset.StandardCharsets;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;

/** An HTTP response. The body is shared, never copied. */
public final class HttpAnswer {
    /** The content type of JSON. */
    public static final String JSON = "application/json";

    private final HttpResponseStatus status;
    private final String contentType;
    private final byte[] body;
    private final Map<String, String> headers;
    private final Runnable finished;

    private HttpAnswer(
            HttpResponseStatus status,
            String contentType,
            byte[] body,
            Map<String, String> headers,
            Runnable finished) {
        this.status = status;
        this.contentType = contentType;
        this.body = body;
        this.headers = headers;
        this.finished = finished;
    }

    /** A response with a body of the given content type. */
    public static HttpAnswer of(HttpResponseStatus status, String contentType, byte[] body) {
        return new HttpAnswer(status, contentType, body, Map.of(), () -> {});
    }

    /** A plain-text response of one line. */
    public static HttpAnswer text(HttpResponseStatus status, String line) {
        byte[] body = (line + "\n").getBytes(StandardCharsets.UTF_8);
        return new HttpAnswer(status, "text/plain; charset=utf-8", body, Map.of(), () -> {});
    }

    /** A JSON response. */
    public static HttpAnswer json(HttpResponseStatus status, byte[] document) {
        return new HttpAnswer(status, JSON, document, Map.of(), () -> {});
    }

    /** A response without a body. */
    public static HttpAnswer empty(HttpResponseStatus status) {
        return new HttpAnswer(status, "", new byte[0], Map.of(), () -> {});
    }

    /** A copy with one more header. */
    public HttpAnswer with(String name, String value) {
        Map<String, String> more = new LinkedHashMap<>(headers);
        more.put(name, value);
        return new HttpAnswer(status, contentType, body, Collections.unmodifiableMap(more), finished);
    }

    /** A copy with a callback that runs when the response was written or can no longer be written. */
    public HttpAnswer whenFinished(Runnable callback) {
        return new HttpAnswer(status, contentType, body, headers, callback);
    }

    Runnable finished() {
        return finished;
    }

    HttpResponseStatus status() {
        return status;
    }

    String contentType() {
        return contentType;
    }

    byte[] body() {
        return body;
    }

    Map<String, String> headers() {
        return headers;
    }
}
