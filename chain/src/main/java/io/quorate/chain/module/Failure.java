package io.quorate.chain.module;

import com.google.protobuf.ByteString;
import io.quorate.chain.proto.ChainProto;
import io.quorate.crypto.signature.PublicKey;
import io.quorate.protocol.types.TransactionId;
import io.quorate.protocol.types.TransactionResult;
import java.util.List;

/**
 * Why a transaction failed: the decoded form of a {@link TransactionResult.Failed}. Immutable.
 *
 * @param code the code of the {@link FailureReason}, or one of the chain's own
 * @param variant the variant of that reason
 * @param details at most 8 values, each a {@code Long} (an {@code Integer} is widened), a {@link PublicKey} or a {@code
 *     String}, which is cut after 128 characters
 */
public record Failure(String code, int variant, List<Object> details) {
    private static final int MAX_DETAILS = 8;
    private static final int MAX_NAME_CHARACTERS = 128;

    /**
     * Copies the list.
     *
     * @throws IllegalArgumentException if there are too many details, or one of another type
     */
    public Failure {
        if (details.size() > MAX_DETAILS) {
            throw new IllegalArgumentException("a failure has at most " + MAX_DETAILS + " details");
        }
        details = details.stream().map(Failure::normalize).toList();
    }

    private static Object normalize(Object detail) {
        if (detail instanceof Long || detail instanceof Integer) {
            return ((Number) detail).longValue();
        }
        if (detail instanceof String name) {
            int[] kept = name.codePoints().limit(MAX_NAME_CHARACTERS).toArray();
            return new String(kept, 0, kept.length);
        }
        if (detail instanceof PublicKey) {
            return detail;
        }
        throw new IllegalArgumentException("a detail of a failure is an int, long, String or PublicKey, not a "
                + detail.getClass().getName());
    }

    /**
     * Decodes the failure of a transaction.
     *
     * @throws IllegalArgumentException if the details are malformed
     */
    public static Failure of(TransactionResult.Failed failed) {
        return decode(failed.code(), ByteString.copyFrom(failed.details()));
    }

    /**
     * Decodes a failure from its code and what {@link #encodeDetails} wrote.
     *
     * @throws IllegalArgumentException if the details are malformed
     */
    public static Failure decode(String code, ByteString bytes) {
        ChainProto.FailureDetails encoded =
                Encoding.decodeStrictly(ChainProto.FailureDetails.getDefaultInstance(), bytes);
        List<Object> details = encoded.getDetailsList().stream()
                .<Object>map(detail -> switch (detail.getValueCase()) {
                    case NUMBER -> detail.getNumber();
                    case NAME -> detail.getName();
                    case ACCOUNT -> PublicKey.of(detail.getAccount().toByteArray());
                    case VALUE_NOT_SET -> throw new IllegalArgumentException("a detail of a failure has no value");
                })
                .toList();
        return new Failure(code, encoded.getVariant(), details);
    }

    /**
     * The result of a transaction that failed in this way.
     *
     * @param operation the index of the operation, from 0
     * @param module the module that it calls; empty if it names none of the chain
     */
    public TransactionResult.Failed toResult(TransactionId transaction, int operation, String module) {
        return new TransactionResult.Failed(transaction, operation, module, code, encodeDetails());
    }

    /** Variant and details as a block records them: a {@code quorate.chain.FailureDetails}. */
    public byte[] encodeDetails() {
        ChainProto.FailureDetails.Builder out =
                ChainProto.FailureDetails.newBuilder().setVariant(variant);
        for (Object detail : details) {
            if (detail instanceof Long number) {
                out.addDetailsBuilder().setNumber(number);
            } else if (detail instanceof PublicKey account) {
                out.addDetailsBuilder().setAccount(ByteString.copyFrom(account.toBytes()));
            } else {
                out.addDetailsBuilder().setName((String) detail);
            }
        }
        return Encoding.encode(out.build());
    }

    /** The details as text without control characters. */
    public List<String> printableDetails() {
        return details.stream()
                .map(detail -> detail instanceof PublicKey account
                        ? account.toHex()
                        : Unicode13Text.printable(detail.toString()))
                .toList();
    }
}
