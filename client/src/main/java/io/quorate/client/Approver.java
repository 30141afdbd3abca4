package io.quorate.client;

import io.quorate.chain.module.Names;
import io.quorate.modules.statements.VoterKey;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * A person or program whose signature a {@link Policy} counts. The constructors throw {@link IllegalArgumentException}
 * for a malformed name, for no key, and for an empty period. Immutable.
 *
 * @param name the full name of the approver's instance
 * @param keys the keys that may sign for it, such as an old and a new one
 */
public record Approver(String name, List<Key> keys) {
    /** Maximum number of keys of one approver. */
    public static final int MAX_KEYS = 32;

    public Approver {
        Names.requireFull("an approver", name);
        keys = List.copyOf(keys);
        if (keys.isEmpty() || keys.size() > MAX_KEYS) {
            throw new IllegalArgumentException("approver " + name + " needs 1 to " + MAX_KEYS + " keys");
        }
    }

    /** An approver with one key that is always valid. */
    public Approver(String name, VoterKey key) {
        this(name, List.of(new Key(key, Optional.empty(), Optional.empty())));
    }

    /**
     * A key and its period of validity, which is compared with the block time of a vote. To end the period when somebody
     * leaves keeps their earlier approvals valid.
     *
     * @param validFrom the first instant of the period
     * @param validUntil the first instant after the period
     */
    public record Key(VoterKey key, Optional<Instant> validFrom, Optional<Instant> validUntil) {
        public Key {
            if (validFrom.isPresent()
                    && validUntil.isPresent()
                    && !validUntil.get().isAfter(validFrom.get())) {
                throw new IllegalArgumentException("the validUntil of a key must be after its validFrom");
            }
        }

        boolean isValidAt(Instant time) {
            return validFrom.filter(time::isBefore).isEmpty() && !hasEndedAt(time);
        }

        /** Whether no vote at this time or later counts. */
        public boolean hasEndedAt(Instant time) {
            return validUntil.filter(end -> !time.isBefore(end)).isPresent();
        }
    }

    /** Whether a vote at this time or later could still count. */
    boolean canSignFrom(Instant time) {
        return keys.stream().anyMatch(key -> !key.hasEndedAt(time));
    }
}
