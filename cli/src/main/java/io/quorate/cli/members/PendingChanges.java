package io.quorate.cli.members;

import io.quorate.api.application.SettingsDifference;
import io.quorate.api.governance.ProposalText;
import io.quorate.api.rpc.ConsensusAnswers.OtherAccount;
import io.quorate.api.rpc.ConsensusAnswers.Stake;
import io.quorate.api.rpc.ConsensusAnswers.ValidatorLine;
import io.quorate.api.rpc.ConsensusAnswers.Validators;
import io.quorate.api.rpc.GovernanceAnswers.ChainParameters;
import io.quorate.api.rpc.GovernanceAnswers.ModuleLine;
import io.quorate.api.rpc.GovernanceAnswers.ParameterSet;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** The changes that are decided, but wait for the end of an epoch. */
public final class PendingChanges {
    private static final Duration SHOW_SECONDS_BELOW = Duration.ofMinutes(2);

    private PendingChanges() {}

    /** One line for each change, which says when it takes effect. */
    public static List<String> lines(Optional<ChainParameters> parameters, Validators set, Instant now) {
        List<String> lines = new ArrayList<>();
        String next = "from " + nextEpoch(set, now) + ": ";
        parameters.stream().flatMap(known -> changes(known).stream()).forEach(change -> lines.add(next + change));
        List<Stake> accounts = Stream.concat(
                        set.validators().stream().map(ValidatorLine::stake),
                        set.others().stream().map(OtherAccount::stake))
                .toList();
        for (Stake account : accounts) {
            account.changesIn()
                    .ifPresent(
                            epoch -> lines.add((epoch.equals(set.epoch().next()) ? next : "from epoch " + epoch + ": ")
                                    + change(account)));
        }
        return lines;
    }

    private static List<String> changes(ChainParameters parameters) {
        ParameterSet next = parameters.next().orElse(parameters.current());
        List<String> changes = new ArrayList<>();
        Map<String, String> later = ParametersCommand.parameters(next);
        ParametersCommand.parameters(parameters.current()).forEach((name, value) -> {
            if (!value.equals(later.get(name))) {
                changes.add(name + " changes from " + value + " to " + later.get(name));
            }
        });
        SettingsBase before = new SettingsBase(parameters.current().modules());
        for (ModuleLine module : next.modules()) {
            module.settings()
                    .ifPresent(after -> SettingsDifference.between(module.name(), before.of(module.name()), after)
                            .forEach(difference -> changes.add(difference.text())));
        }
        return changes;
    }

    private static String change(Stake account) {
        String name = account.name().orElse("a validator");
        return switch (account.status().orElse("")) {
            case "joining", "unjailing" -> name + " enters the validator set";
            case "leaving" -> name + " leaves the validator set";
            default -> "the voting power of " + name + " changes";
        };
    }

    /** The next epoch and its beginning, such as {@code epoch 5, at 2027-01-02T15:00:00Z (in about 43 min)}. */
    public static String nextEpoch(Validators set, Instant now) {
        Duration left =
                Duration.between(now, Instant.ofEpochMilli(set.endMillis().millis()));
        String distance = left.compareTo(SHOW_SECONDS_BELOW) < 0
                ? left.toSeconds() + " s"
                : (left.toSeconds() + 30) / 60 + " min";
        return "epoch " + set.epoch().next() + ", at "
                + ProposalText.time(set.endMillis().millis())
                + (left.isNegative() ? " (due now)" : " (in about " + distance + ")");
    }
}
