package io.quorate.apps.approvals.node.notify;

import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Base64;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;

/** A webhook on the loopback address that records what is posted to it. Every answer names a URL to redirect to. */
public final class TestReceiver implements AutoCloseable {
    public static final String PATH = "/hooks/confidential";
    public static final String SECRET = "whsec_"
            + Base64.getEncoder().encodeToString("thirty-two bytes that are secret".getBytes(StandardCharsets.UTF_8));

    /** A request, and the status with which it was answered. The names of headers are in lower case. */
    public record Post(Map<String, List<String>> headers, String body, int status) {
        public String id() {
            return headers.get("webhook-id").get(0);
        }
    }

    private final HttpServer server;
    private final BlockingQueue<Post> posts = new LinkedBlockingQueue<>();
    private volatile int status = 200;
    private volatile Optional<String> rejected = Optional.empty();

    public TestReceiver() throws IOException {
        server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext("/", exchange -> {
            Map<String, List<String>> headers = new TreeMap<>();
            exchange.getRequestHeaders().forEach((name, values) -> headers.put(name.toLowerCase(Locale.ROOT), values));
            String body = new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8);
            Post post = new Post(headers, body, rejected.filter(body::contains).isPresent() ? 400 : status);
            posts.add(post);
            exchange.getResponseHeaders().add("Location", "/elsewhere");
            exchange.sendResponseHeaders(post.status(), -1);
            exchange.close();
        });
        server.start();
    }

    /** Writes a private webhooks file. */
    public static Path file(Path directory, String content) throws IOException {
        Path file = Files.writeString(directory.resolve("webhooks.toml"), content);
        return Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rw-------"));
    }

    /** The section of a webhooks file for a receiver on a port of the loopback address. */
    public static String section(String name, String format, int port) {
        return "[" + name + "]\nformat = \"" + format + "\"\nurl = \"http://127.0.0.1:" + port + PATH + "\"\n"
                + (format.equals("standard") ? "secret = \"" + SECRET + "\"\n" : "");
    }

    public String section(String name, String format) {
        return section(name, format, server.getAddress().getPort());
    }

    public void answerWith(int other) {
        status = other;
    }

    /** Answers 400 to each message that contains this text. */
    public void reject(String text) {
        rejected = Optional.of(text);
    }

    /** Waits for the next request. */
    public Post next() throws InterruptedException {
        Post post = posts.poll(2, TimeUnit.MINUTES);
        if (post == null) {
            throw new AssertionError("waited in vain for a message");
        }
        return post;
    }

    /** Waits for the next request that is accepted. */
    public Post nextAccepted() throws InterruptedException {
        Post post = next();
        while (post.status() != 200) {
            post = next();
        }
        return post;
    }

    /** The requests that {@link #next} has not returned yet. */
    public List<Post> unread() {
        return List.copyOf(posts);
    }

    @Override
    public void close() {
        server.stop(0);
    }
}
