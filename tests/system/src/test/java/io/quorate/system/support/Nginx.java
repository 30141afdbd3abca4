package io.quorate.system.support;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.network.http.TlsPaths;
import io.quorate.node.cluster.Await;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Runs nginx with the example of {@code config/}, in which only the ports and the certificate's paths are replaced. */
public record Nginx(Process process, int port) implements AutoCloseable {
    private static final Path EXAMPLE = Path.of("../..", "config", "nginx", "quorate.conf");

    public static Nginx start(Path directory, TlsPaths tls, int nodePort) throws IOException, InterruptedException {
        return start(directory, tls, nodePort, TestPorts.free());
    }

    public static Nginx start(Path directory, TlsPaths tls, int nodePort, int port)
            throws IOException, InterruptedException {
        Path program = Programs.require("nginx", "apt-get install nginx");
        String example = Files.readString(EXAMPLE)
                .replace("127.0.0.1:9944", "127.0.0.1:" + nodePort)
                .replace("listen 443", "listen 127.0.0.1:" + port)
                .replace("/etc/ssl/quorate/cert.pem", tls.certificate().toString())
                .replace("/etc/ssl/quorate/key.pem", tls.key().toString());
        String temporary = Stream.of("client_body", "proxy", "fastcgi", "uwsgi", "scgi")
                .map(kind -> kind + "_temp_path nginx-" + kind + ";\n")
                .collect(Collectors.joining());
        Path config = Files.writeString(
                directory.resolve("nginx.conf"),
                "daemon off; master_process off; pid nginx.pid; error_log stderr; events {}\nhttp {\naccess_log off;\n"
                        + temporary + example + "}\n");
        Path log = directory.resolve("nginx.log");
        Nginx nginx = new Nginx(
                new ProcessBuilder(
                                program.toString(), "-e", "stderr", "-p", directory.toString(), "-c", config.toString())
                        .redirectErrorStream(true)
                        .redirectOutput(log.toFile())
                        .start(),
                port);
        try {
            Await.until("nginx to listen", () -> "see " + log, nginx::listens);
        } catch (AssertionError e) {
            nginx.close();
            throw new AssertionError(Files.readString(log), e);
        }
        return nginx;
    }

    private boolean listens() {
        assertThat(process.isAlive()).isTrue();
        try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), port)) {
            return socket.isConnected();
        } catch (IOException e) {
            return false;
        }
    }

    public String url() {
        return "https://localhost:" + port + "/";
    }

    @Override
    public void close() {
        process.destroyForcibly().onExit().join();
    }
}
