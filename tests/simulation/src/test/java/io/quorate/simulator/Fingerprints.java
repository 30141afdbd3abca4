package io.quorate.simulator;

import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/** Prints the fingerprints of the given seeds. {@link FingerprintTest} runs this program with other settings of Java. */
final class Fingerprints {
    static final long VIEWS = 20;

    private Fingerprints() {}

    public static void main(String[] seeds) {
        of(Arrays.stream(seeds).map(Long::parseLong).toList()).forEach(System.out::println);
    }

    static List<String> of(List<Long> seeds) {
        return seeds.stream()
                .map(seed -> ProgramSimulation.run(ProgramSimulation.mix(seed, VIEWS)))
                .flatMap(runResult -> Stream.of(
                        String.format(
                                Locale.ROOT, "%d %016x", runResult.scenario().seed(), runResult.fingerprint()),
                        runResult.height() + " " + runResult.messages()))
                .toList();
    }
}
