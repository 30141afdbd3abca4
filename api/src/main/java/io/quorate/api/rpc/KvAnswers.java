package io.quorate.api.rpc;

import io.quorate.api.json.Doc;
import io.quorate.crypto.signature.PublicKey;
import io.quorate.protocol.types.Bytes;
import io.quorate.protocol.types.Height;
import io.quorate.protocol.types.TransactionId;
import java.util.Optional;

/** The results of {@code kv.get} and {@code kv.put}. */
public final class KvAnswers {
    private KvAnswers() {}

    public record Value(
            @Doc("the key") String key,
            @Doc("the value, if its bytes are UTF-8") Optional<String> value,
            @Doc("the value's bytes") Bytes valueHex,

            @Doc("the key that last wrote it; outside a member's namespace, the only one that may change it")
            PublicKey owner,

            @Doc("the block that last wrote it") Height height,
            @Doc(AsOf.DOC) AsOf asOf) {}

    public record Written(
            @Doc("the key") String key,
            @Doc("whether it had no value before") boolean created,
            @Doc("the block that wrote it") Height height,
            @Doc("the transaction") TransactionId txId) {}
}
