package io.quorate.node.p2p.discovery;

import io.netty.bootstrap.Bootstrap;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelException;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelOption;
import io.netty.channel.FixedRecvByteBufAllocator;
import io.netty.channel.IoEventLoopGroup;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.channel.socket.DatagramPacket;
import io.netty.channel.socket.SocketProtocolFamily;
import io.netty.channel.socket.nio.NioDatagramChannel;
import io.netty.handler.codec.dns.DefaultDnsPtrRecord;
import io.netty.handler.codec.dns.DefaultDnsQuestion;
import io.netty.handler.codec.dns.DefaultDnsRawRecord;
import io.netty.handler.codec.dns.DnsQuestion;
import io.netty.handler.codec.dns.DnsRawRecord;
import io.netty.handler.codec.dns.DnsRecord;
import io.netty.handler.codec.dns.DnsRecordDecoder;
import io.netty.handler.codec.dns.DnsRecordEncoder;
import io.netty.handler.codec.dns.DnsRecordType;
import io.netty.util.NetUtil;
import io.quorate.node.p2p.identity.Identity;
import io.quorate.node.transport.Transport;
import io.quorate.protocol.types.ChainId;
import io.quorate.protocol.types.PeerId;
import java.io.ByteArrayOutputStream;
import java.net.Inet4Address;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.NetworkInterface;
import java.net.SocketException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Finds peers of the same chain on the local network, by multicast DNS (network.md, Discovery). A node asks for the
 * service of its chain, and every node of the chain answers with a signed record of its address in that network. All hear
 * the answers, so a node that asks also answers itself.
 *
 * <pre>
 *   question  PTR _CHAIN._sub._quorate._tcp.local.
 *   answer    PTR _CHAIN._sub._quorate._tcp.local.  PEER._quorate._tcp.local.
 *             TXT PEER._quorate._tcp.local.         n x ("r=" | up to 253 bytes of the record)
 * </pre>
 *
 * <p>Anybody on the local network can send anything. So a record that is found passes the same checks and limits as one
 * from a peer, and all of the local network counts as one peer. Nothing else is kept. A thread of its own reads at most 200
 * packets a second, and the system drops the others. JmDNS is not used, because it keeps all that it hears.
 */
@SuppressWarnings("FutureReturnValueIgnored") // a packet that is not sent is like one that is lost
public final class MulticastDns extends SimpleChannelInboundHandler<DatagramPacket> implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger("quorate.peers");
    private static final InetSocketAddress GROUP =
            new InetSocketAddress(NetUtil.createInetAddressFromIpAddressString("224.0.0.251"), 5353);
    private static final String SERVICE = "_quorate._tcp.local.";
    private static final int CHAIN_DIGITS = 32;
    private static final int MAX_PACKET_BYTES = 9_000;
    private static final int ANSWER_FLAGS = 0x8400;
    private static final int TTL_SECONDS = 120;
    private static final byte[] KEY = {'r', '='};
    private static final int MAX_PART_BYTES = 255 - KEY.length;

    private static final int READ_PAUSE_MS = 5;
    private static final int ANSWER_PAUSE_MS = 1_000;
    private static final int FIRST_PAUSE_MS = 1_000;
    private static final int LONGEST_PAUSE_MS = 60_000;
    private static final int ADDRESS_CHECK_MS = 5_000;

    private final PeerExchange exchange;
    private final InetAddress listen;
    private final Random random;
    private final PeerExchange.Sender localNetwork;
    private final ChainId chain;
    private final String service;
    private final String instance;
    private final IoEventLoopGroup group = Transport.NIO.eventLoops(1, "p2p-mdns");
    // event loop only
    private final Set<Integer> joined = new HashSet<>();
    private List<InetAddress> lastAddresses = List.of();
    private boolean answering;
    private boolean warned;

    private MulticastDns(Identity identity, InetAddress listen, PeerExchange exchange, Random random) {
        this.exchange = exchange;
        this.listen = listen;
        PeerId own = identity.nodeKey().peerId();
        this.localNetwork =
                new PeerExchange.Sender(own, listen.isLoopbackAddress() ? listen : GROUP.getAddress(), true);
        this.random = random;
        this.chain = identity.chain();
        this.service = service(chain);
        this.instance = instance(own);
    }

    private static String service(ChainId chain) {
        return "_" + chain.hash().toHex().substring(0, CHAIN_DIGITS) + "._sub." + SERVICE;
    }

    private static String instance(PeerId peer) {
        return peer + "." + SERVICE;
    }

    /**
     * Starts to ask and to answer. If that is impossible here, this logs a line and changes nothing else.
     *
     * @param listen the address on which the node listens for peers; only its network is asked, or all if it is a wildcard
     */
    public static MulticastDns start(Identity identity, InetAddress listen, PeerExchange exchange, Random random) {
        MulticastDns started = new MulticastDns(identity, listen, exchange, random);
        // Bound to the group's address, the socket gets nothing that was sent to this node alone, perhaps from afar.
        new Bootstrap()
                .group(started.group)
                .channelFactory(() -> new NioDatagramChannel(SocketProtocolFamily.INET))
                .option(ChannelOption.SO_REUSEADDR, true) // other programs on this machine use the port too
                .option(ChannelOption.AUTO_READ, false)
                .option(ChannelOption.RECVBUF_ALLOCATOR, new FixedRecvByteBufAllocator(MAX_PACKET_BYTES))
                .handler(started)
                .bind(GROUP)
                .addListener((ChannelFuture bound) -> {
                    if (!bound.isSuccess()) {
                        started.warn("port " + GROUP.getPort() + ": " + Transport.reason(bound.cause()));
                    }
                });
        return started;
    }

    private void warn(String reason) {
        // A closed socket sends nothing, whatever the network.
        if (!warned && !group.isShuttingDown()) {
            warned = true;
            LOG.warn("--mdns finds no peers here ({}): name some with --bootnodes", reason);
        }
    }

    @Override
    public void channelActive(ChannelHandlerContext ctx) {
        ctx.read();
        ask(ctx, FIRST_PAUSE_MS);
        ctx.executor().scheduleWithFixedDelay(() -> followAddresses(ctx), 0, ADDRESS_CHECK_MS, TimeUnit.MILLISECONDS);
    }

    /** Peers take a new address only from a record with a higher number. A question makes all send theirs. */
    private void followAddresses(ChannelHandlerContext ctx) {
        try {
            List<InetAddress> addresses = localAddresses();
            if (!addresses.equals(lastAddresses)) {
                lastAddresses = addresses;
                exchange.renewOwn();
                send(ctx, local -> question());
            }
        } catch (SocketException e) {
            LOG.debug("no network interfaces", e);
        }
    }

    private ByteBuf question() {
        return encode(0, List.of(new DefaultDnsQuestion(service, DnsRecordType.PTR)));
    }

    private void ask(ChannelHandlerContext ctx, int pause) {
        boolean sent = send(ctx, local -> question());
        if (!sent) {
            warn("nothing can be sent: no network interface takes multicast, or a firewall forbids it");
        }
        int next = sent ? Math.min(2 * pause, LONGEST_PAUSE_MS) : pause;
        ctx.executor().schedule(() -> ask(ctx, next), pause / 2 + random.nextInt(pause), TimeUnit.MILLISECONDS);
    }

    /** Answers once for all questions of the last second. */
    private void answerSoon(ChannelHandlerContext ctx) {
        if (!answering) {
            answering = true;
            ctx.executor()
                    .schedule(
                            () -> send(ctx, local -> answer(chain, exchange.ownAt(local))),
                            20 + random.nextInt(100),
                            TimeUnit.MILLISECONDS);
            ctx.executor().schedule(() -> answering = false, ANSWER_PAUSE_MS, TimeUnit.MILLISECONDS);
        }
    }

    /** What a node answers to a question for its chain's service. */
    static ByteBuf answer(ChainId chain, PeerRecord record) {
        String service = service(chain);
        String instance = instance(record.peer());
        return encode(
                ANSWER_FLAGS,
                List.of(
                        new DefaultDnsPtrRecord(service, DnsRecord.CLASS_IN, TTL_SECONDS, instance),
                        new DefaultDnsRawRecord(instance, DnsRecordType.TXT, TTL_SECONDS, strings(record.encoded()))));
    }

    private static ByteBuf strings(byte[] record) {
        ByteBuf strings = Unpooled.buffer();
        for (int from = 0; from < record.length; from += MAX_PART_BYTES) {
            int size = Math.min(MAX_PART_BYTES, record.length - from);
            strings.writeByte(KEY.length + size).writeBytes(KEY).writeBytes(record, from, size);
        }
        return strings;
    }

    private static byte[] record(ByteBuf strings) {
        ByteArrayOutputStream record = new ByteArrayOutputStream();
        while (strings.isReadable()) {
            byte[] string = new byte[strings.readUnsignedByte()];
            strings.readBytes(string);
            record.write(string, KEY.length, string.length - KEY.length);
        }
        return record.toByteArray();
    }

    /**
     * Sends a message to each local network; false if that is impossible.
     *
     * @param message creates it for the network in which this node has the given address
     */
    private boolean send(ChannelHandlerContext ctx, Function<InetAddress, ByteBuf> message) {
        boolean sent = false;
        try {
            for (InetAddress local : localAddresses()) {
                NetworkInterface out = NetworkInterface.getByInetAddress(local);
                // A network may go away at any time, and come back.
                sent |= out != null && send((NioDatagramChannel) ctx.channel(), out, message.apply(local));
            }
        } catch (SocketException e) {
            LOG.debug("no network interfaces", e);
        }
        return sent;
    }

    private boolean send(NioDatagramChannel channel, NetworkInterface out, ByteBuf message) {
        try {
            if (!joined.contains(out.getIndex())
                    && channel.joinGroup(GROUP, out).isSuccess()) {
                joined.add(out.getIndex());
            }
            channel.config().setNetworkInterface(out);
            return channel.writeAndFlush(new DatagramPacket(message.retainedDuplicate(), GROUP))
                    .isSuccess();
        } catch (ChannelException e) {
            LOG.debug("no multicast on {}", out, e);
            return false;
        }
    }

    private static ByteBuf encode(int flags, List<DnsRecord> content) {
        boolean asks = flags == 0;
        ByteBuf out = Unpooled.buffer().writeShort(0).writeShort(flags);
        out.writeShort(asks ? content.size() : 0).writeShort(asks ? 0 : content.size());
        out.writeInt(0);
        try {
            for (DnsRecord each : content) {
                if (each instanceof DnsQuestion question) {
                    DnsRecordEncoder.DEFAULT.encodeQuestion(question, out);
                } else {
                    DnsRecordEncoder.DEFAULT.encodeRecord(each, out);
                }
            }
        } catch (Exception e) {
            throw new IllegalStateException("the encoder rejects " + content, e);
        }
        return out;
    }

    /** This node's address in each network to use, as it is now: a node may start before its network does. */
    private List<InetAddress> localAddresses() throws SocketException {
        if (!listen.isAnyLocalAddress()) {
            return List.of(listen);
        }
        List<InetAddress> addresses = new ArrayList<>();
        for (NetworkInterface each : Collections.list(NetworkInterface.getNetworkInterfaces())) {
            if (each.isUp() && !each.isLoopback() && each.supportsMulticast()) {
                each.inetAddresses()
                        .filter(Inet4Address.class::isInstance)
                        .findFirst()
                        .ifPresent(addresses::add);
            }
        }
        return addresses;
    }

    @Override
    protected void channelRead0(ChannelHandlerContext ctx, DatagramPacket packet) {
        try {
            read(ctx, packet);
        } catch (Exception e) { // the decoder declares all; anybody can send anything
            LOG.debug("a malformed packet from {}", packet.sender(), e);
        }
    }

    private void read(ChannelHandlerContext ctx, DatagramPacket packet) throws Exception {
        ByteBuf in = Unpooled.copiedBuffer(packet.content()); // what is decoded from it need not be released
        int flags = in.skipBytes(Short.BYTES).readUnsignedShort();
        int questions = in.readUnsignedShort();
        int answers = in.readUnsignedShort();
        in.skipBytes(2 * Short.BYTES);
        if (flags == 0 && questions == 1) {
            if (isOurs(DnsRecordDecoder.DEFAULT.decodeQuestion(in))) {
                answerSoon(ctx);
            }
        } else if (flags == ANSWER_FLAGS && questions == 0 && answers == 2) {
            DnsRecord pointer = DnsRecordDecoder.DEFAULT.decodeRecord(in);
            if (isOurs(pointer)
                    && DnsRecordDecoder.DEFAULT.decodeRecord(in) instanceof DnsRawRecord text
                    && !text.name().equalsIgnoreCase(instance)) {
                exchange.receive(localNetwork, record(text.content()));
            }
        }
    }

    private boolean isOurs(@Nullable DnsRecord record) {
        return record != null && record.name().equalsIgnoreCase(service);
    }

    @Override
    public void channelReadComplete(ChannelHandlerContext ctx) {
        ctx.executor().schedule(() -> ctx.read(), READ_PAUSE_MS, TimeUnit.MILLISECONDS);
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext ctx, Throwable cause) {
        LOG.debug("multicast failed", cause);
    }

    @Override
    public void close() {
        group.shutdownGracefully(0, 1, TimeUnit.SECONDS);
    }
}
