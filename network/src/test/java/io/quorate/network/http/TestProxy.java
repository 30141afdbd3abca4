package io.quorate.network.http;

import java.io.EOFException;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;

/** An outgoing proxy that takes every host for one port of this machine. */
public final class TestProxy implements AutoCloseable {
    private final ServerSocket server = new ServerSocket(0, 8, InetAddress.getLoopbackAddress());
    private final ExecutorService threads = Executors.newCachedThreadPool();
    private final List<String> heads = new CopyOnWriteArrayList<>();
    private final int target;
    private volatile int status = 200;

    public TestProxy(int target) throws IOException {
        this.target = target;
        var _ = threads.submit(() -> {
            while (true) {
                Socket client = server.accept();
                var alsoUnused = threads.submit(() -> serve(client));
            }
        });
    }

    /** Its host and port. */
    public String address() {
        return "127.0.0.1:" + server.getLocalPort();
    }

    /** The request line and headers with which each connection began. */
    public List<String> heads() {
        return List.copyOf(heads);
    }

    public void refuseTunnelsWith(int refusal) {
        status = refusal;
    }

    private long serve(Socket client) throws IOException {
        try (client;
                Socket upstream = new Socket(InetAddress.getLoopbackAddress(), target)) {
            String head = readHead(client);
            heads.add(head);
            if (head.startsWith("CONNECT ")) {
                write(client, "HTTP/1.1 " + status + " Status\r\n\r\n");
            } else {
                write(upstream, head.replaceFirst("http://[^/]+", ""));
            }
            var _ = threads.submit(() -> upstream.getInputStream().transferTo(client.getOutputStream()));
            return client.getInputStream().transferTo(upstream.getOutputStream());
        }
    }

    private static String readHead(Socket client) throws IOException {
        StringBuilder head = new StringBuilder();
        while (head.indexOf("\r\n\r\n") < 0) {
            int next = client.getInputStream().read();
            if (next < 0) {
                throw new EOFException();
            }
            head.append((char) next);
        }
        return head.toString();
    }

    private static void write(Socket socket, String text) throws IOException {
        socket.getOutputStream().write(text.getBytes(StandardCharsets.ISO_8859_1));
    }

    @Override
    public void close() throws IOException {
        server.close();
        threads.shutdown();
    }
}
