package io.quorate.api.module;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.api.module.Snippets.Snippet;
import io.quorate.api.module.runtime.BrokenRuleError;
import io.quorate.chain.Chain;
import io.quorate.chain.module.ChainModule;
import io.quorate.chain.work.WorkMeter;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class MeteringTest {
    private static Snippets working;
    private static Snippets runaway;
    private static Snippets fixed;

    @BeforeAll
    static void compile(@TempDir Path first, @TempDir Path second, @TempDir Path third) throws IOException {
        working = new Snippets("working.txt", 25, first);
        runaway = new Snippets("runaway.snippets", 25, second);
        fixed = new Snippets("fixed.txt", 25, third);
    }

    static List<Snippet> working() {
        return working.all();
    }

    static List<Snippet> runaway() {
        return runaway.all();
    }

    static List<Snippet> fixed() {
        return fixed.all();
    }

    @ParameterizedTest
    @MethodSource("fixed")
    void whatJavaLeavesOpenHasOneResult(Snippet snippet) {
        assertThat(Snippets.result(fixed.load(snippet), new WorkMeter(Chain.MAX_TRANSACTION_WORK)))
                .isEqualTo(snippet.expected());
    }

    /** The expected work is a rule of the chain. It holds for the first call of new classes as for a later one. */
    @ParameterizedTest
    @MethodSource("working")
    void ordinaryJavaHasItsUsualResultForAFixedWork(Snippet snippet) throws Exception {
        String usual = working.plainResult(snippet);
        ChainModule<?, ?, ?, ?> module = working.load(snippet);

        for (int call = 0; call < 2; call++) {
            WorkMeter meter = new WorkMeter(Chain.MAX_TRANSACTION_WORK);
            assertThat(Snippets.result(module, meter)).isEqualTo(usual);
            assertThat(meter.used()).isEqualTo(Long.parseLong(snippet.expected()));
        }
    }

    @ParameterizedTest
    @MethodSource("runaway")
    void aRunawayEndsBeforeTheMachineIsExhausted(Snippet snippet) {
        ChainModule<?, ?, ?, ?> module = runaway.load(snippet);
        WorkMeter meter = new WorkMeter(Chain.MAX_TRANSACTION_WORK);

        var thrown = assertThatThrownBy(() -> Snippets.result(module, meter));

        if (snippet.expected().equals("work")) {
            thrown.isInstanceOf(WorkMeter.ExhaustedException.class);
        } else {
            thrown.isInstanceOf(BrokenRuleError.class).hasMessageContaining(snippet.expected());
        }
    }
}
