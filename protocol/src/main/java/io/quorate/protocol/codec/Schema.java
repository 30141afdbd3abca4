package io.quorate.protocol.codec;

import io.quorate.crypto.hash.Hash;
import io.quorate.crypto.signature.PublicKey;
import io.quorate.protocol.codec.MessageShape.Field;
import io.quorate.protocol.types.BlockHeader;
import io.quorate.protocol.types.HistoryAnswer;
import io.quorate.protocol.types.Message;
import io.quorate.protocol.types.MessageKind;
import io.quorate.protocol.types.Receipt;
import io.quorate.protocol.types.Signers;
import io.quorate.protocol.types.Status;
import io.quorate.protocol.types.Status.ViewHoldings;
import io.quorate.protocol.types.Transaction;
import io.quorate.protocol.types.ValidatorSet;
import java.util.EnumMap;
import java.util.Map;

/** The shapes of all messages in {@code wire.proto}, within given limits. */
final class Schema {
    private final Map<MessageKind, MessageShape> messages = new EnumMap<>(MessageKind.class);
    private final MessageShape block;
    private final MessageShape certificate;
    private final MessageShape vote;
    private final MessageShape proposal;
    private final MessageShape validatorSet;
    private final MessageShape results;
    private final MessageShape evidence;
    private final MessageShape receipt;
    private final MessageShape steps;
    private final MessageShape signerCall;

    private Schema(Limits limits) {
        MessageShape round = MessageShape.of("round", Field.number(1), Field.number(2));
        MessageShape subject = MessageShape.of(
                "subject", Field.number(1), Field.message(2, round), Field.number(3), Field.bytes(4, Hash.SIZE));
        MessageShape signers =
                MessageShape.of("signers", Field.number(1), Field.bytes(2, Signers.byteLength(limits.validators())));
        MessageShape voteHoldings =
                MessageShape.of("vote's holdings", Field.message(1, subject), Field.message(2, signers));
        MessageShape viewHoldings = MessageShape.of(
                "view's holdings",
                Field.number(1),
                Field.number(2),
                Field.number(3),
                Field.number(4),
                Field.number(5),
                Field.messages(6, voteHoldings, ViewHoldings.MAX_VOTES));

        vote = MessageShape.of(
                "vote", Field.message(1, subject), Field.number(2), Field.bytes(3, limits.signatureBytes()));
        certificate = MessageShape.of(
                "certificate",
                Field.message(1, subject),
                Field.message(2, signers),
                Field.bytes(3, limits.signatureBytes(), limits.validators()));
        block = MessageShape.of(
                "block",
                Field.bytes(1, BlockHeader.BYTES),
                Field.bytes(2, limits.evidenceTransaction(), limits.transactions()));
        proposal = MessageShape.of("proposal", Field.message(1, block), Field.message(2, vote));
        validatorSet = MessageShape.of(
                "validator set",
                Field.messages(
                        1,
                        MessageShape.of(
                                "validator", Field.bytes(1, PublicKey.MAX_BYTES), Field.number(2), Field.number(3)),
                        ValidatorSet.LIMIT));
        // No length limit: results are read only from this node's own disk.
        results = MessageShape.of("list of results", Field.bytes(1, Integer.MAX_VALUE, limits.transactions()));

        MessageShape step = MessageShape.of(
                "step",
                Field.bytes(1, BlockHeader.BYTES),
                Field.message(2, certificate),
                Field.message(3, validatorSet));
        steps = MessageShape.of("list of steps", Field.messages(1, step, Receipt.MAX_STEPS));
        receipt = ReceiptForm.shape(step, validatorSet);

        Field header = Field.bytes(2, BlockHeader.BYTES);
        evidence = MessageShape.of(
                "piece of evidence",
                Field.message(1, MessageShape.of("pair of votes", Field.message(1, vote), Field.message(2, vote))),
                Field.message(2, MessageShape.of("invalid header", Field.message(1, vote), header)),
                Field.message(
                        3,
                        MessageShape.of(
                                "invalid transaction",
                                Field.message(1, vote),
                                header,
                                Field.number(3),
                                Field.bytes(4, Hash.SIZE, Limits.MAX_PATH),
                                Field.bytes(5, Transaction.MAX_BYTES))),
                Field.message(
                        4,
                        MessageShape.of(
                                "pair of certificates", Field.message(1, certificate), Field.message(2, certificate))));

        add(
                MessageKind.PROPOSAL,
                MessageShape.of("proposal message", Field.message(1, proposal), Field.message(2, certificate)));
        add(MessageKind.VOTE, vote);
        add(MessageKind.CERTIFICATE, certificate);
        add(
                MessageKind.TRANSACTIONS,
                MessageShape.of(
                        "transactions",
                        Field.message(1, round),
                        Field.bytes(2, limits.evidenceTransaction(), Limits.MAX_FORWARDED)));
        add(
                MessageKind.STATUS,
                MessageShape.of(
                        "status",
                        Field.message(1, round),
                        Field.number(2),
                        Field.message(3, round),
                        Field.messages(4, viewHoldings, Status.MAX_VIEWS),
                        Field.message(5, signers),
                        Field.messages(6, voteHoldings, Status.MAX_DISSENT)));
        add(MessageKind.VOTE_REQUEST, round);
        add(MessageKind.BLOCK_REQUEST, MessageShape.of("block request", Field.bytes(1, Hash.SIZE)));
        add(MessageKind.RANGE_REQUEST, MessageShape.of("range request", Field.number(1), Field.number(2)));
        add(
                MessageKind.BLOCK_RESPONSE,
                MessageShape.of(
                        "block response", Field.message(1, block), Field.message(2, certificate), Field.number(3)));
        add(MessageKind.EVIDENCE, evidence);
        MessageShape query = MessageShape.of(
                "history query",
                Field.bytes(1, PublicKey.MAX_BYTES),
                Field.number(2),
                Field.number(3),
                Field.message(4, round));
        Field signature = Field.bytes(2, limits.signatureBytes());
        add(MessageKind.HISTORY_REQUEST, MessageShape.of("history request", Field.message(1, query), signature));
        MessageShape answer = MessageShape.of(
                "history response",
                Field.message(1, query),
                signature,
                Field.bytes(3, PublicKey.MAX_BYTES),
                Field.message(4, round),
                Field.number(5),
                Field.messages(6, vote, HistoryAnswer.MAX_VOTES));
        add(MessageKind.HISTORY_RESPONSE, answer);
        signerCall = MessageShape.of(
                "call to a signer",
                Field.message(
                        1, MessageShape.of("opening", Field.number(1), Field.bytes(2, Hash.SIZE), Field.number(3))),
                Field.message(
                        2,
                        MessageShape.of(
                                "vote to sign",
                                Field.bytes(1, PublicKey.MAX_BYTES),
                                Field.message(2, subject),
                                Field.bytes(3, BlockHeader.BYTES))),
                Field.message(3, query),
                Field.message(4, answer),
                Field.message(5, MessageShape.of("ping", Field.number(1))));
        messages.put(
                MessageKind.SNAPSHOT,
                MessageShape.of(
                        "message", Field.bytes(MessageKind.SNAPSHOT.number(), Message.SnapshotMessage.MAX_BYTES)));
    }

    static Schema within(Limits limits) {
        return new Schema(limits);
    }

    private void add(MessageKind kind, MessageShape body) {
        messages.put(kind, MessageShape.of("message", Field.message(kind.number(), body)));
    }

    /** A whole message of one kind. */
    MessageShape message(MessageKind kind) {
        MessageShape messageShape = messages.get(kind);
        if (messageShape == null) {
            throw new IllegalStateException("no shape of " + kind);
        }
        return messageShape;
    }

    MessageShape block() {
        return block;
    }

    MessageShape certificate() {
        return certificate;
    }

    MessageShape vote() {
        return vote;
    }

    MessageShape proposal() {
        return proposal;
    }

    MessageShape validatorSet() {
        return validatorSet;
    }

    MessageShape results() {
        return results;
    }

    MessageShape evidence() {
        return evidence;
    }

    MessageShape receipt() {
        return receipt;
    }

    MessageShape steps() {
        return steps;
    }

    MessageShape signerCall() {
        return signerCall;
    }
}
