package io.quorate.protocol.codec;

import com.google.protobuf.ByteString;
import io.quorate.crypto.hash.Hash;
import io.quorate.crypto.signature.PublicKey;
import io.quorate.crypto.signature.Signature;
import io.quorate.protocol.codec.wire.SignerWire;
import io.quorate.protocol.protobuf.FieldLimits;
import io.quorate.protocol.protobuf.StrictReader;
import io.quorate.protocol.types.BlockHeader;
import io.quorate.protocol.types.ChainId;
import io.quorate.protocol.types.HistoryAnswer;
import io.quorate.protocol.types.NodeStanding;
import io.quorate.protocol.types.SignerCall;
import io.quorate.protocol.types.SignerReply;
import io.quorate.protocol.types.SigningRequest;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Encodes the messages of {@code signer.proto}. Decoding throws {@link IllegalArgumentException} with a reason.
 * Thread-safe.
 */
public final class SignerCodec {
    /** Covers a vote's subject, index, tags and lengths. */
    private static final int VOTE_BYTES = Signature.MAX_BYTES + 128;

    /** Maximum length of a call: a full history answer. */
    public static final int MAX_CALL_BYTES = (HistoryAnswer.MAX_VOTES + 1) * VOTE_BYTES + 2 * PublicKey.MAX_BYTES;

    /** Maximum length of a reply: all keys with all their votes. */
    public static final int MAX_REPLY_BYTES =
            SignerReply.MAX_KEYS * ((SignerReply.MAX_VOTES + 1) * VOTE_BYTES + PublicKey.MAX_BYTES);

    private static final int VERSION = 2;
    private static final int MAX_REASON_BYTES = 1_024;

    private static final FieldLimits FIELDS = new FieldLimits(SignerWire.getDescriptor())
            .including(WireFields.within(Limits.WIDEST))
            .bytes(Hash.SIZE, "SignerCall.Open.chain_id")
            .bytes(BlockHeader.BYTES, "SignerCall.UnsignedVote.header")
            .bytes(PublicKey.MAX_BYTES, "SignerCall.UnsignedVote.key", "SignerReply.Key.key")
            .bytes(Signature.MAX_BYTES, "SignerReply.Key.proof", "SignerReply.signature")
            .bytes(MAX_REASON_BYTES, "SignerReply.Refused.reason")
            .list(SignerReply.MAX_KEYS, "SignerReply.Opened.keys")
            .list(SignerReply.MAX_VOTES, "SignerReply.Key.votes");
    private static final StrictReader<SignerWire.SignerCall> CALL =
            StrictReader.of(SignerWire.SignerCall.getDefaultInstance(), FIELDS);
    private static final StrictReader<SignerWire.SignerReply> REPLY =
            StrictReader.of(SignerWire.SignerReply.getDefaultInstance(), FIELDS);

    private SignerCodec() {}

    public static byte[] encode(SignerCall call) {
        SignerWire.SignerCall.Builder wire = SignerWire.SignerCall.newBuilder();
        switch (call) {
            case SignerCall.Open open ->
                wire.setOpen(SignerWire.SignerCall.Open.newBuilder()
                        .setVersion(VERSION)
                        .setChainId(ToWire.shared(open.chain().hash().toBytes()))
                        .setStanding(open.standing().code()));
            case SignerCall.Ping ping ->
                wire.setPing(SignerWire.SignerCall.Ping.newBuilder()
                        .setStanding(ping.standing().code()));
            case SigningRequest.OfVote vote ->
                wire.setVote(SignerWire.SignerCall.UnsignedVote.newBuilder()
                        .setKey(ToWire.shared(vote.key().toBytes()))
                        .setSubject(ToWire.subject(vote.subject()))
                        .setHeader(vote.proposed()
                                .map(header -> ToWire.shared(header.toBytes()))
                                .orElse(ByteString.EMPTY)));
            case SigningRequest.OfQuery query -> wire.setQuery(ToWire.historyQuery(query.query()));
            case SigningRequest.OfAnswer answer -> wire.setAnswer(ToWire.historyAnswer(answer.answer()));
        }
        return wire.build().toByteArray();
    }

    public static byte[] encode(SignerReply reply) {
        SignerWire.SignerReply.Builder wire = SignerWire.SignerReply.newBuilder();
        switch (reply) {
            case SignerReply.Opened opened ->
                wire.setOpened(SignerWire.SignerReply.Opened.newBuilder()
                        .addAllKeys(
                                opened.keys().stream().map(SignerCodec::toWire).toList()));
            case SignerReply.Signed signed -> wire.setSignature(ToWire.signature(signed.signature()));
            case SignerReply.NotSigned refused ->
                wire.setRefused(SignerWire.SignerReply.Refused.newBuilder()
                        .setCause(refused.cause().code())
                        .setReason(refused.reason()));
            case SignerReply.Pong _ -> {} // the empty message
        }
        return wire.build().toByteArray();
    }

    private static SignerWire.SignerReply.Key toWire(SignerReply.HeldKey held) {
        return SignerWire.SignerReply.Key.newBuilder()
                .setKey(ToWire.shared(held.key().toBytes()))
                .setProof(ToWire.signature(held.proof()))
                .addAllVotes(held.votes().stream().map(ToWire::vote).toList())
                .build();
    }

    public static SignerCall decodeCall(byte[] bytes) {
        SignerWire.SignerCall wire = CALL.read(bytes);
        FromWire.require(wire.getAnswer().getSignature().isEmpty(), "a history answer is signed already");
        return switch (wire.getBodyCase()) {
            case OPEN -> open(wire.getOpen());
            case VOTE -> vote(wire.getVote());
            case QUERY -> new SigningRequest.OfQuery(FromWire.historyQuery(wire.getQuery()));
            case ANSWER -> new SigningRequest.OfAnswer(FromWire.historyAnswer(wire.getAnswer()));
            case PING -> new SignerCall.Ping(standing(wire.getPing().getStanding()));
            case BODY_NOT_SET -> throw new IllegalArgumentException("the call is empty");
        };
    }

    private static SignerCall open(SignerWire.SignerCall.Open wire) {
        FromWire.require(
                wire.getVersion() == VERSION,
                "the node uses version " + wire.getVersion() + ", the signer version " + VERSION
                        + ": run the same release of quorate on both");
        return new SignerCall.Open(new ChainId(Hash.of(wire.getChainId().toByteArray())), standing(wire.getStanding()));
    }

    private static NodeStanding standing(int code) {
        return Stream.of(NodeStanding.values())
                .filter(standing -> standing.code() == code)
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException("no standing of a node " + code));
    }

    private static SignerCall vote(SignerWire.SignerCall.UnsignedVote wire) {
        return new SigningRequest.OfVote(
                PublicKey.of(wire.getKey().toByteArray()),
                FromWire.subject(wire.getSubject()),
                wire.getHeader().isEmpty()
                        ? Optional.empty()
                        : Optional.of(BlockHeader.fromBytes(wire.getHeader().toByteArray())));
    }

    public static SignerReply decodeReply(byte[] bytes) {
        SignerWire.SignerReply wire = REPLY.read(bytes);
        return switch (wire.getBodyCase()) {
            case OPENED ->
                new SignerReply.Opened(wire.getOpened().getKeysList().stream()
                        .map(SignerCodec::heldKey)
                        .toList());
            case SIGNATURE -> new SignerReply.Signed(FromWire.signature(wire.getSignature()));
            case REFUSED ->
                new SignerReply.NotSigned(
                        cause(wire.getRefused().getCause()), wire.getRefused().getReason());
            case BODY_NOT_SET -> new SignerReply.Pong();
        };
    }

    private static SignerReply.HeldKey heldKey(SignerWire.SignerReply.Key wire) {
        return new SignerReply.HeldKey(
                PublicKey.of(wire.getKey().toByteArray()),
                FromWire.signature(wire.getProof()),
                wire.getVotesList().stream().map(FromWire::vote).toList());
    }

    private static SignerReply.Cause cause(int code) {
        return Stream.of(SignerReply.Cause.values())
                .filter(cause -> cause.code() == code)
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException("no cause of refusal " + code));
    }
}
