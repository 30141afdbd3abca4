package io.quorate.protocol.codec;

import com.google.protobuf.ByteString;
import io.quorate.crypto.hash.Hash;
import io.quorate.protocol.codec.wire.Wire;
import io.quorate.protocol.types.BlockHeader;
import io.quorate.protocol.types.Bytes;
import io.quorate.protocol.types.Height;
import io.quorate.protocol.types.Message;
import io.quorate.protocol.types.MessageKind;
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
        byte[] bytes = envelope(message).build().toByteArray();
        MessageKind kind = message.kind();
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
        return message(kind, limits.reader().read(bytes));
    }

    private static Wire.Envelope.Builder envelope(Message message) {
        Wire.Envelope.Builder wire = Wire.Envelope.newBuilder();
        return switch (message) {
            case Message.ProposalMessage proposal -> wire.setProposal(body(proposal));
            case Message.VoteMessage sent -> wire.setVote(ToWire.vote(sent.vote()));
            case Message.CertificateMessage sent -> wire.setCertificate(ToWire.certificate(sent.certificate()));
            case Message.TransactionsMessage sent -> wire.setTransactions(body(sent));
            case Message.StatusMessage sent -> wire.setStatus(ToWire.status(sent.status()));
            case Message.VoteRequest request -> wire.setVoteRequest(ToWire.round(request.round()));
            case Message.BlockRequest request -> wire.setBlockRequest(body(request));
            case Message.RangeRequest request -> wire.setRangeRequest(body(request));
            case Message.BlockResponse response -> wire.setBlockResponse(body(response));
            case Message.EvidenceMessage sent -> wire.setEvidence(ToWire.evidence(sent.evidence()));
            case Message.HistoryRequest request -> wire.setHistoryRequest(body(request));
            case Message.HistoryResponse response -> wire.setHistoryResponse(body(response));
            case Message.CompactProposal proposal -> wire.setCompactProposal(body(proposal));
            case Message.BlockTransactions answer -> wire.setBlockTransactions(body(answer));
            case Message.SnapshotMessage snapshot -> wire.setSnapshot(ByteString.copyFrom(snapshot.content()));
        };
    }

    private static Wire.ProposalMessage.Builder body(Message.ProposalMessage message) {
        Wire.ProposalMessage.Builder body =
                Wire.ProposalMessage.newBuilder().setProposal(ToWire.proposal(message.proposal()));
        message.entry().ifPresent(entry -> body.setEntry(ToWire.certificate(entry)));
        return body;
    }

    private static Wire.CompactProposal.Builder body(Message.CompactProposal proposal) {
        Wire.CompactProposal.Builder body = Wire.CompactProposal.newBuilder()
                .setHeader(ToWire.shared(proposal.header().toBytes()))
                .setVote(ToWire.vote(proposal.vote()));
        proposal.names().forEach(name -> body.addNames(ToWire.shared(name.toBytes())));
        proposal.entry().ifPresent(entry -> body.setEntry(ToWire.certificate(entry)));
        return body;
    }

    private static Wire.BlockTransactions.Builder body(Message.BlockTransactions answer) {
        return Wire.BlockTransactions.newBuilder()
                .setBlock(ToWire.blockId(answer.block()))
                .addAllTransactions(ToWire.transactions(answer.transactions()));
    }

    private static Wire.Transactions.Builder body(Message.TransactionsMessage message) {
        Wire.Transactions.Builder body =
                Wire.Transactions.newBuilder().addAllTransactions(ToWire.transactions(message.transactions()));
        message.round().ifPresent(round -> body.setRound(ToWire.round(round)));
        return body;
    }

    private static Wire.BlockRequest.Builder body(Message.BlockRequest request) {
        return Wire.BlockRequest.newBuilder()
                .setBlock(ToWire.blockId(request.block()))
                .setPositions(ToWire.shared(request.positions().toBytes()))
                .setCompact(request.compact());
    }

    private static Wire.RangeRequest.Builder body(Message.RangeRequest request) {
        return Wire.RangeRequest.newBuilder().setFrom(request.from().number()).setCount(request.count());
    }

    private static Wire.BlockResponse.Builder body(Message.BlockResponse response) {
        Wire.BlockResponse.Builder body = Wire.BlockResponse.newBuilder()
                .setBlock(ToWire.block(response.block()))
                .setById(response.byId());
        response.finalization().ifPresent(certificate -> body.setFinalization(ToWire.certificate(certificate)));
        return body;
    }

    private static Wire.HistoryRequest.Builder body(Message.HistoryRequest request) {
        return Wire.HistoryRequest.newBuilder()
                .setQuery(ToWire.historyQuery(request.query()))
                .setSignature(ToWire.signature(request.signature()));
    }

    private static Wire.HistoryResponse.Builder body(Message.HistoryResponse response) {
        return ToWire.historyAnswer(response.answer()).setSignature(ToWire.signature(response.signature()));
    }

    private static Message message(MessageKind kind, Wire.Envelope wire) {
        return switch (kind) {
            case PROPOSAL -> proposal(wire.getProposal());
            case VOTE -> new Message.VoteMessage(FromWire.vote(wire.getVote()));
            case CERTIFICATE -> new Message.CertificateMessage(FromWire.certificate(wire.getCertificate()));
            case TRANSACTIONS -> transactions(wire.getTransactions());
            case STATUS -> new Message.StatusMessage(FromWire.status(wire.getStatus()));
            case VOTE_REQUEST -> new Message.VoteRequest(FromWire.round(wire.getVoteRequest()));
            case BLOCK_REQUEST -> blockRequest(wire.getBlockRequest());
            case COMPACT_PROPOSAL -> compactProposal(wire.getCompactProposal());
            case BLOCK_TRANSACTIONS ->
                new Message.BlockTransactions(
                        FromWire.blockId(wire.getBlockTransactions().getBlock()),
                        FromWire.transactions(wire.getBlockTransactions().getTransactionsList()));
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

    private static Message compactProposal(Wire.CompactProposal wire) {
        FromWire.require(wire.hasVote(), "a compact proposal has no vote");
        return new Message.CompactProposal(
                BlockHeader.fromBytes(wire.getHeader().toByteArray()),
                wire.getNamesList().stream()
                        .map(name -> Hash.of(name.toByteArray()))
                        .toList(),
                FromWire.vote(wire.getVote()),
                wire.hasEntry() ? Optional.of(FromWire.certificate(wire.getEntry())) : Optional.empty());
    }

    private static Message blockRequest(Wire.BlockRequest wire) {
        byte[] positions = wire.getPositions().toByteArray();
        FromWire.require(
                positions.length == 0 || positions[positions.length - 1] != 0,
                "a bitmap of positions ends with a zero byte");
        return new Message.BlockRequest(FromWire.blockId(wire.getBlock()), Bytes.of(positions), wire.getCompact());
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
