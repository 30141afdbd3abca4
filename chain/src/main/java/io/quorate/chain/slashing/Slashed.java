package io.quorate.chain.slashing;

import com.google.protobuf.Message;
import io.quorate.chain.module.Result;
import io.quorate.chain.proto.StakingProto;
import java.util.List;

/**
 * The result of {@link SubmitEvidence}.
 *
 * @param slashes the penalties, one per validator; collusion slashes all who took part
 */
public record Slashed(List<Slash> slashes) implements Result {
    public Slashed {
        slashes = List.copyOf(slashes);
    }

    /**
     * Reads what {@link #encode} wrote.
     *
     * @throws IllegalArgumentException if it is malformed
     */
    public static Slashed decode(byte[] encoded) {
        return new Slashed(Result.decode(StakingProto.Slashed.getDefaultInstance(), encoded).getSlashesList().stream()
                .map(Slash::of)
                .toList());
    }

    @Override
    public String module() {
        return SubmitEvidence.MODULE;
    }

    @Override
    public Message message() {
        return StakingProto.Slashed.newBuilder()
                .addAllSlashes(slashes.stream().map(Slash::toProto).toList())
                .build();
    }
}
