package io.quorate.system.rpc;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import io.quorate.cli.CommandResult;
import io.quorate.network.LogCapture;
import io.quorate.network.http.TestAuthority;
import io.quorate.network.http.TestProxy;
import io.quorate.network.http.TlsPaths;
import io.quorate.node.cluster.InProcessCluster;
import io.quorate.node.config.TokenFile;
import io.quorate.system.support.ChildJava;
import io.quorate.system.support.Nginx;
import io.quorate.system.support.Programs;
import io.quorate.system.support.Shell;
import io.quorate.system.support.TestPorts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.slf4j.Logger;

/** Commands with tokens, against a node with its own TLS and against one behind nginx (rpc-access.md, Tokens). */
@Timeout(600) // the gates have no timeout of their own, so one that retried would never end
class TokenTest {
    private static final int GATE_FAILED = 4;
    private static final String GATE = "gate release --expect approve --any-rules";

    @TempDir
    Path directory;

    private final int port = TestPorts.free();
    private final List<String> printed = new ArrayList<>();

    @AutoClose
    private final LogCapture log = new LogCapture(Logger.ROOT_LOGGER_NAME, Level.INFO);

    /** Behind a proxy, even a node of a development chain trusts no address. */
    private InProcessCluster.Builder behindAProxy() throws IOException {
        return InProcessCluster.in(directory)
                .developmentChain("dev")
                .setting("rpc-port", String.valueOf(port))
                .setting("rpc-behind-proxy", "true");
    }

    private CommandResult run(String line) {
        CommandResult result = CommandResult.of(line.split(" "));
        printed.add(result.out() + result.err());
        return result;
    }

    private String succeed(String line) {
        CommandResult result = run(line);
        assertThat(result.status()).as("%s: %s", line, result).isZero();
        return result.out();
    }

    private String fail(int status, String line) {
        CommandResult result = run(line);
        assertThat(result.status()).as("%s: %s", line, result).isEqualTo(status);
        return result.err();
    }

    @Test
    void behindNginxACiJobVotesAsItsInstanceAndCanDoNothingElse() throws Exception {
        TestAuthority authority = new TestAuthority(directory, "ca");
        Path token = directory.resolve("ci.token");
        try (InProcessCluster cluster =
                        behindAProxy().setting("rpc-hosts", "node.example.org").start();
                Nginx nginx = Nginx.start(directory, authority.issue("EC"), port)) {
            String operator = " --rpc " + cluster.node("alice").rpcUrl();
            succeed("instance register ci" + operator);
            succeed("instance register security" + operator);
            succeed("token create ci --scope vote:ci --out " + token + operator);
            Path unused = directory.resolve("unused.token");
            assertThat(fail(1, "token create ci --scope read --out " + unused + operator))
                    .contains("exists");
            assertThat(unused).doesNotExist();
            assertThat(succeed("token list" + operator)).containsPattern("ci +\\S+ +never +operator +vote:alice/ci");
            String secret = Files.readString(token).strip();

            String anybody = " --rpc " + nginx.url() + " --rpc-ca-file " + authority.file();
            String job = anybody + " --rpc-token-file " + token;
            String vote = "vote --decision release --value approve --instance ";
            succeed(vote + "ci" + job);
            assertThat(fail(1, vote + "security" + job)).contains("permission denied", "vote:alice/security");
            assertThat(fail(1, "kv put k v" + job)).contains("requires the scope write:INSTANCE");
            assertThat(fail(1, "token create mine --scope admin --out " + unused + job))
                    .contains("permission denied");
            Programs.Ran shell = Shell.in(directory)
                    .run("QUORATE_RPC_TOKEN=$(cat ci.token) quorate token list" + anybody + " || true\n"
                            + "curl -sS --cacert ca.pem --connect-to ::127.0.0.1: -H \"Authorization: Bearer $(cat ci.token)\""
                            + " https://node.example.org:" + nginx.port()
                            + " -d '{\"jsonrpc\":\"2.0\",\"id\":1,\"method\":\"chain.head\"}'");
            assertThat(shell.err()).contains("token \"ci\" lacks");
            assertThat(shell.out()).contains("\"height\"");

            assertThat(fail(GATE_FAILED, GATE + anybody))
                    .contains("authentication failed (HTTP 401)", "--rpc-token-file");
            assertThat(fail(GATE_FAILED, GATE + " --rpc " + nginx.url()))
                    .contains("certificate verification failed", "--rpc-ca-file");
            assertThat(fail(GATE_FAILED, GATE + job.replace("https:", "http:"))).contains("TLS is required");
            assertThat(fail(2, GATE + anybody + " --rpc-token-file " + secret)).contains("not the token itself");
            succeed("token revoke ci" + operator);
            assertThat(fail(GATE_FAILED, GATE + job)).contains("invalid token");

            cluster.stop("alice");
            assertThat(fail(1, "status" + job)).contains("the proxy got no response from the node", "HTTP 502");
            printed.addAll(log.lines());
            assertThat(printed).noneMatch(text -> text.contains(secret));
        }
    }

    @Test
    void oneCommandCreatesAnInstanceAndItsTokenAndCanBeRepeatedAfterAFailure() throws Exception {
        try (InProcessCluster cluster = behindAProxy().start()) {
            String node = " --rpc " + cluster.node("alice").rpcUrl();
            String create = "token create shop --prefix shop- --out -" + node + " --scope ";
            assertThat(fail(2, create + "read")).contains("requires --scope write:INSTANCE");
            assertThat(fail(2, create + "write:shop --json")).contains("give --out a file");
            assertThat(fail(1, create.replace("create shop", "create SHOP") + "write:shop"))
                    .contains("registered instance alice/shop in block", "lower-case");
            assertThat(fail(1, create + "write:shop --prefix more")).contains("has other prefixes");

            CommandResult created = run(create + "write:shop");

            String secret = created.out().strip();
            assertThat(secret).matches("[0-9a-f]{64}");
            assertThat(created.err())
                    .contains("alice/shop earlier", "(write:alice/shop)")
                    .doesNotContain(secret);
            TokenFile.create(directory.resolve("token"), secret);
            String service = node + " --rpc-token-file " + directory.resolve("token");
            succeed("kv put shop-mode open" + service);
            assertThat(fail(1, "kv put mode open" + service)).contains("must begin with \"alice/shop-\"");
        }
    }

    @Test
    void commandsAndTheJavaClientReachANodeWithAPrivateAuthorityThroughAProxy() throws Exception {
        TlsPaths tls = new TestAuthority(directory, "ca").issue("EC");
        try (InProcessCluster cluster = behindAProxy()
                        .setting("rpc-hosts", "node.example.org")
                        .setting("rpc-tls-cert", tls.certificate().toString())
                        .setting("rpc-tls-key", tls.key().toString())
                        .start();
                TestProxy proxy = new TestProxy(port)) {
            succeed("token create ci --scope read --out " + directory.resolve("ci.token") + " --rpc "
                    + cluster.node("alice").rpcUrl());
            Shell shell = Shell.in(directory);
            String variables = "unset no_proxy NO_PROXY https_proxy\nexport QUORATE_RPC_TOKEN=$(cat ci.token)"
                    + " HTTPS_PROXY=http://me:secret@" + proxy.address() + "\n";
            String status = variables + "quorate status --rpc-ca-file ca.pem --rpc https://";

            Programs.Ran reached = shell.run(status + "node.example.org\n'" + ChildJava.PROGRAM + "' '"
                    + String.join("' '", ChildJava.arguments(PrivateAuthority.class.getName()))
                    + "' https://node.example.org ca.pem");
            assertThat(reached.out()).as(reached.toString()).contains("connected to the chain ");
            assertThat(proxy.heads()).allMatch(head -> head.startsWith("CONNECT node.example.org:443 "));

            proxy.refuseTunnelsWith(403);
            assertThat(shell.run(status + "localhost:" + port).status()).isZero();
            assertThat(shell.run(status + "node.example.org").err())
                    .contains("the proxy " + proxy.address() + " (HTTPS_PROXY) refused", "HTTP 403", "NO_PROXY")
                    .doesNotContain("secret", "start the node");
        }
    }

    @Test
    void aNodeServesTlsToCommandsAndBenchAndFollowsARenewal() throws Exception {
        TestAuthority authority = new TestAuthority(directory, "ca");
        TlsPaths tls = authority.issue("EC");
        Path token = directory.resolve("bench.token");
        try (InProcessCluster cluster = behindAProxy()
                .setting("rpc-tls-cert", tls.certificate().toString())
                .setting("rpc-tls-key", tls.key().toString())
                .start()) {
            String operator = " --rpc " + cluster.node("alice").rpcUrl();
            assertThat(succeed("token create bench --scope submit --expires 2999-01-01T00:00:00Z --out " + token
                            + operator))
                    .contains("valid until 2999-01-01T00:00:00Z");
            assertThat(succeed("token list" + operator)).containsPattern("bench +\\S+ +2999-01-01T00:00:00Z +operator");
            String url = " --rpc https://localhost:" + port;
            String trust = " --rpc-ca-file " + authority.file();
            String bench = "bench --duration 1s --warmup 0s" + url;

            succeed(bench + trust + " --rpc-token-file " + token);
            assertThat(fail(1, bench)).contains("certificate verification failed", "--rpc-ca-file");
            assertThat(fail(1, bench.replace("localhost", "127.0.0.1") + trust))
                    .contains("certificate verification failed");
            succeed("token revoke bench" + url + trust);
            assertThat(fail(1, bench + trust + " --rpc-token-file " + token)).contains("HTTP 401", "--rpc-token-file");

            Files.writeString(tls.key(), "");
            cluster.await(
                    "the metrics show the failed reload",
                    () -> cluster.node("alice").node().scrape().contains("rpc_certificate_reload_failed 1.0"));
            assertThat(run("diagnose" + url + trust).out()).contains("certificate the TLS files have changed");

            TestAuthority next = new TestAuthority(directory, "next");
            next.issue("RSA");
            cluster.await(
                    "the node has the new certificate",
                    () -> log.lines().stream().anyMatch(line -> line.contains("reloaded the TLS certificate")));
            succeed("status" + url + " --rpc-ca-file " + next.file());
            assertThat(fail(1, "status" + url + trust)).contains("certificate verification failed");
        }
    }
}
