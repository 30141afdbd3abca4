package io.quorate.api.rpc;

import io.quorate.api.json.Doc;
import io.quorate.api.json.Values;
import io.quorate.api.text.Utf8Text;
import io.quorate.crypto.signature.PublicKey;
import io.quorate.modules.values.StoredValue;
import io.quorate.protocol.types.Bytes;
import io.quorate.protocol.types.Height;
import io.quorate.protocol.types.TransactionId;
import java.util.List;
import java.util.Optional;

/** The results of the methods of the key-value store. */
public final class KvAnswers {
    /** The most entries or changes in one answer. */
    public static final int MAX_PAGE = 1_000;

    private static final String UNLESS_LEAN = "; a lean answer has them only if they are not UTF-8";

    private KvAnswers() {}

    public record Value(
            @Doc("the key") String key,
            @Doc("the value, if its bytes are UTF-8") Optional<String> value,

            @Doc("the value's bytes" + UNLESS_LEAN) @Values(text = "value")
            Bytes valueHex,

            @Doc("the key that last wrote it; outside a member's namespace, the only one that may change it")
            PublicKey owner,

            @Doc("the block that last wrote it") Height height,
            @Doc(AsOf.DOC) AsOf asOf) {
        public static Value of(String key, StoredValue stored, AsOf asOf) {
            return new Value(key, Utf8Text.of(stored.value()), stored.value(), stored.owner(), stored.height(), asOf);
        }
    }

    public record Written(
            @Doc("the key") String key,
            @Doc("whether it had no value before") boolean created,
            @Doc("the block that wrote it") Height height,
            @Doc("the transaction") TransactionId txId) {}

    public record Deleted(
            @Doc("the key") String key,
            @Doc("the block that deleted it") Height height,
            @Doc("the transaction") TransactionId txId) {}

    public record ListedKey(
            @Doc("the key") String key,
            @Doc("the value, if its bytes are UTF-8") Optional<String> value,

            @Doc("the value's bytes" + UNLESS_LEAN) @Values(text = "value")
            Bytes valueHex,

            @Doc("the block that last wrote it") Height height) {}

    public record KeyPage(
            @Doc("the full prefix") String prefix,

            @Doc("the entries, in the order of their keys' bytes")
            List<ListedKey> entries,

            @Doc("the parameter after for the next page; absent on the last page")
            Optional<String> next,

            @Doc(AsOf.DOC) AsOf asOf) {}

    public record KeyChange(
            @Doc("the key") String key,
            @Doc("whether the key was deleted") boolean deleted,
            @Doc("the new value, if its bytes are UTF-8") Optional<String> value,

            @Doc("the new value's bytes, unless the key was deleted" + UNLESS_LEAN) @Values(text = "value")
            Optional<Bytes> valueHex,

            @Doc("the block") Height height,

            @Doc("the position among the block's changes of all keys, from 0")
            int index,

            @Doc("the transaction") TransactionId txId) {}

    public record ChangePage(
            @Doc("the full prefix") String prefix,
            @Doc("the changes, oldest first") List<KeyChange> changes,
            @Doc("fromHeight for the next call") Height nextHeight,
            @Doc("fromIndex for the next call") int nextIndex,
            @Doc(AsOf.DOC) AsOf asOf) {}
}
