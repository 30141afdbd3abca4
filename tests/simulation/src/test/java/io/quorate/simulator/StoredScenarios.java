package io.quorate.simulator;

import com.fasterxml.jackson.annotation.JsonAutoDetect.Visibility;
import com.fasterxml.jackson.annotation.JsonTypeInfo;
import io.quorate.apps.approvals.simulation.ApprovalsSimulation;
import io.quorate.apps.log.simulation.LogSimulation;
import io.quorate.simulator.plan.Plan;
import io.quorate.simulator.scenario.Fault;
import io.quorate.simulator.scenario.FaultKinds;
import io.quorate.simulator.scenario.Motion;
import io.quorate.simulator.scenario.Scenario;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.MapperFeature;
import tools.jackson.databind.ObjectMapper;
import tools.jackson.databind.cfg.EnumFeature;
import tools.jackson.databind.json.JsonMapper;

/** Scenarios as JSON files. Unlike a seed, a file keeps its meaning when the generator changes. */
public final class StoredScenarios {
    private static final Path HOME = Path.of("src", "test", "scenarios");
    private static final Path PLANS = Path.of("src", "test", "plans");
    private static final String SUFFIX = ".json";

    private static final ObjectMapper JSON = JsonMapper.builder()
            .addMixIn(Fault.class, Typed.class)
            .registerSubtypes(faultKinds().toArray(Class<?>[]::new))
            .addMixIn(Motion.class, TypedMotion.class)
            .registerSubtypes(Motion.class.getPermittedSubclasses())
            .changeDefaultVisibility(visible -> visible.withIsGetterVisibility(Visibility.NONE))
            .disable(MapperFeature.SORT_PROPERTIES_ALPHABETICALLY)
            .disable(EnumFeature.READ_ENUMS_USING_TO_STRING, EnumFeature.WRITE_ENUMS_USING_TO_STRING)
            .enable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES)
            // A component that was added after a file was stored is zero or false in it.
            .disable(DeserializationFeature.FAIL_ON_NULL_FOR_PRIMITIVES)
            .build();

    @JsonTypeInfo(use = JsonTypeInfo.Id.SIMPLE_NAME, property = "fault")
    private interface Typed {}

    @JsonTypeInfo(use = JsonTypeInfo.Id.SIMPLE_NAME, property = "kind")
    private interface TypedMotion {}

    private StoredScenarios() {}

    /** All kinds of {@link Fault}. */
    public static Stream<Class<?>> faultKinds() {
        return FaultKinds.declaredIn(Fault.class, ApprovalsSimulation.class, LogSimulation.class);
    }

    /** The names of the scenarios in a directory, each as {@code directory/name}. */
    static List<String> in(String directory) throws IOException {
        try (Stream<Path> files = Files.list(HOME.resolve(directory))) {
            return files.map(file -> HOME.relativize(file).toString().replace(SUFFIX, ""))
                    .sorted()
                    .toList();
        }
    }

    /** Reads the scenario {@code directory/name}. */
    public static Scenario read(String name) {
        return JSON.readValue(HOME.resolve(name + SUFFIX), Scenario.class);
    }

    /** The names of the files of the stored plans, each as {@code NAME-SEED.plan}. */
    static List<String> plans() throws IOException {
        try (Stream<Path> files = Files.list(PLANS)) {
            return files.map(file -> file.getFileName().toString()).sorted().toList();
        }
    }

    /** Reads a plan, and returns its scenario for the seed in the name of its file. */
    public static Scenario plan(String file) {
        try {
            return Plan.parse(Files.readString(PLANS.resolve(file)))
                    .scenario(Long.parseLong(file.replaceAll(".*-([0-9]+)\\.plan", "$1")));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Writes a scenario, with a line for each fault. */
    static void write(String name, Scenario scenario) throws IOException {
        String json = JSON.writeValueAsString(scenario)
                .replaceAll("\"(faulty|conditions|faults|chain|clientLoad|views)\":", "\n $0")
                .replace("{\"fault\":", "\n  {\"fault\":");
        Files.writeString(HOME.resolve(name + SUFFIX), json + "\n");
    }
}
