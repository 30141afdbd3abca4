package io.quorate.cli.options;

import io.quorate.api.text.Durations;
import io.quorate.client.Consistency;
import io.quorate.node.errors.OperatorException;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.Optional;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The options of a command that verifies what it reads if it knows the chain (store.md, Verify a value). */
public final class VerifiedReadOptions {
    /** The block of a linearizable read is made after the read began, so this only allows for the clocks' errors. */
    private static final Duration LINEARIZABLE_AGE = Duration.ofSeconds(10);

    @Option(
            names = "--chain",
            paramLabel = "GENESIS|NAME",
            description = "Print only what is proven against this genesis. Without it, the node is trusted.")
    private Optional<String> chain = Optional.empty();

    @Mixin
    private final TrustedOption trusted = new TrustedOption();

    @Option(
            names = "--max-age",
            paramLabel = "TIME",
            description = "With --chain: refuse the proof of an older block. Default: 5m, but 10s for a linearizable"
                    + " read, and no limit for a stale one.")
    private Optional<String> maxAge = Optional.empty();

    /** What to verify against; empty if the chain is not known. */
    public Optional<ReceiptTrust> trust() {
        if (chain.isEmpty() && maxAge.isPresent()) {
            throw OperatorException.usage("--max-age requires --chain: without it nothing is verified");
        }
        return trusted.receipts(chain);
    }

    /** How old the proven block of a read at this level may be. */
    public Duration maxAge(Consistency level) {
        if (maxAge.isPresent()) {
            String text = maxAge.get();
            return OperatorException.check("--max-age: \"" + text + "\" ", () -> Durations.parseWithDays(text));
        }
        return switch (level) {
            case BOUNDED -> ReceiptTrust.RECENT;
            case LINEARIZABLE -> LINEARIZABLE_AGE;
            case STALE -> ChronoUnit.FOREVER.getDuration();
        };
    }
}
