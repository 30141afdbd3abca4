package io.quorate.node.runtime.clients;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.node.EmptyBlocks;
import io.quorate.node.rpc.FakeNode;
import io.quorate.protocol.limits.NodeSize;
import io.quorate.protocol.port.Application.Event;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class BlockCacheTest {
    private static final Event OF_ONE_MEGABYTE = new Event("test", new TreeMap<>(Map.of("value", "x".repeat(1 << 20))));

    private final BlockCache cache = new BlockCache(new FakeNode(), NodeSize.DEFAULT);

    @Test
    void keepsTheEightBlocksThatWereUsedLast() {
        LongStream.rangeClosed(1, 8).forEach(height -> add(height, 0));
        assertThat(cache.get(1)).isPresent();
        add(9, 0);

        assertThat(cached()).containsExactly(1L, 3L, 4L, 5L, 6L, 7L, 8L, 9L);
    }

    @Test
    void keepsFewerBlocksIfTheirResultsAreLarge() {
        LongStream.rangeClosed(1, 8).forEach(height -> add(height, 12));

        assertThat(cached()).containsExactly(7L, 8L);
    }

    @Test
    void keepsABlockOverTheLimitUntilTheNextComes() {
        add(1, 40);
        assertThat(cached()).containsExactly(1L);
        add(2, 0);
        add(3, 0);
        assertThat(cached()).containsExactly(2L, 3L);
    }

    private void add(long height, int megabytes) {
        cache.add(new FinalBlock(
                EmptyBlocks.at(height), List.of(), Collections.nCopies(megabytes, OF_ONE_MEGABYTE), Optional.empty()));
    }

    private List<Long> cached() {
        return LongStream.rangeClosed(1, 9)
                .filter(height -> cache.get(height).isPresent())
                .boxed()
                .toList();
    }
}
