package io.quorate.apps.log.client;

import io.quorate.api.text.SavedText;
import io.quorate.apps.log.client.LogAnswers.EntryPage;
import io.quorate.client.BehindPositionException;
import io.quorate.client.HistoryChangedException;
import io.quorate.crypto.hash.Hash;
import io.quorate.protocol.types.ChainId;
import java.util.Arrays;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * How far a reader has come in a log, and in which history (log.md, Positions). Store its {@linkplain #toString text} together with
 * the effects of the entries.
 *
 * @param chain empty to accept any chain
 * @param index of the last entry that was processed; 0 before the first
 * @param hash that entry's running hash; empty to accept any history
 */
public record LogPosition(Optional<ChainId> chain, long index, Optional<Hash> hash) {
    private static final Pattern TEXT = Pattern.compile("(?:([0-9a-f]{64}):)?([0-9]{1,18})(?::([0-9a-f]{64}))?");

    /** @throws IllegalArgumentException if the index is negative */
    public LogPosition {
        if (index < 0) {
            throw new IllegalArgumentException("the index of a position must not be negative");
        }
    }

    /** The position from which the entry with this index is read next, whatever the history is. */
    public static LogPosition before(long index) {
        return new LogPosition(Optional.empty(), index - 1, Optional.empty());
    }

    /**
     * Reads the result of {@link #toString}.
     *
     * @throws IllegalArgumentException if the text is malformed
     */
    public static LogPosition parse(String text) {
        Matcher parts = TEXT.matcher(SavedText.trimmed(text).toLowerCase(Locale.ROOT));
        if (!parts.matches() || (parts.group(1) != null && parts.group(3) == null)) {
            throw new IllegalArgumentException("expected a position, CHAIN:INDEX:HASH or INDEX:HASH");
        }
        return new LogPosition(
                Optional.ofNullable(parts.group(1)).map(Hash::fromHex).map(ChainId::new),
                Long.parseLong(parts.group(2)),
                Optional.ofNullable(parts.group(3)).map(Hash::fromHex));
    }

    /** Requires that a page which was read from the next index continues this position. */
    void requireContinuedBy(EntryPage page) throws HistoryChangedException, BehindPositionException {
        ChainId found = page.asOf().chainId();
        if (chain.isPresent() && !chain.get().equals(found)) {
            throw HistoryChangedException.ofChain(chain.get().toString(), found.toString());
        }
        if (hash.isPresent() && page.newest() < index) {
            throw new BehindPositionException(page.log() + " ends at index " + page.newest()
                    + " on this node, before the position " + index + ": the node may lag, so wait or use another");
        }
        if (hash.isPresent()
                && page.previousHash()
                        .filter(previous ->
                                !Arrays.equals(previous.toBytes(), hash.get().toBytes()))
                        .isPresent()) {
            throw new HistoryChangedException("up to index " + index + ", " + page.log()
                    + " has other entries than those that were read: the position is of another log, or the chain's"
                    + " state was replaced. Read the log again, and compare it with what you have processed");
        }
    }

    /** {@code CHAIN:INDEX:HASH}, without the parts that are empty. */
    @Override
    public String toString() {
        return chain.map(id -> id + ":").orElse("")
                + index
                + hash.map(known -> ":" + known.toHex()).orElse("");
    }
}
