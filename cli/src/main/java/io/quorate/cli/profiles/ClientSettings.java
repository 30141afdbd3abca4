package io.quorate.cli.profiles;

import io.quorate.api.text.Nearest;
import io.quorate.node.config.OperatorException;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * The client settings of one source: the command line, the environment or a profile.
 *
 * @param values as they would be written after their options, so URLs are separated by commas
 */
record ClientSettings(Map<ClientSetting, String> values) {
    static final ClientSettings NONE = new ClientSettings(Map.of());

    ClientSettings {
        values = Map.copyOf(values);
    }

    /**
     * The settings in environment variables. An empty variable counts as unset, as it does for the node.
     *
     * @throws OperatorException if a variable is misspelt, or two keys are named
     */
    static ClientSettings ofVariables(Map<String, String> environment) {
        Map<ClientSetting, String> values = new EnumMap<>(ClientSetting.class);
        for (ClientSetting setting : ClientSetting.values()) {
            String value = environment.getOrDefault(setting.variable(), "");
            if (!value.isEmpty()) {
                values.put(setting, value);
            }
        }
        List<String> known = Stream.concat(
                        Stream.of(ClientSetting.values()).map(ClientSetting::variable), Stream.of(ProfileFile.VARIABLE))
                .toList();
        for (String variable : new TreeSet<>(environment.keySet())) {
            // Kubernetes sets the two exceptions in every pod if a Service is called quorate-client.
            if (variable.matches(ClientSetting.VARIABLE_PREFIX + "(?!PORT|SERVICE_).*") && !known.contains(variable)) {
                throw OperatorException.usage(
                        "environment variable " + variable + " is unknown; " + Nearest.hint(variable, known));
            }
        }
        ClientSettings settings = new ClientSettings(values);
        if (settings.hasTwoKeys()) {
            throw OperatorException.usage(ClientSetting.KEY_FILE.variable() + " and " + ClientSetting.SSH_KEY.variable()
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

    boolean hasKey() {
        return has(ClientSetting.KEY_FILE) || has(ClientSetting.SSH_KEY);
    }

    boolean hasTwoKeys() {
        return has(ClientSetting.KEY_FILE) && has(ClientSetting.SSH_KEY);
    }

    /** The RPC URLs; empty if there is no such setting. */
    List<String> urls() {
        return get(ClientSetting.RPC).map(text -> List.of(text.split(",", -1))).orElse(List.of());
    }

    ClientSettings with(ClientSetting setting, String value) {
        Map<ClientSetting, String> changed = new EnumMap<>(ClientSetting.class);
        changed.putAll(values);
        changed.put(setting, value);
        return new ClientSettings(changed);
    }

    ClientSettings without(ClientSetting... settings) {
        Map<ClientSetting, String> changed = new EnumMap<>(ClientSetting.class);
        changed.putAll(values);
        List.of(settings).forEach(changed::remove);
        return new ClientSettings(changed);
    }
}
