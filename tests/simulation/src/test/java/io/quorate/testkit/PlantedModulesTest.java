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
import io.quorate.chain.module.Operation;
import io.quorate.chain.module.ReadContext;
import io.quorate.chain.module.Table;
import io.quorate.chain.module.WriteContext;
import io.quorate.protocol.port.Application.Event;
import io.quorate.simulator.scheme.SimulatedScheme;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The kit passes a sound module, refuses one that breaks the rules, and shows the failures of the others. */
@Tag("simulation")
@Tag("full")
class PlantedModulesTest {
    /** Writes three keys, of which the last two get a value that a subclass computes. */
    static class Notes implements ChainModule<Empty, StringValue, Empty, StringValue> {
        static final Table<StringValue> NOTES = Table.sorted("notes", "notes", StringValue.getDefaultInstance());

        long value() {
            return 7;
        }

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
            StringValue note = StringValue.of(Long.toString(value()));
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

    static final class Clock extends Notes {
        @Override
        long value() {
            return System.nanoTime();
        }
    }

    static final class Throwing extends Notes {
        @Override
        long value() {
            return Math.addExact(Long.MAX_VALUE, super.value());
        }
    }

    static final class Recursing extends Notes {
        @Override
        long value() {
            return 1 + value();
        }
    }

    /** Never returns from the method that a call or a query names. */
    static class Spinning extends Notes {
        static void spinIf(boolean endless) {
            for (boolean again = endless; again; ) {
                again = endless;
            }
        }

        @Override
        public void check(StringValue call) {
            spinIf("check".equals(call.getValue()));
        }

        @Override
        public Empty execute(CallContext context, StringValue call) {
            Empty result = super.execute(context, call);
            spinIf("execute".equals(call.getValue()));
            return result;
        }

        @Override
        public void beginBlock(WriteContext context) {
            spinIf("beginBlock".equals(context.getOrDefault(NOTES, "a").getValue()));
        }

        @Override
        public Message query(ReadContext context, StringValue key) {
            spinIf("query".equals(key.getValue()));
            return super.query(context, key);
        }
    }

    @Test
    void aModuleThatBreaksTheRulesIsRefusedBeforeItRuns() {
        String refusal = "PlantedModulesTest$Clock.value (PlantedModulesTest.java:";

        assertThatThrownBy(() -> ModuleTester.of(new Clock(), "alice"))
                .hasMessageContainingAll(refusal, "System.nanoTime()");
        assertThatThrownBy(() -> ModuleCluster.of(new Clock())).hasMessageContaining(refusal);
    }

    @Test
    void aDifferenceThatTheRulesWouldMissNamesTheFirstKey() {
        SimulatedScheme scheme = new SimulatedScheme(0);
        Clock unchecked = new Clock();
        MemoryChain chain = new MemoryChain(
                scheme,
                List.of(Consortium.founder(scheme, "alice")),
                unchecked,
                unchecked.schema().spec(Empty.getDefaultInstance()));

        assertThatThrownBy(() -> chain.send("alice", Operation.of("notes", StringValue.of("x"))))
                .hasMessageStartingWith(
                        "a module is not deterministic: in block 1 the first key that differs is notes/notes/planted: {value: ");
    }

    @Test
    void anEndlessLoopFailsAloneWhereverItIs() {
        var notes = ModuleTester.of(new Spinning(), "alice");
        notes.call("alice", StringValue.of("x"));

        assertThat(notes.fails("alice", StringValue.of("check")).code()).isEqualTo("WORK_LIMIT_EXCEEDED");
        assertThat(notes.fails("alice", StringValue.of("execute")).code()).isEqualTo("WORK_LIMIT_EXCEEDED");
        assertThat(notes.queryFails(StringValue.of("query"))).isEqualTo("WORK_LIMIT_EXCEEDED");
        assertThat(notes.query(StringValue.of("a"), StringValue.class).getValue())
                .isEqualTo("x");

        notes.call("alice", StringValue.of("beginBlock"));
        assertThatThrownBy(() -> notes.advance(Duration.ofSeconds(1)))
                .hasMessageContaining("beginBlock failed")
                .cause()
                .hasMessageContaining("units of work");
    }

    @Test
    void deterministicModulePassesInModuleTester() {
        var notes = ModuleTester.of(new Notes(), "alice");
        notes.call("alice", StringValue.of("x"));

        assertThat(notes.query(StringValue.of("a"), StringValue.class).getValue())
                .isEqualTo("x");
        assertThat(notes.queryFails(StringValue.of("?"))).isEqualTo("MALFORMED_QUERY");
        assertThat(notes.events()).extracting(Event::name).containsExactly("notes.written");
        assertThatThrownBy(() -> notes.fails("alice", StringValue.of("x"))).hasMessageContaining("but succeeded");
    }

    @Test
    void aDeterministicModulePassesByzantineValidatorsCrashesAndRestores() {
        ModuleCluster cluster = ModuleCluster.of(new Notes());
        ModuleCluster.Report report = cluster.run(1);

        assertThat(report.byzantine()).isPositive();
        assertThat(report.crashes()).isPositive();
        assertThat(report.restores()).isPositive();
        assertThat(report.outcomes().get("OK")).isGreaterThan(20);
        assertThat(cluster.run(1)).isEqualTo(report);
    }

    @Test
    void anExceptionFailsTheTestAsItsCause() {
        Notes throwing = new Throwing();

        assertThatThrownBy(() -> ModuleTester.of(throwing, "alice").call("alice", StringValue.of("x")))
                .hasCauseInstanceOf(ArithmeticException.class);
        assertThatThrownBy(() -> ModuleCluster.of(throwing).run(1)).hasCauseInstanceOf(ArithmeticException.class);
    }

    @Test
    void aBrokenInvariantAndAnIdleWorkloadFailTheRun() {
        ModuleCluster cluster = ModuleCluster.of(new Notes());

        assertThatThrownBy(() -> cluster.invariant(state ->
                                assertThat(state.scan(Notes.NOTES, "", 1)).isEmpty())
                        .run(1))
                .hasMessageContaining("an invariant of a module does not hold");
        assertThatThrownBy(() -> cluster.workload(step -> {}).run(1)).hasMessageContaining("no transaction succeeded");
    }

    @Test
    void anEndlessRecursionFailsItsCall() {
        assertThat(ModuleTester.of(new Recursing(), "alice")
                        .fails("alice", StringValue.of("x"))
                        .code())
                .isEqualTo("MODULE_ERROR");
        assertThatThrownBy(() -> ModuleCluster.of(new Recursing()).run(1))
                .hasMessageContaining("nested more than 512 deep");
    }
}
