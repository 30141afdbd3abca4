package io.quorate.ledger;

import io.quorate.chain.state.RecordReader;
import io.quorate.chain.state.RecordWriter;
import io.quorate.crypto.signature.PublicKey;
import io.quorate.protocol.types.TransactionId;
import io.quorate.protocol.types.TransactionResult;
import java.util.List;
import java.util.stream.Stream;

/**
 * Why a transaction failed: the decoded form of a {@link TransactionResult.Failed}, as {@link Result} is that of a success. A
 * receipt holds codes and data only; {@link #message} makes the sentence. Immutable.
 *
 * <p>The receipt's details are one byte for the case of the code, then the values: a number in 8 bytes, an instance id
 * or an account behind its 4-byte length.
 */
public record Failure(FailureReason reason, List<Detail> details) {
    /** The type of a detail. */
    public enum Type {
        NUMBER,
        INSTANCE_ID,
        ACCOUNT
    }

    /** A value from the operation or the state. There is no type for free text. */
    public sealed interface Detail {
        /** A count, limit, index, epoch or block time. */
        record Numeric(long value) implements Detail {}

        /** A well-formed instance id. */
        record InstanceId(String value) implements Detail {
            public InstanceId {
                Texts.instanceId(value);
            }
        }

        /** The key or address of an account. */
        record Account(PublicKey value) implements Detail {}

        static Detail of(long number) {
            return new Numeric(number);
        }

        static Detail of(String instanceId) {
            return new InstanceId(instanceId);
        }

        static Detail of(PublicKey account) {
            return new Account(account);
        }

        default Type type() {
            return this instanceof Numeric ? Type.NUMBER : this instanceof InstanceId ? Type.INSTANCE_ID : Type.ACCOUNT;
        }
    }

    /**
     * Copies the list.
     *
     * @throws IllegalArgumentException if the reason has details of other types
     */
    public Failure {
        details = List.copyOf(details);
        if (!details.stream().map(Detail::type).toList().equals(reason.types())) {
            throw new IllegalArgumentException(reason + " has the details " + reason.types() + ", not " + details);
        }
    }

    /**
     * Decodes the failure of a receipt.
     *
     * @throws IllegalArgumentException if this version does not know the code or its case, or the details are malformed
     */
    public static Failure of(TransactionResult.Failed receipt) {
        FailureCode code = FailureCode.valueOf(receipt.code());
        RecordReader in = new RecordReader(receipt.details());
        FailureReason reason = in.coded(
                "case of " + code,
                Stream.of(FailureReason.values())
                        .filter(each -> each.code() == code)
                        .toArray(FailureReason[]::new),
                FailureReason::number);
        List<Detail> details = reason.types().stream()
                .map(type -> switch (type) {
                    case NUMBER -> Detail.of(in.number());
                    case INSTANCE_ID -> Detail.of(in.text());
                    case ACCOUNT -> Detail.of(in.key());
                })
                .toList();
        in.end();
        return new Failure(reason, details);
    }

    /** The sentence for a receipt, also for one that cannot be decoded. Safe to print, whoever sent the receipt. */
    public static String messageOf(TransactionResult.Failed receipt) {
        try {
            return of(receipt).message();
        } catch (IllegalArgumentException e) {
            return "this version cannot decode the details of the failure";
        }
    }

    /** The receipt of a transaction that failed at the operation with this index, from 0. */
    public TransactionResult.Failed toReceipt(TransactionId transaction, int operation) {
        RecordWriter out = new RecordWriter().octet(reason.number());
        for (Detail detail : details) {
            if (detail instanceof Detail.Numeric number) {
                out.number(number.value());
            } else if (detail instanceof Detail.InstanceId instance) {
                out.text(instance.value());
            } else {
                out.key(((Detail.Account) detail).value());
            }
        }
        return new TransactionResult.Failed(
                transaction, operation, reason.code().name(), out.toBytes());
    }

    /** A sentence for people. Its wording may change in any version. */
    public String message() {
        StringBuilder message = new StringBuilder(reason.template());
        for (Detail detail : details) {
            int at = message.indexOf("{}");
            message.replace(at, at + 2, text(detail));
        }
        return message.toString();
    }

    private static String text(Detail detail) {
        if (detail instanceof Detail.Numeric number) {
            return Long.toString(number.value());
        }
        return detail instanceof Detail.InstanceId instance
                ? instance.value()
                : ((Detail.Account) detail).value().toHex();
    }
}
