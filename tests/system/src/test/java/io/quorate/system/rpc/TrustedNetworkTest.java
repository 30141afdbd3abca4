package io.quorate.system.rpc;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import io.quorate.node.config.TokenFile;
import io.quorate.system.support.Shell;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * rpc-access.md, Commands and clients: a token leaves the machine unencrypted only on a trusted network. The commands run as processes,
 * whose {@code HTTP_PROXY} stands in for the other machine.
 */
class TrustedNetworkTest {
    private static final String TOKEN = "0123456789abcdef";
    private static final String ACCESS = " --rpc http://node.example:9944 --rpc-token-file token";

    @TempDir
    Path directory;

    private final List<String> received = new CopyOnWriteArrayList<>();
    private HttpServer proxy;

    @BeforeEach
    void start() throws IOException {
        TokenFile.create(directory.resolve("token"), TOKEN);
        proxy = HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 0);
        proxy.createContext("/", exchange -> {
            exchange.getRequestBody().readAllBytes();
            received.add(String.valueOf(exchange.getRequestHeaders().getFirst("Authorization")));
            exchange.sendResponseHeaders(401, -1);
            exchange.close();
        });
        proxy.start();
    }

    @AfterEach
    void stop() {
        proxy.stop(0);
    }

    private String errorOf(String lines) throws IOException, InterruptedException {
        return Shell.in(directory)
                .run("unset no_proxy NO_PROXY\nexport http_proxy=127.0.0.1:"
                        + proxy.getAddress().getPort() + "\n" + lines)
                .err();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "QUORATE_RPC_TOKEN=$(cat token) quorate status --rpc http://$http_proxy,http://node.example:9944",
                "quorate bench" + ACCESS,
                "quorate forensics --chain dev" + ACCESS,
                "quorate abci --log @abci --base-path adapter" + ACCESS
            })
    void aCommandRefusesBeforeItSendsAnything(String line) throws Exception {
        assertThat(errorOf(line))
                .contains("unencrypted to http://node.example:9944", "https://", "QUORATE_CLIENT_TRUSTED_NETWORK=true");
        assertThat(received).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "quorate status --trusted-network" + ACCESS,
                "quorate profile set lan --trusted-network" + ACCESS + "\nquorate status",
                "QUORATE_CLIENT_TRUSTED_NETWORK=true quorate forensics --chain dev" + ACCESS
            })
    void anOptionAProfileOrTheVariableDeclaresTheNetworkTrusted(String lines) throws Exception {
        assertThat(errorOf(lines)).contains("HTTP 401");
        assertThat(received).containsOnly("Bearer " + TOKEN);
    }

    @Test
    void aCommandWithoutATokenNeedsNoDeclaration() throws Exception {
        assertThat(errorOf("quorate status --rpc http://node.example:9944")).contains("HTTP 401");
        assertThat(received).containsOnly("null");
    }
}
