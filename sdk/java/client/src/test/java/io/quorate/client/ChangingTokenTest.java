package io.quorate.client;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpServer;
import io.quorate.api.settings.TokenSource;
import io.quorate.api.settings.TokenText;
import io.quorate.crypto.keystore.PrivateFile;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Supplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** client.md, Tokens that change. */
class ChangingTokenTest {
    private static final String FIRST = "0123456789abcdef";
    private static final String LONGEST = "x".repeat(16_384);

    private final List<String> received = new CopyOnWriteArrayList<>();
    private HttpServer server;
    private RpcConnection connection;

    @TempDir
    Path directory;

    @BeforeEach
    void start() throws IOException {
        server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext("/", exchange -> {
            received.add(exchange.getRequestHeaders().getFirst("Authorization").substring("Bearer ".length()));
            try (exchange) {
                exchange.getRequestBody().readAllBytes();
                exchange.sendResponseHeaders(200, 0);
                exchange.getResponseBody().write("{\"result\":{}}".getBytes(UTF_8));
            }
        });
        server.start();
    }

    @AfterEach
    void stop() {
        connection.close();
        server.stop(0);
    }

    private void connect(Supplier<Optional<String>> token) {
        URI url = URI.create("http://127.0.0.1:" + server.getAddress().getPort());
        connection =
                new RpcConnection(List.of(new RpcConnection.Node(url, token, Optional.empty())), Duration.ofMinutes(1));
    }

    private void call() throws Exception {
        connection.call("net.peers", RpcConnection.parameters(), Duration.ZERO);
    }

    private void assertIsDenied(String reason) {
        assertThatThrownBy(this::call)
                .isInstanceOfSatisfying(
                        AccessException.class,
                        denial -> assertThat(denial.reason()).isEqualTo(AccessException.Reason.AUTHENTICATION))
                .hasMessageContaining(reason)
                .hasMessageNotContaining("xxxx");
    }

    /** Replaces the token as Kubernetes does in a projected volume. */
    private void project(String token) throws IOException {
        Path version = Files.createTempDirectory(directory, "..");
        PrivateFile.write(version.resolve("token"), token.getBytes(UTF_8));
        Path link = Files.createSymbolicLink(directory.resolve("..new"), version);
        Files.move(link, directory.resolve("..data"), StandardCopyOption.ATOMIC_MOVE);
    }

    @Test
    void aFileIsFollowedAndOnlyItsAbsenceKeepsTheLastToken() throws Exception {
        Path file = Files.createSymbolicLink(directory.resolve("token"), Path.of("..data", "token"));
        connect(new TokenSource(file, Optional.empty()));
        for (String text : List.of(FIRST, LONGEST + "\r\n", "\n")) {
            project(text);
            call();
        }
        Files.delete(directory.resolve("..data"));
        call();

        project(LONGEST + "x");
        assertIsDenied("more than 16384 characters");
        project(LONGEST.repeat(5));
        assertIsDenied("longer than 65536 bytes");
        project("Bearer " + LONGEST);
        assertIsDenied("no token in its first line");
        project(FIRST);
        call();

        assertThat(received).containsExactly(FIRST, LONGEST, LONGEST, LONGEST, FIRST);
    }

    @Test
    void aFunctionIsAskedForEachRequest() throws Exception {
        Iterator<String> tokens =
                List.of(FIRST + "\n", LONGEST, LONGEST + "x", "").iterator();
        connect(TokenText.suppliedBy(tokens::next));

        call();
        call();
        assertIsDenied("more than 16384 characters");
        assertIsDenied("empty");
        assertIsDenied("the token function has failed: java.util.NoSuchElementException");

        assertThat(received).containsExactly(FIRST, LONGEST);
    }

    @Test
    void aTokenThatFitsIntoNoHeaderIsRefusedHoweverItIsGiven() {
        connect(() -> Optional.of(FIRST + "\nOther: header"));

        assertIsDenied("line break");
        assertThatIllegalArgumentException()
                .isThrownBy(() -> new RpcConnection.Node(connection.url(), Optional.of(LONGEST + "x")))
                .withMessageContaining("more than 16384 characters");
        assertThat(received).isEmpty();
    }
}
