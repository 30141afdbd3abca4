package io.quorate.system.support;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;

/** Relays TCP connections to a server with a delay, and at a rate that all of them share. It needs no privileges, and loses nothing. */
public final class SlowLink implements AutoCloseable {
    private static final int SEGMENT_BYTES = 1_400;

    private final URI server;
    private final long delayNanos;
    private final long bitsPerSecond;
    private final ServerSocket listener = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
    private final List<Socket> sockets = new CopyOnWriteArrayList<>();
    private final ExecutorService threads = Executors.newCachedThreadPool();

    /** The times at which each direction is free again. */
    private final AtomicLong upstream = new AtomicLong(System.nanoTime());

    private final AtomicLong downstream = new AtomicLong(System.nanoTime());

    /** The length is negative at the end of the stream. */
    @SuppressWarnings("ArrayRecordComponent")
    private record Segment(byte[] bytes, int length, long arrivalNanos) {}

    private interface Task {
        void run() throws IOException, InterruptedException;
    }

    /** @param delay in each direction */
    public SlowLink(URI server, Duration delay, long bitsPerSecond) throws IOException {
        this.server = server;
        this.delayNanos = delay.toNanos();
        this.bitsPerSecond = bitsPerSecond;
        start(this::accept, List.of());
    }

    public String url() {
        return server.getScheme() + "://127.0.0.1:" + listener.getLocalPort();
    }

    private void accept() throws IOException {
        while (true) {
            Socket near = listener.accept();
            Socket far = new Socket(server.getHost(), server.getPort());
            sockets.addAll(List.of(near, far));
            // The handshake of TCP takes a round trip.
            relay(near, far, upstream, System.nanoTime() + 2 * delayNanos);
            relay(far, near, downstream, System.nanoTime());
        }
    }

    private void relay(Socket from, Socket to, AtomicLong free, long beginNanos) throws IOException {
        to.setTcpNoDelay(true);
        // The rate and the delay bound this queue.
        BlockingQueue<Segment> inFlight = new LinkedBlockingQueue<>();
        start(
                () -> {
                    sleepUntil(beginNanos);
                    for (int length = 0; length >= 0; ) {
                        byte[] bytes = new byte[SEGMENT_BYTES];
                        length = from.getInputStream().read(bytes);
                        long nanos = 8_000_000_000L * Math.max(0, length) / bitsPerSecond;
                        long sent = free.updateAndGet(earlier -> Math.max(earlier, System.nanoTime()) + nanos);
                        inFlight.add(new Segment(bytes, length, sent + delayNanos));
                        sleepUntil(sent - TimeUnit.MILLISECONDS.toNanos(5));
                    }
                },
                List.of());
        start(
                () -> {
                    for (Segment next = inFlight.take(); next.length() >= 0; next = inFlight.take()) {
                        sleepUntil(next.arrivalNanos());
                        to.getOutputStream().write(next.bytes(), 0, next.length());
                    }
                },
                List.of(from, to));
    }

    private static void sleepUntil(long nanos) throws InterruptedException {
        TimeUnit.NANOSECONDS.sleep(nanos - System.nanoTime());
    }

    private void start(Task task, List<Socket> closedAtTheEnd) {
        threads.execute(() -> {
            try {
                task.run();
            } catch (IOException | InterruptedException e) {
                // A peer has closed its socket, or the link was closed.
            }
            closedAtTheEnd.forEach(SlowLink::closeQuietly);
        });
    }

    private static void closeQuietly(AutoCloseable socket) {
        try {
            socket.close();
        } catch (Exception e) {
            throw new IllegalStateException(e);
        }
    }

    @Override
    public void close() {
        closeQuietly(listener);
        sockets.forEach(SlowLink::closeQuietly);
        threads.shutdownNow();
    }
}
