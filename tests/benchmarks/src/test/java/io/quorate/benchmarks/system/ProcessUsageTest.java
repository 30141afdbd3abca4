package io.quorate.benchmarks.system;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class ProcessUsageTest {
    @Test
    void addsTheTimeOfChildrenWhateverTheNameOfTheProcess() {
        String stat = "77 (a) b c) S 1 77 77 0 -1 4194304 90000 80000 70000 60000 1000 200 30 4 20 0 31 0 50000\n";

        assertThat(ProcessUsage.cpuWithChildren(stat)).hasMillis(12_340);
    }
}
