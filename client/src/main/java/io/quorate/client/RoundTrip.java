package io.quorate.client;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.CancelledKeyException;
import java.nio.channels.SelectionKey;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.apache.hc.core5.http.ClassicHttpRequest;
import org.apache.hc.core5.http.ConnectionClosedException;
import org.apache.hc.core5.http.EntityDetails;
import org.apache.hc.core5.http.Header;
import org.apache.hc.core5.http.HttpException;
import org.apache.hc.core5.http.HttpRequest;
import org.apache.hc.core5.http.HttpResponse;
import org.apache.hc.core5.http.MessageConstraintException;
import org.apache.hc.core5.http.impl.DefaultConnectionReuseStrategy;
import org.apache.hc.core5.http.nio.AsyncClientExchangeHandler;
import org.apache.hc.core5.http.nio.CapacityChannel;
import org.apache.hc.core5.http.nio.DataStreamChannel;
import org.apache.hc.core5.http.nio.RequestChannel;
import org.apache.hc.core5.http.nio.command.RequestExecutionCommand;
import org.apache.hc.core5.http.protocol.HttpContext;
import org.apache.hc.core5.http.protocol.HttpCoreContext;
import org.apache.hc.core5.reactor.Command;
import org.apache.hc.core5.reactor.IOSession;
import org.apache.hc.core5.util.ByteArrayBuffer;
import org.jspecify.annotations.Nullable;

/** One HTTP request and its response on an open connection. HttpCore calls it on the thread of the sockets. */
final class RoundTrip implements AsyncClientExchangeHandler {
    private final IOSession connection;
    private final ClassicHttpRequest request;
    private final ByteBuffer content;
    private final int maxBytes;
    private final boolean reused;
    private final CompletableFuture<HttpEndpoint.Response> response = new CompletableFuture<>();
    private final ByteArrayBuffer body = new ByteArrayBuffer(0);
    private int status;
    private volatile boolean reusable;
    private boolean sent;
    private boolean withdrawn;

    /**
     * Sends nothing yet.
     *
     * @param maxBytes maximum length of the response's body
     * @param reused whether the connection has carried an earlier request
     */
    RoundTrip(IOSession connection, ClassicHttpRequest request, byte[] content, int maxBytes, boolean reused) {
        this.connection = connection;
        this.request = request;
        this.content = ByteBuffer.wrap(content);
        this.maxBytes = maxBytes;
        this.reused = reused;
    }

    /** A tunnel stays open whatever the proxy's headers say. */
    static boolean keepsAlive(HttpRequest request, HttpResponse head, HttpContext context) {
        return request.getMethod().equals("CONNECT")
                || DefaultConnectionReuseStrategy.INSTANCE.keepAlive(request, head, context);
    }

    CompletableFuture<HttpEndpoint.Response> start() {
        try {
            connection.enqueue(new RequestExecutionCommand(this, HttpCoreContext.create()), Command.Priority.NORMAL);
            if (!connection.isOpen() && withdraw()) {
                cancel();
            }
        } catch (CancelledKeyException e) {
            cancel();
        }
        return response;
    }

    /** Returns true if no byte of the request has been sent. Then none ever will be. Any thread may call this. */
    synchronized boolean withdraw() {
        withdrawn = true;
        return !sent;
    }

    private synchronized boolean beginSending() {
        sent |= !withdrawn;
        return sent;
    }

    /** Whether the connection can carry another request once the response is complete. */
    boolean isReusable() {
        return reusable;
    }

    @Override
    public void produceRequest(RequestChannel channel, HttpContext context) throws HttpException, IOException {
        // The server may have just closed the socket, or sent an error that would be read as the next response.
        boolean broken = reused && connection.channel().read(ByteBuffer.allocate(1)) != 0;
        if (broken || !beginSending()) {
            throw new ConnectionClosedException();
        }
        connection.setEvent(SelectionKey.OP_READ);
        channel.sendRequest(request, request.getEntity(), context);
    }

    @Override
    public int available() {
        return content.remaining();
    }

    @Override
    public void produce(DataStreamChannel channel) throws IOException {
        channel.write(content);
        if (!content.hasRemaining()) {
            channel.endStream();
        }
    }

    @Override
    public void consumeInformation(HttpResponse head, HttpContext context) {}

    @Override
    public void consumeResponse(HttpResponse head, @Nullable EntityDetails entity, HttpContext context) {
        status = head.getCode();
        reusable = !content.hasRemaining() && keepsAlive(request, head, context);
        if (entity == null || request.getMethod().equals("CONNECT")) {
            streamEnd(List.of());
        }
    }

    @Override
    public void updateCapacity(CapacityChannel channel) throws IOException {
        channel.update(Integer.MAX_VALUE);
    }

    @Override
    public void consume(ByteBuffer data) throws IOException {
        if (data.remaining() > maxBytes - body.length()) {
            throw new MessageConstraintException("the response exceeds " + maxBytes + " bytes");
        }
        body.append(data);
    }

    @Override
    public void streamEnd(@Nullable List<? extends Header> trailers) {
        response.complete(new HttpEndpoint.Response(status, body.toByteArray()));
    }

    @Override
    public void failed(Exception cause) {
        response.completeExceptionally(cause);
    }

    @Override
    public void cancel() {
        failed(new ConnectionClosedException());
    }

    @Override
    public void releaseResources() {
        if (!response.isDone()) {
            cancel();
        }
    }
}
