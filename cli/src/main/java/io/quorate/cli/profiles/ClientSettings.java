package io.quorate.cli.profiles;

import io.quorate.api.http.TrustedNetwork;
import io.quorate.api.text.Nearest;
import io.quorate.node.errors.OperatorException;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The client settings of one source: the command line, the environment or a profile.
 *
 * @param values as they would be written after their options, so URLs are separated by commas
 */
record ClientSettings(Map<ClientSetting, String> values) {
    static final ClientSettings NONE = new ClientSettings(Collections.emptyMap());

    ClientSettings {
        values = Collections.unmodifiableMap(new TreeMap<>(values));
    }

    /**
     * The settings in environment variables. An empty variable counts as unset, as it does for the node.
     *
     * @throws OperatorException if a variable is misspelt, or two keys are named
     */
    static ClientSettings ofVariables(Map<String, String> environment, List<ClientSetting> known) {
        Map<ClientSetting, String> values = new TreeMap<>();
        for (ClientSetting setting : known) {
            String value = environment.getOrDefault(setting.variable(), "");
            if (setting.equals(ClientSetting.TRUSTED_NETWORK)) {
                value = TrustedNetwork.isDeclared(environment) ? "true" : "";
            }
            if (!value.isEmpty()) {
                values.put(setting, value);
            }
        }
        List<String> variables = Stream.concat(
                        known.stream().map(ClientSetting::variable), Stream.of(ProfileFile.VARIABLE))
                .toList();
        for (String variable : new TreeSet<>(environment.keySet())) {
            // Kubernetes sets the two exceptions in every pod if a Service is called quorate-client.
            if (variable.matches(ClientSetting.VARIABLE_PREFIX + "(?!PORT|SERVICE_).*")
                    && !variables.contains(variable)) {
                throw OperatorException.usage(
                        "environment variable " + variable + " is unknown; " + Nearest.hint(variable, variables));
            }
        }
        ClientSettings settings = new ClientSettings(values);
        if (settings.keys().size() > 1) {
            throw OperatorException.usage(
                    settings.keys().stream().map(ClientSetting::variable).collect(Collectors.joining(" and "))
                            + " are mutually exclusive: unset one");
        }
        return settings;
    }

    boolean has(ClientSetting setting) {
        return values.containsKey(setting);
    }

    Optional<String> get(ClientSetting setting) {
        return Optional.ofNullable(values.get(setting));
    }

    /** Those of the settings that name a key of the user. */
    List<ClientSetting> keys() {
        return values.keySet().stream()
                .filter(setting -> setting.kind() == ClientSetting.Kind.KEY)
                .toList();
    }

    ClientSettings withoutKeys() {
        return without(keys().toArray(ClientSetting[]::new));
    }

    /** The RPC URLs; empty if there is no such setting. */
    List<String> urls() {
        return get(ClientSetting.RPC).map(text -> List.of(text.split(",", -1))).orElse(List.of());
    }

    ClientSettings with(ClientSetting setting, String value) {
        Map<ClientSetting, String> changed = new TreeMap<>(values);
        changed.put(setting, value);
        return new ClientSettings(changed);
    }

    ClientSettings without(ClientSetting... settings) {
        Map<ClientSetting, String> changed = new TreeMap<>(values);
        List.of(settings).forEach(changed::remove);
        return new ClientSettings(changed);
    }
}
