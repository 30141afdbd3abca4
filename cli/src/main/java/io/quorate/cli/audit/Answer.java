package io.quorate.cli.audit;

import io.quorate.api.receipt.CallDecoder;
import io.quorate.api.text.Quoted;
import io.quorate.chain.ModuleSchemas;
import io.quorate.protocol.types.Receipt;
import io.quorate.protocol.types.TransactionResult;
import java.util.Optional;

/**
 * What a genuine receipt says about its subject (verifying.md, The exit status).
 *
 * @param word its name for {@code --expect} and {@code --json}
 * @param value a result that {@code --expect WORD:VALUE} can demand
 * @param isYes whether it is accepted without {@code --expect}
 */
public record Answer(String word, Optional<String> value, boolean isYes) {
    public static final Answer PRESENT = yes("present");
    public static final Answer ABSENT = no("absent");
    public static final Answer SUCCEEDED = yes("succeeded");
    public static final Answer FAILED = no("failed");
    public static final Answer REFUSED = no("refused");

    private static Answer yes(String word) {
        return new Answer(word, Optional.empty(), true);
    }

    public static Answer no(String word) {
        return new Answer(word, Optional.empty(), false);
    }

    /** The answer of a claim that no application reads in its own way. */
    static Answer of(Receipt.Claim claim, ModuleSchemas schemas) {
        if (claim instanceof Receipt.Execution execution) {
            return of(execution.result(), schemas);
        }
        boolean isPresent = claim instanceof Receipt.Entries several
                ? several.entries().stream().allMatch(entry -> entry.value().isPresent())
                : claim instanceof Receipt.Entry entry && entry.value().isPresent();
        return isPresent ? PRESENT : ABSENT;
    }

    /** Whether the sender of a transaction got what it asked for. */
    public static Answer of(TransactionResult result, ModuleSchemas schemas) {
        if (result instanceof TransactionResult.Failed) {
            return FAILED;
        }
        return new CallDecoder(schemas)
                        .caveat(result)
                        .filter(caveat -> caveat.refused())
                        .isPresent()
                ? REFUSED
                : SUCCEEDED;
    }

    /** Why this is not the answer that the user expects; empty if it is. */
    Optional<String> differenceFrom(Optional<String> expected) {
        String whole = word + value.map(result -> ":" + result).orElse("");
        if (expected.map(given -> given.equals(word) || given.equals(whole)).orElse(isYes)) {
            return Optional.empty();
        }
        return Optional.of("the receipt is genuine, but its answer is " + Quoted.of(whole)
                + expected.map(given -> ", and not " + Quoted.of(given))
                        .orElse("; to accept that, name its subject and add --expect " + word));
    }
}
