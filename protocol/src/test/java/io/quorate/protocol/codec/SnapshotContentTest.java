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
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** The encoding of snapshot messages. A changed vector is a changed protocol. */
class SnapshotContentTest {
    private static final String ONE = "0000000000000001";
    private static final String TWO = "0000000000000002";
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
                "01" + ONE + TWO + "0000000000000003" + "0000000000000004" + "01");
        hasBytes(new Request(one, A, B), "03" + ONE + "0000000161" + "0000000162");
        hasBytes(
                new Part(one, A, true, List.of(new StateEntry(StateKey.of(A), B))),
                "04" + ONE + "0000000161" + "01" + "0000000161" + "0000000162");
        hasBytes(new None(one), "05" + ONE);
        hasBytes(
                new Reply(one, new Height(2), Optional.empty(), Optional.empty(), List.of()),
                "06" + ONE + TWO + "00000000".repeat(4));
    }

    @Test
    void aReversedRangeIsRefused() {
        isRefused(SnapshotContent.encode(new Request(Height.ZERO, B, A)), "ends before it begins");
    }

    @Test
    void aReplyWithinAReplyIsRefused() {
        isRefused(HexFormat.of().parseHex("06" + ONE + TWO + "0000000106" + "00000000".repeat(3)), "offer");
    }

    @Test
    void aPartEndsWithTheEntryThatFillsIt() {
        StateEntry full = new StateEntry(StateKey.of(A), new byte[SnapshotContent.PART_BYTES]);
        isRefused(SnapshotContent.encode(new Part(Height.ZERO, A, true, List.of(full, full))), "too long");
    }
}
