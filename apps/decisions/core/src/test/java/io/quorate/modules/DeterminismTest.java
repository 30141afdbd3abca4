package io.quorate.modules;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.chain.RandomStaking;
import io.quorate.crypto.hash.Sha256;
import io.quorate.modules.RandomChain.Step;
import io.quorate.modules.decisions.queries.DecisionQueries.DecisionView;
import io.quorate.modules.values.StoredValue;
import io.quorate.protocol.port.Application.Event;
import io.quorate.protocol.types.Transaction;
import io.quorate.protocol.types.TransactionResult;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The same blocks lead to the same state on every machine. */
class DeterminismTest {
    private static final int BLOCKS = 60;

    private static final List<Long> SEEDS = List.of(4L, 5L);

    private static final List<String> EXPECTED = RandomChain.fingerprints(SEEDS, BLOCKS);

    /**
     * Runs a JVM with other settings that must not matter: compiler, identity hash codes, garbage
     * collector, language, encoding, time zone. The iteration order of the JDK's immutable sets and maps also differs
     * from run to run.
     */
    @Test
    @Tag("full")
    void jvmSettingsDoNotChangeTheRoots() throws IOException, InterruptedException {
        String flags = "-XX:TieredStopAtLevel=1 -XX:+UseSerialGC -XX:+UnlockExperimentalVMOptions -XX:hashCode=2"
                + " -Duser.language=tr -Duser.country=TR -Dfile.encoding=ISO-8859-1 -Duser.timezone=Asia/Kathmandu";

        assertThat(runJava(flags, SEEDS)).isEqualTo(EXPECTED);
    }

    /** Signatures are slow in interpreted mode, so only one seed is used. */
    @Test
    @Tag("nightly-searches")
    void theInterpreterGivesTheSameRoots() throws IOException, InterruptedException {
        assertThat(runJava("-Xint", SEEDS.subList(0, 1)))
                .isEqualTo(EXPECTED.subList(0, EXPECTED.size() / SEEDS.size()));
    }

    /** Another Java version may differ in its collections, text and arithmetic. Java 17 has given this digest. */
    @Test
    void thisJavaGivesThePinnedRoots() {
        assertThat(Sha256.hash(String.join("\n", EXPECTED).getBytes(StandardCharsets.UTF_8))
                        .toHex())
                .isEqualTo("c510495ebc8395d017cf96b2e65b416bc3cbdfab385f2e8f593ab560eaea14dc");
    }

    @Test
    void seedsLeadToDifferentStatesAndManyValidatorSets() {
        assertThat(EXPECTED).hasSize(2 * (BLOCKS + 1) * SEEDS.size());
        Set<String> ends = new HashSet<>();
        for (long seed : SEEDS) {
            List<String> steps = RandomStaking.fingerprint(seed, BLOCKS);
            ends.add(steps.get(BLOCKS));
            ends.add(RandomChain.fingerprint(seed, BLOCKS).get(BLOCKS));
            assertThat(steps.stream().limit(BLOCKS).map(line -> line.substring(line.indexOf(' '))))
                    .as("seed %d: sets", seed)
                    .satisfies(sets -> assertThat(Set.copyOf(sets)).hasSizeGreaterThan(3));
        }
        assertThat(ends).hasSize(2 * SEEDS.size());
    }

    private static List<String> runJava(String flags, List<Long> seeds) throws IOException, InterruptedException {
        List<String> command = new ArrayList<>();
        command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
        command.addAll(List.of(flags.split(" ", -1)));
        command.addAll(List.of("-cp", System.getProperty("java.class.path"), RandomChain.class.getName()));
        command.add(Integer.toString(BLOCKS));
        seeds.forEach(seed -> command.add(seed.toString()));
        Process process = new ProcessBuilder(command)
                .redirectError(ProcessBuilder.Redirect.INHERIT)
                .start();
        try (InputStream output = process.getInputStream()) {
            String text = new String(output.readAllBytes(), StandardCharsets.UTF_8);
            assertThat(process.waitFor()).as(flags).isZero();
            return text.lines().toList();
        } finally {
            process.destroy();
        }
    }

    /**
     * The division of transactions into blocks of the same time affects heights and therefore the root, but not
     * transaction results, votes, tallies, results, statuses and closings.
     */
    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3, 4})
    void theDivisionIntoBlocksDoesNotChangeDecisions(long seed) {
        BuiltInTestChain together = RandomChain.fresh();
        BuiltInTestChain separate = RandomChain.fresh();
        for (Step step : RandomChain.steps(seed, BLOCKS)) {
            List<TransactionResult> results = together.block(step.time(), step.transactions());
            List<TransactionResult> others =
                    new ArrayList<>(step.transactions().isEmpty() ? separate.block(step.time(), List.of()) : List.of());
            for (Transaction transaction : step.transactions()) {
                others.addAll(separate.block(step.time(), List.of(transaction)));
            }
            assertThat(others.stream().map(TransactionResult::toBytes).toList())
                    .as("seed %d", seed)
                    .usingElementComparator(Arrays::compare)
                    .containsExactlyElementsOf(
                            results.stream().map(TransactionResult::toBytes).toList());
            assertThat(decisions(separate)).as("seed %d", seed).isEqualTo(decisions(together));
        }
        together.block();
        separate.block();
        assertThat(holdings(separate)).as("seed %d", seed).isEqualTo(holdings(together));
        assertThat(separate.events().stream().map(Event::toString))
                .containsExactlyElementsOf(
                        together.events().stream().map(Event::toString).toList());
    }

    private static List<String> decisions(BuiltInTestChain chain) {
        return chain.queries().latestDecisions(chain.time(), 0, 100).stream()
                .map(summary -> chain.decision(summary.topic()).orElseThrow())
                .map(DeterminismTest::words)
                .toList();
    }

    private static String words(DecisionView view) {
        return String.join(
                " ",
                view.topic(),
                view.status().toString(),
                view.rules().toString(),
                view.tally().toString(),
                view.result().toString(),
                view.electors().toString(),
                view.votes().stream()
                        .map(vote -> vote.instance() + vote.value() + vote.weight() + vote.transaction())
                        .toList()
                        .toString(),
                view.closing().map(how -> how.status() + " " + how.time()).toString(),
                view.opening().transaction().toString(),
                Boolean.toString(view.pruned()));
    }

    private static List<String> holdings(BuiltInTestChain chain) {
        Stream<String> values = Stream.iterate(0, i -> i + 1)
                .limit(24)
                .map(i -> chain.value(RandomOperations.MEMBERS.get(i / 6) + "/key" + i % 6))
                .flatMap(Optional::stream)
                .map(StoredValue::value)
                .map(Object::toString);
        Stream<String> usages = RandomOperations.MEMBERS.stream()
                .map(member -> chain.queries().usage(member).toString());
        return Stream.of(values, usages, Stream.of(chain.queries().summary().toString()))
                .flatMap(each -> each)
                .toList();
    }

    @Test
    void theSameBlocksGiveTheSameChanges() {
        BuiltInTestChain first = RandomChain.fresh();
        BuiltInTestChain second = RandomChain.fresh();
        for (Step step : RandomChain.steps(7, BLOCKS)) {
            first.block(step.time(), step.transactions());
            second.block(step.time(), step.transactions());
            assertThat(second.root()).isEqualTo(first.root());
        }
        assertThat(second.events()).isEqualTo(first.events());
        assertThat(second.entries()).containsExactlyEntriesOf(first.entries());
        assertThat(first.time()).isGreaterThan(RandomChain.fresh().time().plus(Duration.ofSeconds(BLOCKS)));
    }
}
