package io.quorate.node.daemon;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.node.memory.MemoryBudget;
import java.io.IOException;
import java.lang.ref.Reference;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs Java with the heap options of a node that has 4 GB. */
class ElasticHeapTest {
    @Test
    void theOldGenerationHoldsOnlyThePagesThatAreInUseAndGrowsForLiveData() throws Exception {
        List<Long> megabytes =
                run("-XX:+UseSerialGC").lines().map(Long::valueOf).toList();

        assertThat(megabytes.get(0)).as("heap at the start").isLessThan(70);
        assertThat(megabytes.get(1)).as("estimate of 500 MB of garbage").isBetween(450L, 550L);
        assertThat(megabytes.get(2)).as("heap after a reset").isBetween(70L, 100L);
        assertThat(megabytes.get(3)).as("heap after another collection").isGreaterThanOrEqualTo(megabytes.get(2));
        assertThat(megabytes.get(4)).as("resident memory returned of 150 MB").isGreaterThan(130);
        assertThat(megabytes.get(5)).as("heap after that").isBetween(70L, 100L);
        assertThat(megabytes.get(6)).as("heap after rare collections").isEqualTo(megabytes.get(5));
        assertThat(megabytes.get(7)).as("heap after frequent ones").isGreaterThan(megabytes.get(5) + 15);
        assertThat(megabytes.get(8)).as("heap with 400 MB of full queues").isGreaterThan(400);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "-XX:+UseG1GC",
                "-XX:+UseSerialGC -XX:+ShrinkHeapInSteps",
                "-XX:+UseSerialGC --limit-modules=java.se"
            })
    void anyOtherHeapIsLeftAlone(String options) throws Exception {
        assertThat(run(options)).isEqualToIgnoringNewLines("fixed");
    }

    private static String run(String options) throws IOException, InterruptedException {
        List<String> command = new ArrayList<>();
        command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
        Files.readAllLines(Path.of("..", "config", "jvm.options")).stream()
                .dropWhile(line -> !line.equals("[node-heap]"))
                .takeWhile(line -> !line.isEmpty())
                .filter(line -> line.startsWith("-"))
                .forEach(command::add);
        command.addAll(MemoryBudget.parse("4GB").javaOptions(List.of()));
        command.addAll(List.of(options.split(" ", -1)));
        command.addAll(List.of("-Xlog:disable", "-cp", System.getProperty("java.class.path"), Story.class.getName()));
        Process java = new ProcessBuilder(command)
                .redirectError(ProcessBuilder.Redirect.INHERIT)
                .start();
        String output = new String(java.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(java.waitFor()).as(output).isZero();
        return output;
    }

    /** Prints sizes in MB. */
    static final class Story {
        private Story() {}

        public static void main(String[] arguments) throws IOException {
            Optional<ElasticHeap> found = ElasticHeap.find();
            if (found.isEmpty()) {
                System.out.println("fixed");
                return;
            }
            ElasticHeap heap = found.get();
            print(Runtime.getRuntime().totalMemory());
            // 20 MB stay alive, as in a node.
            byte[][] live = new byte[200][];
            for (int i = 0; i < 5_000; i++) {
                live[i < live.length ? i : 0] = new byte[100_000];
            }
            print(heap.allocatedBytes());
            heap.reset();
            print(Runtime.getRuntime().totalMemory());
            System.gc();
            print(Runtime.getRuntime().totalMemory());
            // Like a key derivation, this leaves garbage in the old generation.
            live[0] = new byte[150_000_000];
            live[0] = new byte[0];
            long before = residentBytes();
            heap.reset();
            print(before - residentBytes());
            print(Runtime.getRuntime().totalMemory());
            collectEvery(10, heap);
            collectEvery(2, heap);
            Arrays.setAll(live, any -> new byte[2_000_000]);
            print(Runtime.getRuntime().totalMemory());
            Reference.reachabilityFence(live);
        }

        private static void collectEvery(int seconds, ElasticHeap heap) {
            for (int second = 1; second <= 3 * seconds; second++) {
                heap.adapt();
                if (second % seconds == 0) {
                    System.gc();
                }
            }
            print(Runtime.getRuntime().totalMemory());
        }

        private static long residentBytes() throws IOException {
            String status = Files.readString(Path.of("/proc/self/status"));
            return 1_024 * Long.parseLong(status.replaceAll("(?s).*VmRSS:\\s*([0-9]+).*", "$1"));
        }

        private static void print(long bytes) {
            System.out.println(bytes / 1_000_000);
        }
    }
}
