package io.quorate.benchmarks.system;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;

/** Forwards TCP connections on loopback, and delays all bytes by the same time in each direction. Thread-safe. */
final class DelayProxy implements AutoCloseable {
    private static final int CHUNK_BYTES = 64 << 10;

    /** Reading pauses while this many chunks of one direction are in flight. */
    private static final int MAX_CHUNKS = 1_024;

    private final ServerSocket server;
    private final int target;
    private volatile Duration delay;
    private boolean cut;
    private final ExecutorService threads = Executors.newCachedThreadPool();
    private final AtomicInteger connections = new AtomicInteger();

    /** Bytes in flight; none at the end of the stream. */
    private record Chunk(ByteBuffer bytes, long dueNanos) {}

    /** Listens on a free port, and forwards to the port {@code target}. */
    DelayProxy(int target, Duration delay) throws IOException {
        this.server = new ServerSocket(0, 0, InetAddress.getLoopbackAddress());
        this.target = target;
        this.delay = delay;
        threads.execute(this::accept);
    }

    int port() {
        return server.getLocalPort();
    }

    /** Number of connections that are being forwarded. */
    int connections() {
        return connections.get();
    }

    private void accept() {
        try {
            while (true) {
                Socket client = server.accept();
                if (isCut()) {
                    client.close();
                } else {
                    threads.execute(() -> forward(client));
                }
            }
        } catch (IOException | RejectedExecutionException e) {
            // The proxy is closed.
        }
    }

    private void forward(Socket client) {
        try (client;
                Socket upstream = new Socket(InetAddress.getLoopbackAddress(), target)) {
            connections.incrementAndGet();
            try {
                threads.invokeAll(List.of(
                        Executors.callable(() -> copy(client, upstream)),
                        Executors.callable(() -> copy(upstream, client))));
            } finally {
                connections.decrementAndGet();
            }
        } catch (IOException e) {
            // The target does not listen yet, so the client is disconnected.
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private void copy(Socket from, Socket to) {
        BlockingQueue<Chunk> inFlight = new ArrayBlockingQueue<>(MAX_CHUNKS);
        Future<?> reader = threads.submit(() -> receive(from, inFlight));
        try {
            to.setTcpNoDelay(true);
            Chunk chunk;
            do {
                chunk = inFlight.take();
                // Thread.sleep would round to milliseconds.
                while (chunk.dueNanos() - System.nanoTime() > 0) {
                    LockSupport.parkNanos(chunk.dueNanos() - System.nanoTime());
                }
                awaitRepair();
                ByteBuffer bytes = chunk.bytes();
                to.getOutputStream().write(bytes.array(), bytes.arrayOffset(), bytes.remaining());
            } while (chunk.bytes().hasRemaining());
            to.shutdownOutput();
        } catch (IOException e) {
            // The receiver is gone, which also ends the other direction.
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } finally {
            reader.cancel(true);
        }
    }

    private void receive(Socket from, BlockingQueue<Chunk> inFlight) {
        byte[] buffer = new byte[CHUNK_BYTES];
        try {
            int length;
            do {
                length = read(from, buffer);
                inFlight.put(
                        new Chunk(ByteBuffer.wrap(Arrays.copyOf(buffer, length)), System.nanoTime() + delay.toNanos()));
            } while (length > 0);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** Returns 0 if the connection has ended or was reset. */
    private static int read(Socket from, byte[] buffer) {
        try {
            return Math.max(0, from.getInputStream().read(buffer));
        } catch (IOException e) {
            return 0;
        }
    }

    @Override
    public void close() throws IOException {
        server.close();
        threads.shutdownNow();
    }

    /** Changes the delay of the bytes that arrive from now on. */
    void setDelay(Duration next) {
        delay = next;
    }

    /** While the link is cut, new connections fail, and the existing ones stay open but deliver nothing. */
    synchronized void setCut(boolean next) {
        cut = next;
        notifyAll();
    }

    private synchronized boolean isCut() {
        return cut;
    }

    private synchronized void awaitRepair() throws InterruptedException {
        while (cut) {
            wait();
        }
    }
}
