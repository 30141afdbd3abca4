package io.quorate.cli.profiles;

import io.quorate.node.config.Chains;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/** An option of client commands that can be saved. Its key in the file and its variable follow from its name. */
enum ClientSetting {
    RPC,
    RPC_TOKEN_FILE,
    RPC_CA_FILE,
    CHAIN,
    POLICY,
    INSTANCE,
    KEY_FILE,
    SSH_KEY;

    /** Keeps the variables apart from those of the node, which has a setting {@code chain} too. */
    static final String VARIABLE_PREFIX = "QUORATE_CLIENT_";

    String key() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    String option() {
        return "--" + key();
    }

    String variable() {
        return VARIABLE_PREFIX + name();
    }

    /** Whether this value of the setting names a file. */
    boolean isPath(String value) {
        return switch (this) {
            case RPC, POLICY, INSTANCE -> false;
            case CHAIN -> !Chains.NAMES.contains(value);
            case RPC_TOKEN_FILE, RPC_CA_FILE, KEY_FILE, SSH_KEY -> true;
        };
    }

    static Optional<ClientSetting> byKey(String key) {
        return Stream.of(values()).filter(setting -> setting.key().equals(key)).findFirst();
    }

    static List<String> keys() {
        return Stream.of(values()).map(ClientSetting::key).toList();
    }
}
