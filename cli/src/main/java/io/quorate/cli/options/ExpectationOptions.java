package io.quorate.cli.options;

import io.quorate.api.text.Durations;
import io.quorate.client.Expectation;
import io.quorate.modules.statements.Request;
import io.quorate.modules.statements.RequestSubject;
import io.quorate.node.config.OperatorException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The options with which {@code verify} and {@code gate} say what must have been approved. */
public final class ExpectationOptions {
    @Mixin
    private final SubjectOptions subjects = new SubjectOptions();

    @Option(names = "--expect", paramLabel = "VALUE", description = "The expected result. Default: approve.")
    private Optional<String> value = Optional.empty();

    @Option(
            names = "--max-age",
            paramLabel = "TIME",
            description = "Accept only a receipt that is at most this old, such as 10m. An older one could hide that a"
                    + " vote was withdrawn since.")
    private Optional<String> maxAge = Optional.empty();

    /** Whether an option was given that only a policy's evaluation reads. */
    public boolean needPolicy() {
        return subjects.isGiven() || maxAge.isPresent();
    }

    public boolean hasValue() {
        return value.isPresent();
    }

    public String value() {
        return value.orElse(Request.APPROVE);
    }

    /** Hashes the files once. The result gives the expectation at the time of each call. */
    public Supplier<Expectation> read(String topic, Optional<Duration> defaultMaxAge) {
        Optional<Duration> age = maxAge.map(text ->
                        OperatorException.check("--max-age: \"" + text + "\" ", () -> Durations.parseWithDays(text)))
                .or(() -> defaultMaxAge);
        List<RequestSubject> given = subjects.read();
        return () -> new Expectation(topic, value(), given, Instant.now(), age);
    }
}
