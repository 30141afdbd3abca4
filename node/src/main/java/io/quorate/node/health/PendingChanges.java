package io.quorate.node.health;

import io.quorate.api.application.SettingsDifference;
import io.quorate.api.governance.ParameterText;
import io.quorate.api.module.ProtoJson;
import io.quorate.api.rpc.ConsensusAnswers.PendingChange;
import io.quorate.chain.ChainQueries;
import io.quorate.chain.ModuleSchemas;
import io.quorate.chain.governance.Configuration;
import io.quorate.chain.proto.GovernanceProto;
import io.quorate.chain.staking.ActivationForecast;
import io.quorate.chain.staking.ValidatorAccount;
import io.quorate.chain.staking.ValidatorStatus;
import io.quorate.crypto.signature.PublicKey;
import io.quorate.protocol.port.ReadableState;
import io.quorate.protocol.types.Epoch;
import io.quorate.protocol.types.ModuleSpec;
import io.quorate.protocol.types.Validator;
import io.quorate.protocol.types.ValidatorSet;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/**
 * Says what is decided, but waits for the end of an epoch. It compares the sets that the chain's own rules will produce,
 * so it misses no way in which they change.
 */
public final class PendingChanges {
    private final ChainQueries queries;
    private final List<PendingChange> found = new ArrayList<>();

    private PendingChanges(ReadableState state) {
        this.queries = new ChainQueries(state);
    }

    /** The changes in the state of a configuration, earliest first. */
    public static List<PendingChange> of(
            Configuration configuration, ActivationForecast forecast, ModuleSchemas schemas) {
        PendingChanges changes = new PendingChanges(configuration.state());
        SortedMap<Epoch, ValidatorSet> sets = forecast.sets();
        Epoch next = sets.firstKey().next();
        Stream.concat(parameters(configuration), settings(configuration, schemas))
                .forEach(text -> changes.found.add(new PendingChange(Optional.of(next), Optional.empty(), text)));
        List<Map.Entry<Epoch, ValidatorSet>> steps = List.copyOf(sets.entrySet());
        for (int at = 1; at < steps.size(); at++) {
            Map.Entry<Epoch, ValidatorSet> step = steps.get(at);
            changes.compare(steps.get(at - 1).getValue(), step.getValue(), step.getKey());
        }
        changes.addDistant(forecast.begins());
        return List.copyOf(changes.found);
    }

    private static Stream<String> parameters(Configuration configuration) {
        Map<String, String> later = ParameterText.of(Configuration.message(configuration.nextParameters()));
        return ParameterText.of(Configuration.message(configuration.parameters())).entrySet().stream()
                .filter(now -> !now.getValue().equals(later.get(now.getKey())))
                .map(now -> now.getKey() + " changes from " + now.getValue() + " to " + later.get(now.getKey()));
    }

    private static Stream<String> settings(Configuration configuration, ModuleSchemas known) {
        List<String> changes = new ArrayList<>();
        for (GovernanceProto.Module next : configuration.pending().getModulesList()) {
            List<ModuleSpec> modules = configuration.modules();
            ModuleSpec now = modules.stream()
                    .filter(spec -> spec.name().equals(next.getName()))
                    .findFirst()
                    .orElseThrow();
            known.forModules(modules).find(now.name()).ifPresent(schema -> {
                JsonNode before = ProtoJson.bounded(schema.decodeSettings(now.settings()));
                JsonNode after = ProtoJson.bounded(schema.decodeSettings(next.getSettings()));
                SettingsDifference.between(now.name(), before, after).forEach(one -> changes.add(one.text()));
            });
        }
        return changes.stream();
    }

    private void compare(ValidatorSet before, ValidatorSet after, Epoch epoch) {
        Map<PublicKey, Validator> coming = new TreeMap<>();
        after.validators().forEach(one -> coming.put(accountOf(one).account(), one));
        Optional<Epoch> when = Optional.of(epoch);
        for (Validator old : before.validators()) {
            ValidatorAccount account = accountOf(old);
            Validator next = coming.remove(account.account());
            if (next == null) {
                add(when, account, departure(account));
                continue;
            }
            if (!next.power().equals(old.power())) {
                add(
                        when,
                        account,
                        "the voting power of " + account.name() + " changes from " + old.power() + " to "
                                + next.power());
            }
            if (!next.key().equals(old.key())) {
                add(
                        when,
                        account,
                        account.name() + " votes with the new consensus key "
                                + next.key().brief());
            }
        }
        for (Validator entering : coming.values()) {
            ValidatorAccount account = accountOf(entering);
            add(when, account, entry(account) + " with voting power " + entering.power());
        }
    }

    /** The forecast has no epoch for the end of a long queue, or for the last validator if it has asked to leave. */
    private void addDistant(Map<PublicKey, Epoch> inSight) {
        for (ValidatorAccount account : queries.validators(0, ChainQueries.MAX_PAGE)) {
            if (inSight.containsKey(account.account())) {
                continue;
            }
            if (account.status().isWaiting()) {
                boolean leaves = account.status() == ValidatorStatus.LEAVING;
                add(Optional.empty(), account, leaves ? departure(account) : entry(account));
            } else if (account.status() == ValidatorStatus.ACTIVE
                    && account.powerEntry().isPresent()) {
                add(Optional.empty(), account, "the voting power of " + account.name() + " follows its stake");
            }
        }
    }

    private static String departure(ValidatorAccount account) {
        return account.name() + " leaves the validator set"
                + (account.status().isJailed() ? ": it " + StandingText.of(account) : " at its own request");
    }

    private static String entry(ValidatorAccount account) {
        return account.name() + (account.status() == ValidatorStatus.UNJAILING ? " returns to" : " enters")
                + " the validator set";
    }

    private ValidatorAccount accountOf(Validator validator) {
        return queries.validatorOf(validator.key()).orElseThrow();
    }

    private void add(Optional<Epoch> epoch, ValidatorAccount account, String text) {
        found.add(new PendingChange(epoch, Optional.of(account.name()), text));
    }
}
