package io.quorate.chain.staking;

import io.quorate.chain.state.Overlay;
import io.quorate.chain.state.RecordReader;
import io.quorate.chain.state.RecordWriter;
import io.quorate.chain.state.Space;
import io.quorate.crypto.signature.PublicKey;
import io.quorate.protocol.port.ReadableState;
import io.quorate.protocol.port.StateKey;
import io.quorate.protocol.types.Bytes;
import io.quorate.protocol.types.VotingPower;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * A grant of stake to an account. It is executed once a quorum of validators has signed it. Grants are kept for ever,
 * so that each id is executed only once.
 *
 * @param id 16 bytes
 * @param signers the accounts of the validators that have signed; empty after the execution
 */
public record Grant(Bytes id, PublicKey account, VotingPower amount, boolean executed, List<PublicKey> signers) {
    /** Length of the id, in bytes. */
    public static final int ID_BYTES = 16;

    private static final int FORMAT = 1;

    public Grant {
        signers = List.copyOf(signers);
    }

    public static Optional<Grant> find(ReadableState state, Bytes id) {
        return state.get(keyOf(id)).map(bytes -> fromBytes(id, bytes));
    }

    public Grant signedBy(PublicKey signer) {
        List<PublicKey> more = new ArrayList<>(signers);
        more.add(signer);
        return new Grant(id, account, amount, executed, more);
    }

    public Grant done() {
        return new Grant(id, account, amount, true, List.of());
    }

    public void store(Overlay overlay) {
        RecordWriter out = new RecordWriter()
                .octet(FORMAT)
                .key(account)
                .number(amount.units())
                .flag(executed)
                .integer(signers.size());
        signers.forEach(out::key);
        overlay.put(keyOf(id), out.toBytes());
    }

    private static Grant fromBytes(Bytes id, byte[] bytes) {
        return RecordReader.read(
                bytes,
                FORMAT,
                in -> new Grant(id, in.key(), new VotingPower(in.number()), in.flag(), in.list(in::key)));
    }

    private static StateKey keyOf(Bytes id) {
        return Space.GRANT.key(id.toBytes());
    }
}
