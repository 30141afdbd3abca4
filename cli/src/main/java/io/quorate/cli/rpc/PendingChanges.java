package io.quorate.cli.rpc;

import com.fasterxml.jackson.databind.JsonNode;
import io.quorate.api.application.SettingsDifference;
import io.quorate.api.governance.ParameterText;
import io.quorate.api.governance.ProposalText;
import io.quorate.api.rpc.ConsensusAnswers.OtherAccount;
import io.quorate.api.rpc.ConsensusAnswers.Stake;
import io.quorate.api.rpc.ConsensusAnswers.ValidatorLine;
import io.quorate.api.rpc.ConsensusAnswers.Validators;
import io.quorate.api.rpc.GovernanceAnswers.ChainParameters;
import io.quorate.api.rpc.GovernanceAnswers.ModuleLine;
import io.quorate.api.rpc.GovernanceAnswers.ParameterSet;
import io.quorate.chain.proto.GovernanceProto.Parameters;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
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
        Map<String, String> later = parameters(next);
        parameters(parameters.current()).forEach((name, value) -> {
            if (!value.equals(later.get(name))) {
                changes.add(name + " changes from " + value + " to " + later.get(name));
            }
        });
        Map<String, JsonNode> before = new TreeMap<>();
        parameters
                .current()
                .modules()
                .forEach(module -> module.settings().ifPresent(json -> before.put(module.name(), json)));
        for (ModuleLine module : next.modules()) {
            JsonNode old = before.get(module.name());
            if (old != null) {
                SettingsDifference.between(module.name(), old, module.settings().orElse(old))
                        .forEach(difference -> changes.add(difference.text()));
            }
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

    /** The values of the parameters, by the names that {@code proposal new --set} takes. */
    public static Map<String, String> parameters(ParameterSet set) {
        return ParameterText.of(Parameters.newBuilder()
                .setDeltaMillis(set.deltaMillis())
                .setBlockIntervalMillis(set.blockIntervalMillis())
                .setEpochDurationMillis(set.epochDurationMillis())
                .setMaxBlockBytes(set.maxBlockBytes())
                .setMaxBlockTransactions(set.maxBlockTransactions())
                .setMaxBlockOperations(set.maxBlockOperations())
                .setEquivocationPenalty(set.equivocationPenalty())
                .setInvalidProposalPenalty(set.invalidProposalPenalty())
                .setStorageBudgetBytes(set.storageBudgetBytes())
                .setStorageBudgetPeriodMillis(set.storageBudgetPeriodMillis())
                .build());
    }
}
