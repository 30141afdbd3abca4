package io.quorate.client;

import io.quorate.api.json.Doc;
import io.quorate.api.json.Values;
import io.quorate.api.text.Quoted;
import io.quorate.modules.statements.VoterKey;
import io.quorate.protocol.receipt.Pin;
import io.quorate.protocol.types.ChainId;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeFormatterBuilder;
import java.time.format.DateTimeParseException;
import java.time.format.ResolverStyle;
import java.time.temporal.ChronoField;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/** The JSON form of a {@link Policy}. See approvals.md, Policies. */
record PolicyFile(
        @Doc("the chain id") ChainId chain,

        @Doc("groups of approvers") @Values(min = 1, max = Policy.MAX_APPROVERS)
        List<Group> groups,

        @Doc("groups that must approve; default: all") @Values(min = 1)
        Optional<Integer> minGroups,

        @Doc("signatures that make a group approve; default: 1") @Values(min = 1)
        Optional<Integer> perGroup,

        @Doc("HEIGHT:ID") Optional<String> trusted) {

    /** A time in UTC with whole seconds. The strict resolver refuses a day such as February 30. */
    private static final DateTimeFormatter TIME = new DateTimeFormatterBuilder()
            .appendValue(ChronoField.YEAR, 4)
            .appendPattern("-MM-dd'T'HH:mm:ss'Z'")
            .toFormatter(Locale.ROOT)
            .withResolverStyle(ResolverStyle.STRICT)
            .withZone(ZoneOffset.UTC);

    record Group(
            @Values(min = 1, max = Policy.MAX_APPROVERS) List<Entry> approvers) {}

    record Entry(
            @Doc("the full name of the approver's instance") String name,

            @Doc("its keys") @Values(min = 1, max = Approver.MAX_KEYS)
            List<Key> keys) {
        static Entry of(Approver approver) {
            return new Entry(
                    approver.name(), approver.keys().stream().map(Key::of).toList());
        }

        Approver approver() {
            try {
                return new Approver(name, keys.stream().map(Key::parsed).toList());
            } catch (IllegalArgumentException e) {
                throw new IllegalArgumentException("approver " + Quoted.of(name) + ": " + e.getMessage(), e);
            }
        }
    }

    record Key(
            @Doc("the line of an SSH public key, or a Quorate key or its address in hex")
            String key,

            @Doc("the time from which on its votes count") Optional<String> validFrom,

            @Doc("the time from which on its votes no longer count")
            Optional<String> validUntil) {
        static Key of(Approver.Key key) {
            return new Key(
                    key.key().toString(),
                    key.validFrom().map(TIME::format),
                    key.validUntil().map(TIME::format));
        }

        Approver.Key parsed() {
            return new Approver.Key(VoterKey.parse(key), validFrom.map(Key::time), validUntil.map(Key::time));
        }

        private static Instant time(String text) {
            try {
                return TIME.parse(text, Instant::from);
            } catch (DateTimeParseException e) {
                throw new IllegalArgumentException(Quoted.of(text) + " is not a time such as 2027-03-01T00:00:00Z", e);
            }
        }
    }

    static PolicyFile of(Policy policy) {
        return new PolicyFile(
                policy.chain(),
                policy.groups().stream()
                        .map(group -> new Group(group.stream().map(Entry::of).toList()))
                        .toList(),
                Optional.of(policy.minGroups()),
                Optional.of(policy.perGroup()),
                policy.trusted().map(Pin::toString));
    }

    Policy policy() {
        return new Policy(
                chain,
                groups.stream()
                        .map(group ->
                                group.approvers().stream().map(Entry::approver).toList())
                        .toList(),
                minGroups.orElse(groups.size()),
                perGroup.orElse(1),
                trusted.map(Pin::parse));
    }
}
