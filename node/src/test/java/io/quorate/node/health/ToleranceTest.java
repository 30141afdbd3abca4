package io.quorate.node.health;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.crypto.keystore.DevelopmentKeys;
import io.quorate.node.config.Chains;
import io.quorate.protocol.ingress.EpochSets;
import io.quorate.protocol.types.Epoch;
import io.quorate.protocol.types.Validator;
import io.quorate.protocol.types.ValidatorSet;
import io.quorate.protocol.types.VotingPower;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** consensus.md, Powers and quorums: the line that a node logs when it starts. */
class ToleranceTest {
    private static ValidatorSet set(String powers) {
        List<Validator> validators = new ArrayList<>();
        for (String power : powers.split(" ", -1)) {
            DevelopmentKeys keys = List.of(DevelopmentKeys.values()).get(validators.size());
            validators.add(new Validator(keys.consensus().publicKey(), new VotingPower(Long.parseLong(power))));
        }
        return ValidatorSet.of(validators);
    }

    private static String text(String powers) {
        ValidatorSet set = set(powers);
        EpochSets sets = EpochSets.of(new Epoch(1), set);
        return Tolerance.of(set)
                .text(new ValidatorNames(Chains.load("local4"), sets::get, () -> key -> Optional.empty()));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            1           | 0, as there is no quorum without alice (power 1 of 1)
            1 1         | 0, as there is no quorum without alice (power 1 of 2) and bob (power 1 of 2)
            40 20 20 20 | 0, as there is no quorum without alice (power 40 of 100)
            10 1 1      | 0, as there is no quorum without alice (power 10 of 12)
            1 1 1       | 1
            34 33 33    | 0, as there is no quorum without alice (power 34 of 100)
            """)
    void aSetThatToleratesNoByzantineFaultCausesAWarning(String powers, String crashes) {
        assertThat(text(powers))
                .startsWith("Byzantine faults tolerated: 0 of ")
                .contains("can halt")
                .endsWith("; crash faults tolerated: " + crashes);
        assertThat(Tolerance.of(set(powers)).toleratesNoByzantineFault()).isTrue();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            1 1 1 1     | Byzantine faults tolerated: 1 of 4 validators; crash faults tolerated: 1
            1 1 1 1 1   | Byzantine faults tolerated: 1 of 5 validators; crash faults tolerated: 1
            1 1 1 1 1 1 | Byzantine faults tolerated: 1 of 6 validators; crash faults tolerated: 2
            """)
    void theLineContainsTheNumberOfToleratedByzantineFaults(String powers, String line) {
        assertThat(text(powers)).isEqualTo(line);
        assertThat(Tolerance.of(set(powers)).toleratesNoByzantineFault()).isFalse();
    }

    @ParameterizedTest
    @CsvSource({
        "1, halt or fork",
        "1 1, halt",
        "60 40, halt",
        "70 30, halt or fork",
        "1 1 1, halt or fork",
        "2 2 1, halt"
    })
    void aValidatorCanForkOnlyIfItCompletesTwoQuorums(String powers, String threat) {
        assertThat(text(powers)).contains("one can " + threat + " the chain");
    }

    /** Compares the numbers with an exhaustive check of all subsets. */
    @ParameterizedTest
    @CsvSource({"1", "1 1", "1 1 1", "1 1 1 1", "5 4 3 2 1", "7 1 1 1 1 1", "40 20 20 20", "3 3 3 3 3 1", "2 2 1 1 1"})
    void theNumbersHoldForEverySubset(String powers) {
        long[] units =
                Arrays.stream(powers.split(" ", -1)).mapToLong(Long::parseLong).toArray();
        long total = Arrays.stream(units).sum();
        int crashes = units.length;
        int byzantine = units.length;
        for (int subset = 1; subset < (1 << units.length); subset++) {
            long power = 0;
            for (int i = 0; i < units.length; i++) {
                power += ((subset >> i) & 1) == 1 ? units[i] : 0;
            }
            int fewer = Integer.bitCount(subset) - 1;
            crashes = 3 * (total - power) >= 2 * total ? crashes : Math.min(crashes, fewer);
            byzantine = 3 * power < total ? byzantine : Math.min(byzantine, fewer);
        }
        Tolerance tolerance = Tolerance.of(set(powers));
        assertThat(List.of(tolerance.crashes(), tolerance.byzantine()))
                .as(powers)
                .containsExactly(crashes, byzantine);
    }
}
