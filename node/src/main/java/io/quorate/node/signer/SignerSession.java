package io.quorate.node.signer;

import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.quorate.api.text.PrintableText;
import io.quorate.network.transport.Transport;
import io.quorate.node.health.NodeSigning;
import io.quorate.protocol.codec.SignerCodec;
import io.quorate.protocol.types.PeerId;
import io.quorate.protocol.types.SignerCall;
import io.quorate.protocol.types.SignerReply;
import io.quorate.protocol.types.SigningRequest;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.TimeUnit;

/**
 * A node's connection to its signer. It matches replies to calls by their order. An invalid
 * reply ends the connection. Runs on the event loop.
 */
final class SignerSession extends SignerChannel {
    /** Maximum number of calls without a reply. Further requests are dropped, and the replica repeats them. */
    private static final int MAX_CALLS = 256;

    private static final int MAX_REASON = 300;
    private static final long SLOW_NANOS = TimeUnit.SECONDS.toNanos(1);
    private static final long TIMEOUT_NANOS = TimeUnit.SECONDS.toNanos(10);

    /** A refusal or a slow reply is reported for this long, unless a vote is signed in time before. */
    private static final long REPORT_NANOS = TimeUnit.SECONDS.toNanos(5);

    private final SignerClient client;

    /** With the time of sending, oldest first. */
    @SuppressWarnings("HashKeys") // these are this node's own calls
    private final Map<SignerCall, Long> calls = new LinkedHashMap<>();

    private volatile boolean foundSigner;
    private boolean open;
    private boolean ended;
    private long reportedNanos = System.nanoTime();

    SignerSession(Channel channel, SignerClient client) {
        super(channel);
        this.client = client;
    }

    @Override
    int authenticated(PeerId peer) {
        if (client.isSigner(peer)) {
            foundSigner = true;
            call(new SignerCall.Open(client.chain(), client.standing()));
        } else {
            end(NodeSigning.SIGNER_ABSENT, "the peer id at that address is " + peer + ", not the one in --signer");
        }
        return SignerCodec.MAX_REPLY_BYTES;
    }

    /** Whether the other side has proved the signer's peer id. Any thread. */
    boolean hasFoundSigner() {
        return foundSigner;
    }

    void request(SigningRequest request) {
        if (open) {
            call(request);
        }
    }

    private void call(SignerCall call) {
        if (calls.size() < MAX_CALLS && calls.putIfAbsent(call, System.nanoTime()) == null) {
            send(SignerCodec.encode(call), () -> {});
        }
    }

    /** Called each second. */
    void tick() {
        long now = System.nanoTime();
        long waited = now - calls.values().stream().findFirst().orElse(now);
        if (waited > TIMEOUT_NANOS) {
            end(NodeSigning.SIGNER_SLOW, "no reply for 10 s");
        } else if (open) {
            if (waited > SLOW_NANOS) {
                reportSlow();
            } else if (now - reportedNanos > REPORT_NANOS) {
                client.recovered();
            }
            call(new SignerCall.Ping(client.standing()));
        }
    }

    @Override
    void received(byte[] message) {
        if (ended) {
            return;
        }
        SignerReply reply = SignerCodec.decodeReply(message);
        SignerCall call = calls.keySet().stream()
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException("the signer replied to no call"));
        long nanos = System.nanoTime() - Objects.requireNonNull(calls.remove(call));
        if (reply instanceof SignerReply.NotSigned refused) {
            onRefused(refused);
        } else if (call instanceof SignerCall.Open && reply instanceof SignerReply.Opened opened) {
            client.opened(opened.keys());
            open = true;
        } else if (call instanceof SigningRequest request && reply instanceof SignerReply.Signed signed) {
            client.signed(request, signed.signature());
            if (nanos > SLOW_NANOS) {
                reportSlow();
            } else if (request instanceof SigningRequest.OfVote) {
                client.recovered();
            }
        } else if (!(call instanceof SignerCall.Ping && reply instanceof SignerReply.Pong)) {
            throw new IllegalArgumentException("the signer's reply does not fit the call");
        }
    }

    private void onRefused(SignerReply.NotSigned refused) {
        String reason = PrintableText.ascii(refused.reason(), MAX_REASON);
        if (open) {
            report(NodeSigning.SIGNER_REFUSES, reason);
        } else {
            end(
                    refused.cause() == SignerReply.Cause.BUSY ? NodeSigning.SIGNER_BUSY : NodeSigning.SIGNER_REFUSES,
                    reason);
        }
    }

    private void reportSlow() {
        report(NodeSigning.SIGNER_SLOW, "a reply takes more than 1 s");
    }

    private void report(NodeSigning state, String detail) {
        reportedNanos = System.nanoTime();
        client.report(state, detail);
    }

    private void end(NodeSigning state, String detail) {
        if (!ended) {
            ended = true;
            open = false;
            report(state, detail);
            close();
        }
    }

    @Override
    public void channelInactive(ChannelHandlerContext context) {
        end(NodeSigning.SIGNER_ABSENT, "the connection was closed");
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
        end(NodeSigning.SIGNER_ABSENT, PrintableText.ascii(Transport.reason(cause), MAX_REASON));
    }
}
