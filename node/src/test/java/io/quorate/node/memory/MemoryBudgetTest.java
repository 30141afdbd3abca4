package io.quorate.node.memory;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.protocol.consensus.BlockMemory;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class MemoryBudgetTest {
    @ParameterizedTest
    @CsvSource({"512MB,512MB", "512m,512MB", "512Mi,536MB", "1.5 GB,1500MB", "2GiB,2147MB"})
    void readsDecimalAndBinaryUnits(String text, String size) {
        assertThat(MemoryBudget.parse(text)).hasToString(size);
    }

    @ParameterizedTest
    @CsvSource({"511MB,at least 512MB", "999999999GiB,at most", "2048,such as 2GB", "-1GB,not a size"})
    void aWrongSizeGetsAdvice(String text, String advice) {
        assertThatThrownBy(() -> MemoryBudget.parse(text)).hasMessageContaining(advice);
    }

    @ParameterizedTest
    @CsvSource({
        "1,false,1,512MB",
        "12,false,1,2000MB",
        "12,false,10,600MB",
        "256,false,1,2000MB",
        "2,true,1,1500MB",
        "4,true,3,1000MB"
    })
    void theDefaultIsAShareOfTheMachineOrContainer(long gigabytes, boolean container, int nodes, String size) {
        assertThat(MemoryBudget.byDefault(new MachineMemory(gigabytes * 1_000_000_000, container), nodes))
                .hasToString(size);
    }

    @Test
    void javaGetsTheHeapAndALimitOfDirectMemoryThatNoBudgetReaches() {
        assertThat(MemoryBudget.MINIMUM.describe(172_000_000))
                .isEqualTo("512 MB: heap 175, store 85, network 40, Java itself 210");
        assertThat(MemoryBudget.MINIMUM.javaOptions(List.of()))
                .containsExactly(
                        "-XX:MaxDirectMemorySize=488m",
                        "-Xmx167m",
                        "-XX:NewSize=33m",
                        "-XX:MaxNewSize=33m",
                        "-XX:NewRatio=1");
    }

    @Test
    void theOperatorsHeapIsLeftAloneAndReported() {
        assertThat(MemoryBudget.MINIMUM.javaOptions(List.of("-Xmx48m")))
                .containsExactly("-XX:MaxDirectMemorySize=488m");
        assertThat(MemoryBudget.MINIMUM.describe(50_000_000)).endsWith("started with a heap of 50 MB");
    }

    @Test
    void aQueueFollowsTheMemoryBetweenItsLeastAndItsFullSize() {
        assertThat(Stream.of("512MB", "1GB", "2GB", "64GB")
                        .map(size -> MemoryBudget.parse(size).scale(100, 20)))
                .containsExactly(20L, 43L, 100L, 100L);
    }

    @Test
    void theStoreIsSmallUnlessMoreThanTheLargestDefaultIsGiven() {
        assertThat(Stream.of("512MB", "900MB", "2GB", "4GB", "20GB")
                        .map(size -> MemoryBudget.parse(size).store() / 1_000_000))
                .containsExactly(85L, 150L, 150L, 1_150L, 6_000L);
    }

    @Test
    void aSmallContainerIsWarnedOf() {
        MachineMemory enough = new MachineMemory(512 << 20, true);

        assertThat(MemoryBudget.MINIMUM
                        .shortage(new MachineMemory(256 << 20, true))
                        .orElseThrow()
                        .warning())
                .contains("this container has 268 MB", "provide more memory");
        assertThat(MemoryBudget.parse("1GB").shortage(enough).orElseThrow().warning())
                .contains("lower --memory");
        assertThat(MemoryBudget.MINIMUM.shortage(enough)).isEmpty();
    }

    @Test
    void theMemoryForBlocksFollowsTheBudget() {
        assertThat(MemoryBudget.MINIMUM.blocks()).isEqualTo(BlockMemory.MINIMUM);
        assertThat(MemoryBudget.parse("1500MB").blocks().bytes()).isBetween(80L << 20, 100L << 20);
        assertThat(MemoryBudget.parse("8GB").blocks()).isEqualTo(BlockMemory.FULL);
    }
}
