package io.quorate.protocol.codec;

import com.google.protobuf.ByteString;
import io.quorate.protocol.codec.wire.Wire;
import io.quorate.protocol.types.Height;
import io.quorate.protocol.types.Message;
import java.util.Optional;

/** Encodes and decodes messages: see {@code wire.proto}. Each message has exactly one valid encoding. Thread-safe. */
public final class WireCodec {
    private WireCodec() {}

    /**
     * Encodes a message.
     *
     * @throws IllegalStateException if it exceeds {@link Limits#WIDEST}, which is a bug of the sender
     */
    public static byte[] encode(Message message) {
        byte[] bytes = envelope(message).toByteArray();
        MessageKind kind = MessageKind.of(message);
        if (bytes.length > Limits.WIDEST.bytes(kind)) {
            throw new IllegalStateException(
                    "a " + kind.label() + " of " + bytes.length + " bytes is over the limit and must not be sent");
        }
        return bytes;
    }

    /** As {@link #decode(byte[], Limits)}, within {@link Limits#WIDEST}. */
    public static Message decode(byte[] bytes) {
        return decode(bytes, Limits.WIDEST);
    }

    /**
     * Decodes a message. Signatures are not checked here, nor whether a block's body matches its header.
     *
     * @throws IllegalArgumentException with a reason, if the bytes are not a message within the limits; no other
     *     exception is thrown
     */
    public static Message decode(byte[] bytes, Limits limits) {
        if (bytes.length == 0) {
            throw new IllegalArgumentException("a message has no bytes");
        }
        MessageKind kind = MessageKind.ofFirstByte(Byte.toUnsignedInt(bytes[0]));
        if (bytes.length > limits.bytes(kind)) {
            throw new IllegalArgumentException(
                    "a " + kind.label() + " of " + bytes.length + " bytes is over its limit");
        }
        return message(kind, Parsing.parse(bytes, limits.schema().message(kind), Wire.Envelope.parser()));
    }

    private static Wire.Envelope envelope(Message message) {
        Wire.Envelope.Builder wire = Wire.Envelope.newBuilder();
        if (message instanceof Message.ProposalMessage proposalMessage) {
            Wire.ProposalMessage.Builder body =
                    Wire.ProposalMessage.newBuilder().setProposal(ToWire.proposal(proposalMessage.proposal()));
            proposalMessage.entry().ifPresent(entry -> body.setEntry(ToWire.certificate(entry)));
            wire.setProposal(body);
        } else if (message instanceof Message.VoteMessage cast) {
            wire.setVote(ToWire.vote(cast.vote()));
        } else if (message instanceof Message.CertificateMessage certificateMessage) {
            wire.setCertificate(ToWire.certificate(certificateMessage.certificate()));
        } else if (message instanceof Message.TransactionsMessage transactionsMessage) {
            Wire.Transactions.Builder body = Wire.Transactions.newBuilder()
                    .addAllTransactions(ToWire.transactions(transactionsMessage.transactions()));
            transactionsMessage.round().ifPresent(round -> body.setRound(ToWire.round(round)));
            wire.setTransactions(body);
        } else if (message instanceof Message.StatusMessage statusMessage) {
            wire.setStatus(ToWire.status(statusMessage.status()));
        } else if (message instanceof Message.VoteRequest request) {
            wire.setVoteRequest(ToWire.round(request.round()));
        } else if (message instanceof Message.BlockRequest request) {
            wire.setBlockRequest(Wire.BlockRequest.newBuilder().setBlock(ToWire.blockId(request.block())));
        } else if (message instanceof Message.RangeRequest request) {
            wire.setRangeRequest(Wire.RangeRequest.newBuilder()
                    .setFrom(request.from().number())
                    .setCount(request.count()));
        } else if (message instanceof Message.BlockResponse blockResponse) {
            Wire.BlockResponse.Builder body = Wire.BlockResponse.newBuilder()
                    .setBlock(ToWire.block(blockResponse.block()))
                    .setById(blockResponse.byId());
            blockResponse
                    .finalization()
                    .ifPresent(certificate -> body.setFinalization(ToWire.certificate(certificate)));
            wire.setBlockResponse(body);
        } else if (message instanceof Message.EvidenceMessage evidenceMessage) {
            wire.setEvidence(ToWire.evidence(evidenceMessage.evidence()));
        } else if (message instanceof Message.HistoryRequest request) {
            wire.setHistoryRequest(Wire.HistoryRequest.newBuilder()
                    .setQuery(ToWire.historyQuery(request.query()))
                    .setSignature(ToWire.signature(request.signature())));
        } else if (message instanceof Message.HistoryResponse response) {
            wire.setHistoryResponse(
                    ToWire.historyAnswer(response.answer()).setSignature(ToWire.signature(response.signature())));
        } else if (message instanceof Message.SnapshotMessage snapshot) {
            wire.setSnapshot(ByteString.copyFrom(snapshot.content()));
        }
        return wire.build();
    }

    private static Message message(MessageKind kind, Wire.Envelope wire) {
        return switch (kind) {
            case PROPOSAL -> proposal(wire.getProposal());
            case VOTE -> new Message.VoteMessage(FromWire.vote(wire.getVote()));
            case CERTIFICATE -> new Message.CertificateMessage(FromWire.certificate(wire.getCertificate()));
            case TRANSACTIONS -> transactions(wire.getTransactions());
            case STATUS -> new Message.StatusMessage(FromWire.status(wire.getStatus()));
            case VOTE_REQUEST -> new Message.VoteRequest(FromWire.round(wire.getVoteRequest()));
            case BLOCK_REQUEST ->
                new Message.BlockRequest(FromWire.blockId(wire.getBlockRequest().getBlock()));
            case RANGE_REQUEST -> rangeRequest(wire.getRangeRequest());
            case BLOCK_RESPONSE -> blockResponse(wire.getBlockResponse());
            case EVIDENCE -> new Message.EvidenceMessage(FromWire.evidence(wire.getEvidence()));
            case HISTORY_REQUEST ->
                new Message.HistoryRequest(
                        FromWire.historyQuery(wire.getHistoryRequest().getQuery()),
                        FromWire.signature(wire.getHistoryRequest().getSignature()));
            case HISTORY_RESPONSE ->
                new Message.HistoryResponse(
                        FromWire.historyAnswer(wire.getHistoryResponse()),
                        FromWire.signature(wire.getHistoryResponse().getSignature()));
            case SNAPSHOT -> new Message.SnapshotMessage(wire.getSnapshot().toByteArray());
        };
    }

    private static Message proposal(Wire.ProposalMessage wire) {
        FromWire.require(wire.hasProposal(), "a proposal message has no proposal");
        return new Message.ProposalMessage(
                FromWire.proposal(wire.getProposal()),
                wire.hasEntry() ? Optional.of(FromWire.certificate(wire.getEntry())) : Optional.empty());
    }

    private static Message transactions(Wire.Transactions wire) {
        return new Message.TransactionsMessage(
                wire.hasRound() ? Optional.of(FromWire.round(wire.getRound())) : Optional.empty(),
                FromWire.transactions(wire.getTransactionsList()));
    }

    private static Message rangeRequest(Wire.RangeRequest wire) {
        FromWire.require(
                wire.getCount() >= 1 && wire.getCount() <= Limits.MAX_RANGE,
                "a range request asks for 1 to " + Limits.MAX_RANGE + " blocks");
        return new Message.RangeRequest(new Height(wire.getFrom()), wire.getCount());
    }

    private static Message blockResponse(Wire.BlockResponse wire) {
        FromWire.require(wire.hasBlock(), "a block response has no block");
        return new Message.BlockResponse(
                FromWire.block(wire.getBlock()),
                wire.hasFinalization() ? Optional.of(FromWire.certificate(wire.getFinalization())) : Optional.empty(),
                wire.getById());
    }
}
