package io.quorate.simulator;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.crypto.signature.SignatureSchemes;
import io.quorate.protocol.evidence.Forensics;
import io.quorate.simulator.cluster.RunResult;
import io.quorate.simulator.scenario.BehaviorKind;
import io.quorate.simulator.scenario.ByzantineValidator;
import io.quorate.simulator.scenario.ChainSettings;
import io.quorate.simulator.scenario.ClientLoad;
import io.quorate.simulator.scenario.Conditions;
import io.quorate.simulator.scenario.Delays;
import io.quorate.simulator.scenario.Scenario;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** Real signatures of each scheme. */
@Tag("simulation")
@Tag("full")
class SchemesTest {
    static Stream<String> schemes() {
        return SignatureSchemes.IDS.stream();
    }

    static Stream<Arguments> schemesAndCharacters() {
        List<Arguments> all = schemes()
                .flatMap(scheme -> Stream.of(BehaviorKind.values()).map(kind -> Arguments.of(scheme, kind)))
                .collect(Collectors.toCollection(ArrayList::new));
        Collections.shuffle(all, new Random(1));
        return all.stream().limit(SampleSize.of(4));
    }

    private static RunResult run(String scheme, BehaviorKind... kinds) {
        return Simulation.run(new Scenario(
                77,
                Collections.nCopies(4, 1L),
                List.of(new ByzantineValidator(1, List.of(kinds))),
                new Conditions(Delays.parse("1..40ms"), 0.03, 0, 0),
                List.of(),
                new ChainSettings(250, 200, 3_000, scheme),
                new ClientLoad(false, 5),
                10));
    }

    /**
     * A fork is rare, and each run with real signatures is slow, so most builds search with the first and the last
     * scheme.
     */
    static Stream<String> schemesForForks() {
        int last = SignatureSchemes.IDS.size() - 1;
        int stride = SampleSize.stride(last);
        return schemes().filter(scheme -> SignatureSchemes.IDS.indexOf(scheme) % stride == 0);
    }

    @ParameterizedTest
    @MethodSource("schemesForForks")
    void forensicsNamesTheTwinsOfAFork(String scheme) {
        // Simulated signatures find a likely scenario faster. With other hashes it may not fork, so the rest follows.
        Stream<Scenario> likely = BeyondToleranceScenarios.forks()
                .filter(scenario -> fork(scenario).isPresent());
        assertThat(Stream.concat(likely, BeyondToleranceScenarios.forks())
                        .flatMap(scenario -> fork(scenario.withScheme(scheme)).stream())
                        .findFirst())
                .hasValueSatisfying(
                        report -> assertThat(report.implicatesOneThird()).isTrue());
    }

    private static Optional<Forensics.Report> fork(Scenario scenario) {
        RunResult result = Simulation.run(scenario);
        assertThat(result.accused()).noneMatch(scenario::isHonest);
        return result.forensics().filter(report -> !report.forks().isEmpty());
    }

    /** Nothing may depend on the fresh randomness of real signatures, which simulated runs do without. */
    @ParameterizedTest
    @MethodSource("schemes")
    void anEquivocatorIsPunishedAndTheRunCanBeRepeated(String scheme) {
        RunResult result = run(scheme, BehaviorKind.EQUIVOCATE);
        assertThat(result.violation()).isEmpty();
        assertThat(result.accused()).hasSize(1);
        assertThat(result.punished()).isEqualTo(result.accused());
        assertThat(run(scheme, BehaviorKind.EQUIVOCATE).fingerprint()).isEqualTo(result.fingerprint());
    }

    /** These behaviors make invalid signatures, which each scheme has to reject without an exception. */
    @ParameterizedTest
    @MethodSource("schemes")
    void forgedSignaturesAreTolerated(String scheme) {
        RunResult result = run(
                scheme,
                BehaviorKind.FORGE_CERTIFICATES,
                BehaviorKind.FRAME,
                BehaviorKind.FORGE_EVIDENCE,
                BehaviorKind.BAD_TRANSACTION);
        assertThat(result.violation()).isEmpty();
        assertThat(result.peerFaults()).isPositive();
    }

    @ParameterizedTest
    @MethodSource("schemesAndCharacters")
    @Tag("nightly-searches")
    void eachByzantineBehaviorIsTolerated(String scheme, BehaviorKind kind) {
        assertThat(run(scheme, kind).violation()).isEmpty();
    }
}
