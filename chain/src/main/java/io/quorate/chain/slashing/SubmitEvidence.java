package io.quorate.chain.slashing;

import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import io.quorate.chain.module.Encoding;
import io.quorate.chain.module.Operation;
import io.quorate.chain.proto.StakingProto;
import io.quorate.chain.state.OnlyOperation;
import io.quorate.protocol.codec.StoredForms;
import io.quorate.protocol.types.Evidence;
import io.quorate.protocol.types.Transaction;
import java.util.Arrays;

/** Submits evidence of misbehaviour: the call of the module "slashing". It must be alone in its transaction. */
public record SubmitEvidence(Evidence evidence) implements Operation {
    public static final String MODULE = "slashing";

    /** Whether a transaction is one such call. This is cheap; the call may be malformed. */
    public static boolean isAloneIn(Transaction transaction) {
        return OnlyOperation.isFor(MODULE, transaction);
    }

    /**
     * Decodes a call.
     *
     * @throws IllegalArgumentException if it is malformed, or the evidence is not in its canonical encoding
     */
    public static SubmitEvidence decode(ByteString call) {
        byte[] bytes = Encoding.decodeStrictly(StakingProto.SubmitEvidence.getDefaultInstance(), call)
                .getEvidence()
                .toByteArray();
        Evidence evidence = StoredForms.evidence(bytes);
        if (!Arrays.equals(StoredForms.encode(evidence), bytes)) {
            throw new IllegalArgumentException("the evidence is not in its canonical encoding");
        }
        return new SubmitEvidence(evidence);
    }

    @Override
    public String module() {
        return MODULE;
    }

    @Override
    public Message call() {
        return StakingProto.SubmitEvidence.newBuilder()
                .setEvidence(ByteString.copyFrom(StoredForms.encode(evidence)))
                .build();
    }
}
