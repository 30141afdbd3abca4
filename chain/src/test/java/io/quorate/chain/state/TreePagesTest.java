package io.quorate.chain.state;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.chain.MemberChain;
import io.quorate.chain.snapshot.ChainSnapshots;
import io.quorate.crypto.hash.Sha256;
import io.quorate.protocol.memory.MemorySortedState;
import io.quorate.protocol.memory.MemoryState;
import io.quorate.protocol.port.SortedState;
import io.quorate.protocol.port.StateEntry;
import io.quorate.protocol.port.StateKey;
import io.quorate.protocol.port.StateRange;
import java.io.ByteArrayOutputStream;
import java.util.List;
import java.util.TreeMap;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TreePagesTest {

    @ParameterizedTest
    @CsvSource({
        "1, 057f0fb9fee380c971384f348a2a30807c7738a90a44731de157c71e840d6d60",
        "2, 4180552ce093818069e67b9cd353347542a83c43369d87ccd8c6a61843c75c06",
        "5, 0182df666a45460dd05df3a09484464a6c672eb99c4443a9001713a03cce19d3",
        "1000, a87f9fa988e9385179e6eaada834fa12c78de452c0160d5db4b771587e07ca36",
    })
    void thePagesOfASnapshotHaveAFixedEncodingInPartsOfAnySize(int keys, String digest) {
        TreeMap<StateKey, byte[]> entries = new TreeMap<>();
        for (int i = 0; i < keys; i++) {
            entries.put(StateKey.of("k" + i), new byte[] {(byte) i});
        }
        SortedState pages = new TreePages(new MemorySortedState(entries), MemoryState.of(entries));

        for (int partBytes : new int[] {1, 5_000, Integer.MAX_VALUE}) {
            ByteArrayOutputStream all = new ByteArrayOutputStream();
            for (int level = 0; level < ChainSnapshots.LEVELS; level++) {
                MemberChain.layoutWithoutModules()
                        .treeLevel(level)
                        .forEach(range -> read(pages, range, partBytes, all));
            }
            assertThat(Sha256.hash(all.toByteArray()).toHex())
                    .as("parts of %d", partBytes)
                    .isEqualTo(digest);
        }
    }

    private static void read(SortedState pages, StateRange range, int partBytes, ByteArrayOutputStream out) {
        List<StateEntry> part = pages.entries(range.from(), range.to(), partBytes);
        for (StateEntry page : part) {
            out.writeBytes(page.key().toBytes());
            out.writeBytes(page.value());
        }
        if (StateEntry.bytes(part) >= partBytes) {
            read(pages, range.after(part.get(part.size() - 1).key()), partBytes, out);
        }
    }
}
