package io.quorate.network.p2p.discovery;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.netty.handler.codec.dns.DefaultDnsQuestion;
import io.netty.handler.codec.dns.DefaultDnsRawRecord;
import io.netty.handler.codec.dns.DnsQuestion;
import io.netty.handler.codec.dns.DnsRawRecord;
import io.netty.handler.codec.dns.DnsRecord;
import io.netty.handler.codec.dns.DnsRecordDecoder;
import io.netty.handler.codec.dns.DnsRecordEncoder;
import io.netty.handler.codec.dns.DnsRecordType;
import io.netty.util.ReferenceCountUtil;
import io.quorate.protocol.types.ChainId;
import java.net.Inet4Address;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/**
 * Writes and reads the packets with which the nodes of one chain find each other by DNS service discovery (RFC 6763).
 * It keeps no state, so no packet can make a node remember anything.
 *
 * @param name the service's full name, in lower case and with a final dot
 */
record DnsService(String name) {
    /** A service's name has at most 15 characters (RFC 6335). The signature of a record covers the whole chain id. */
    private static final int CHAIN_DIGITS = 7;

    /** Further questions or answers of a packet are ignored, which bounds the work that one packet can cause. */
    private static final int MAX_ENTRIES = 32;

    private static final String RECORD_PREFIX = "r=";
    private static final int TTL_SECONDS = 30;
    private static final int RESPONSE_FLAG = 0x8000;
    private static final int AUTHORITATIVE_FLAG = 0x0400;

    /** What a packet means to the nodes of this service. */
    sealed interface Content {
        /** Somebody asks for the nodes of the chain. */
        record Query() implements Content {}

        /** A node announces itself. The text is an encoded {@link PeersMessage} in base64, and is not yet verified. */
        record Announcement(String text) implements Content {}

        /** The packet is about something else, or is malformed. */
        record Unrelated() implements Content {}
    }

    static DnsService of(ChainId chain) {
        return new DnsService("_quorate-" + chain.hash().toHex().substring(0, CHAIN_DIGITS) + "._tcp.local.");
    }

    /** The text with which a record is announced. */
    static String text(PeerRecord record) {
        return Base64.getEncoder()
                .encodeToString(PeersMessage.of(List.of(record)).encode());
    }

    /** The packet that asks for all nodes of the chain. */
    byte[] query() {
        return packet(0, List.of(new DefaultDnsQuestion(name, DnsRecordType.PTR)), List.of());
    }

    /**
     * The packet that announces a node. Nodes read only its TXT record; the others are for tools that browse services.
     *
     * @param label a name for the node that is unique in the network
     * @param text the node's record, from {@link #text}
     */
    byte[] announcement(String label, InetSocketAddress address, String text) {
        String instance = label + "." + name;
        String host = label + ".local.";
        ByteBuf priorityWeightAndPort =
                Unpooled.buffer().writeShort(0).writeShort(0).writeShort(address.getPort());
        DnsRecordType addressType = address.getAddress() instanceof Inet4Address ? DnsRecordType.A : DnsRecordType.AAAA;
        ByteBuf addressBytes = Unpooled.wrappedBuffer(address.getAddress().getAddress());
        return packet(
                RESPONSE_FLAG | AUTHORITATIVE_FLAG,
                List.of(),
                List.of(
                        answer(name, DnsRecordType.PTR, writeName(Unpooled.buffer(), instance)),
                        answer(instance, DnsRecordType.TXT, writeString(Unpooled.buffer(), RECORD_PREFIX + text)),
                        answer(instance, DnsRecordType.SRV, writeName(priorityWeightAndPort, host)),
                        answer(host, addressType, addressBytes)));
    }

    /** Reads a packet of any origin. Never throws. */
    Content read(byte[] packet, int length) {
        ByteBuf in = Unpooled.wrappedBuffer(packet, 0, length);
        try {
            int flags = in.skipBytes(Short.BYTES).readUnsignedShort();
            int questions = in.readUnsignedShort();
            int answers = in.readUnsignedShort();
            in.skipBytes(2 * Short.BYTES); // the numbers of authority and additional records
            if ((flags & RESPONSE_FLAG) == 0) {
                return readQuestions(in, questions);
            }
            // A multicast response has no questions (RFC 6762, section 6).
            return questions == 0 ? readAnswers(in, answers) : new Content.Unrelated();
        } catch (Exception malformed) { // Netty's decoder declares Exception
            return new Content.Unrelated();
        }
    }

    private Content readQuestions(ByteBuf in, int count) throws Exception {
        for (int i = 0; i < Math.min(count, MAX_ENTRIES); i++) {
            DnsQuestion question = DnsRecordDecoder.DEFAULT.decodeQuestion(in);
            if (question.type().equals(DnsRecordType.PTR) && question.name().equalsIgnoreCase(name)) {
                return new Content.Query();
            }
        }
        return new Content.Unrelated();
    }

    private Content readAnswers(ByteBuf in, int count) throws Exception {
        for (int i = 0; i < Math.min(count, MAX_ENTRIES); i++) {
            DnsRecord answer = DnsRecordDecoder.DEFAULT.decodeRecord(in); // null if the packet ends early
            try {
                Optional<String> text = answer instanceof DnsRawRecord raw ? announcedText(raw) : Optional.empty();
                if (text.isPresent()) {
                    return new Content.Announcement(text.get());
                }
            } finally {
                ReferenceCountUtil.release(answer);
            }
        }
        return new Content.Unrelated();
    }

    private Optional<String> announcedText(DnsRawRecord answer) {
        if (!answer.type().equals(DnsRecordType.TXT)
                || !answer.name().toLowerCase(Locale.ROOT).endsWith("." + name)) {
            return Optional.empty();
        }
        ByteBuf data = answer.content();
        String first = data.readCharSequence(data.readUnsignedByte(), StandardCharsets.US_ASCII)
                .toString();
        return first.startsWith(RECORD_PREFIX)
                ? Optional.of(first.substring(RECORD_PREFIX.length()))
                : Optional.empty();
    }

    private static DnsRecord answer(String owner, DnsRecordType type, ByteBuf data) {
        return new DefaultDnsRawRecord(owner, type, TTL_SECONDS, data);
    }

    private static byte[] packet(int flags, List<DnsQuestion> questions, List<DnsRecord> answers) {
        ByteBuf out = Unpooled.buffer();
        try {
            out.writeShort(0).writeShort(flags); // multicast packets have the id 0
            out.writeShort(questions.size()).writeShort(answers.size());
            out.writeShort(0).writeShort(0); // no authority or additional records
            for (DnsQuestion question : questions) {
                DnsRecordEncoder.DEFAULT.encodeQuestion(question, out);
            }
            for (DnsRecord answer : answers) {
                DnsRecordEncoder.DEFAULT.encodeRecord(answer, out);
            }
            return ByteBufUtil.getBytes(out);
        } catch (Exception e) { // Netty's encoder declares Exception
            throw new IllegalStateException("cannot encode a DNS packet", e);
        } finally {
            out.release();
            answers.forEach(ReferenceCountUtil::release);
        }
    }

    /** Writes each label of a name. The empty label after the final dot ends it. */
    private static ByteBuf writeName(ByteBuf out, String domain) {
        for (String label : domain.split("\\.", -1)) {
            writeString(out, label);
        }
        return out;
    }

    private static ByteBuf writeString(ByteBuf out, String text) {
        return out.writeByte(text.length()).writeBytes(text.getBytes(StandardCharsets.US_ASCII));
    }
}
