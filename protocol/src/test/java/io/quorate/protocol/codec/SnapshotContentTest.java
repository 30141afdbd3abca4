package io.quorate.protocol.codec;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.protocol.codec.SnapshotContent.None;
import io.quorate.protocol.codec.SnapshotContent.Part;
import io.quorate.protocol.codec.SnapshotContent.Query;
import io.quorate.protocol.codec.SnapshotContent.Reply;
import io.quorate.protocol.codec.SnapshotContent.Request;
import io.quorate.protocol.port.StateEntry;
import io.quorate.protocol.port.StateKey;
import io.quorate.protocol.types.Epoch;
import io.quorate.protocol.types.Height;
import java.util.Collections;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** The encoding of snapshot messages. A changed vector is a changed protocol. */
class SnapshotContentTest {
    private static final byte[] A = {0x61};
    private static final byte[] B = {0x62};

    private static void hasBytes(SnapshotContent content, String hex) {
        byte[] bytes = HexFormat.of().parseHex(hex);
        assertThat(SnapshotContent.encode(content)).isEqualTo(bytes);
        assertThat(SnapshotContent.encode(SnapshotContent.decode(bytes))).isEqualTo(bytes);
    }

    private static void isRefused(byte[] bytes, String reason) {
        assertThatThrownBy(() -> SnapshotContent.decode(bytes))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining(reason);
    }

    @Test
    void messagesHaveFixedBytes() {
        Height one = new Height(1);
        hasBytes(
                new Query(one, new Epoch(2), new Height(3), new Height(4), true),
                "0a0a" + "0801" + "1002" + "1803" + "2004" + "2801");
        hasBytes(new Request(one, A, B), "1a08" + "0801" + "120161" + "1a0162");
        hasBytes(
                new Part(one, A, true, List.of(new StateEntry(StateKey.of(A), B))),
                "220f" + "0801" + "120161" + "1801" + "2206" + "0a0161" + "120162");
        hasBytes(new None(one), "2a02" + "0801");
        hasBytes(
                new Reply(one, new Height(2), Optional.empty(), Optional.empty(), List.of()), "1204" + "0801" + "1002");
    }

    @Test
    void aReversedRangeIsRefused() {
        isRefused(SnapshotContent.encode(new Request(Height.ZERO, B, A)), "ends before it begins");
    }

    @Test
    void anOfferWithoutAProofIsRefused() {
        isRefused(HexFormat.of().parseHex("12021a00"), "steps is empty");
    }

    @Test
    void aPartCannotPassAsAQuery() {
        byte[] both = HexFormat.of().parseHex("0a00" + "2200");
        assertThat(SnapshotContent.expectsReply(both)).isTrue();
        isRefused(both, "more than once");
    }

    @Test
    void theEntriesOfAPartAreCountedBeforeTheyAreParsed() {
        List<StateEntry> tiny =
                Collections.nCopies(SnapshotContent.PART_BYTES / 2 + 1, new StateEntry(StateKey.of(A), new byte[0]));
        isRefused(SnapshotContent.encode(new Part(Height.ZERO, A, true, tiny)), "more than 131072 times");
    }

    @Test
    void aRequestWithTheLongestKeysIsARequest() {
        byte[] key = new byte[StateKey.MAX_BYTES];
        byte[] bytes = SnapshotContent.encode(new Request(new Height(Long.MAX_VALUE), key, key));
        assertThat(SnapshotContent.expectsReply(bytes)).isTrue();
        assertThat(SnapshotContent.decode(bytes)).isInstanceOf(Request.class);
    }

    @Test
    void aPartEndsWithTheEntryThatFillsIt() {
        StateEntry full =
                new StateEntry(StateKey.of(A), new byte[SnapshotContent.MAX_PART_FACTOR * SnapshotContent.PART_BYTES]);
        isRefused(SnapshotContent.encode(new Part(Height.ZERO, A, true, List.of(full, full))), "too long");
    }
}
