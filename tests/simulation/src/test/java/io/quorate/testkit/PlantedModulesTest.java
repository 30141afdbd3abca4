package io.quorate.testkit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.Empty;
import com.google.protobuf.Message;
import com.google.protobuf.StringValue;
import io.quorate.chain.module.CallContext;
import io.quorate.chain.module.ChainModule;
import io.quorate.chain.module.Identifiers;
import io.quorate.chain.module.ModuleSchema;
import io.quorate.chain.module.ReadContext;
import io.quorate.chain.module.Table;
import io.quorate.protocol.port.Application.Event;
import java.util.Map;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The kit passes a deterministic module, and catches three that are not. */
@Tag("simulation")
@Tag("full")
@Execution(ExecutionMode.SAME_THREAD) // The tests share a counter.
class PlantedModulesTest {
    private static final Table<StringValue> NOTES = Table.sorted("notes", "notes", StringValue.getDefaultInstance());
    private static long counter;

    /** Writes three keys, of which the last two get the value of a function. */
    private record Notes(Supplier<Object> value) implements ChainModule<Empty, StringValue, Empty, StringValue> {
        @Override
        public ModuleSchema<Empty, StringValue, Empty, StringValue> schema() {
            return ModuleSchema.of(
                            "notes",
                            1,
                            Empty.getDefaultInstance(),
                            StringValue.of(""),
                            Empty.getDefaultInstance(),
                            StringValue.of(""))
                    .withTables(NOTES);
        }

        @Override
        public Empty execute(CallContext context, StringValue call) {
            StringValue note = StringValue.of(value.get().toString());
            context.put(NOTES, "z", note);
            context.put(NOTES, "planted", note);
            context.put(NOTES, "a", call);
            context.emit("written", Map.of("text", call.getValue()));
            return Empty.getDefaultInstance();
        }

        @Override
        public Message query(ReadContext context, StringValue key) {
            return context.getOrDefault(NOTES, Identifiers.require("a key", key.getValue()));
        }
    }

    static Stream<Named<Notes>> planted() {
        return Stream.of(
                Named.of("reads the clock", new Notes(System::currentTimeMillis)),
                Named.of("keeps a static counter", new Notes(() -> counter++)),
                Named.of(
                        "iterates in identity order",
                        new Notes(() -> IntStream.range(0, 20)
                                .boxed()
                                .collect(Collectors.toMap(number -> new Object(), number -> number))
                                .values())));
    }

    @ParameterizedTest
    @MethodSource("planted")
    void moduleTesterCatchesNondeterminismAndNamesTheFirstDifferingKey(Notes module) {
        assertThatThrownBy(() -> ModuleTester.of(module, "alice").call("alice", StringValue.of("x")))
                .isInstanceOf(AssertionError.class)
                .hasMessageStartingWith(
                        "a module is not deterministic: in block 1 the first key that differs is notes/notes/planted: {value: ");
    }

    @ParameterizedTest
    @MethodSource("planted")
    void moduleClusterCatchesNondeterminismAndNamesTheFirstDifferingKey(Notes module) {
        assertThatThrownBy(() -> ModuleCluster.of(module).run(1))
                .isInstanceOf(AssertionError.class)
                .hasMessageContainingAll(
                        "seed 1: a module is not deterministic", "the first key that differs is notes/notes/planted");
    }

    @Test
    void deterministicModulePassesInModuleTester() {
        var notes = ModuleTester.of(new Notes(() -> "fixed"), "alice");
        notes.call("alice", StringValue.of("x"));

        assertThat(notes.query(StringValue.of("a"), StringValue.class).getValue())
                .isEqualTo("x");
        assertThat(notes.queryFails(StringValue.of("?"))).isEqualTo("MALFORMED_QUERY");
        assertThat(notes.events()).extracting(Event::name).containsExactly("notes.written");
        assertThatThrownBy(() -> notes.fails("alice", StringValue.of("x"))).hasMessageContaining("but succeeded");
    }

    @Test
    void aDeterministicModulePassesByzantineValidatorsCrashesAndRestores() {
        ModuleCluster cluster = ModuleCluster.of(new Notes(() -> "fixed"));
        ModuleCluster.Report report = cluster.run(1);

        assertThat(report.byzantine()).isPositive();
        assertThat(report.crashes()).isPositive();
        assertThat(report.restores()).isPositive();
        assertThat(report.outcomes().get("OK")).isGreaterThan(20);
        assertThat(cluster.run(1)).isEqualTo(report);
    }

    @Test
    void anExceptionFailsTheTestAsItsCause() {
        Notes throwing = new Notes(() -> Math.addExact(Long.MAX_VALUE, 1));

        assertThatThrownBy(() -> ModuleTester.of(throwing, "alice").call("alice", StringValue.of("x")))
                .hasCauseInstanceOf(ArithmeticException.class);
        assertThatThrownBy(() -> ModuleCluster.of(throwing).run(1)).hasCauseInstanceOf(ArithmeticException.class);
    }

    @Test
    void aBrokenInvariantAndAnIdleWorkloadFailTheRun() {
        ModuleCluster cluster = ModuleCluster.of(new Notes(() -> "fixed"));

        assertThatThrownBy(() -> cluster.invariant(
                                state -> assertThat(state.scan(NOTES, "", 1)).isEmpty())
                        .run(1))
                .hasMessageContaining("an invariant of a module does not hold");
        assertThatThrownBy(() -> cluster.workload(step -> {}).run(1)).hasMessageContaining("no transaction succeeded");
    }

    /** Leaders drop such a transaction, so no result shows the error. */
    @Test
    void anErrorFailsTheRunAsItsCause() {
        Notes overflowing = new Notes(() -> {
            throw new StackOverflowError();
        });

        assertThatThrownBy(() -> ModuleCluster.of(overflowing).run(1)).hasCauseInstanceOf(StackOverflowError.class);
    }
}
