package io.quorate.cli.profiles;

import io.quorate.api.genesis.DevelopmentChains;
import io.quorate.api.http.TrustedNetwork;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

/**
 * An option of client commands that can be saved. Its key in the file and its variable follow from its name. Settings
 * are immutable, and ordered by kind and then by key. A subclass can check values, and withhold them from a command.
 */
public class ClientSetting implements Comparable<ClientSetting> {
    /** What a value is, and so which rules of profiles.md apply to it. */
    public enum Kind {
        URLS("URL"),
        TOKEN("FILE"),
        AUTHORITY("FILE"),
        /** On if any source says {@code true}. */
        SWITCH(""),
        GENESIS("GENESIS|NAME"),
        /** A hash that a verdict relies on. A command that verifies says where a saved one came from. */
        PIN("PIN"),
        INSTANCE("INSTANCE"),
        /** A file with the user's key. Only one setting of this kind is in effect. */
        KEY("FILE");

        private final String label;

        Kind(String label) {
            this.label = label;
        }
    }

    static final ClientSetting RPC =
            new ClientSetting("rpc", Kind.URLS, "RPC URLs of the nodes, in order of failover.");
    static final ClientSetting RPC_TOKEN_FILE = new ClientSetting(
            "rpc-token-file", Kind.TOKEN, "File with the bearer token, which is sent only to the profile's URLs.");
    static final ClientSetting RPC_CA_FILE = new ClientSetting(
            "rpc-ca-file", Kind.AUTHORITY, "PEM file of the certificate authorities to trust for the profile's URLs.");
    static final ClientSetting TRUSTED_NETWORK = new ClientSetting(
            TrustedNetwork.SETTING,
            Kind.SWITCH,
            "Send tokens to the profile's http:// URLs even outside loopback, unencrypted.");
    static final ClientSetting CHAIN =
            new ClientSetting("chain", Kind.GENESIS, "The genesis to sign for and to verify against.");
    static final ClientSetting INSTANCE = new ClientSetting("instance", Kind.INSTANCE, "The instance that you act as.");
    static final ClientSetting KEY_FILE =
            new ClientSetting("key-file", Kind.KEY, "Your key, from quorate key generate.");

    /** The settings of a program without applications. */
    public static final List<ClientSetting> OF_PLATFORM =
            List.of(RPC, RPC_TOKEN_FILE, RPC_CA_FILE, TRUSTED_NETWORK, CHAIN, INSTANCE, KEY_FILE);

    /** Keeps the variables apart from those of the node, which has a setting {@code chain} too. */
    static final String VARIABLE_PREFIX = "QUORATE_CLIENT_";

    private final String key;
    private final Kind kind;
    private final String description;

    /**
     * Declares a setting.
     *
     * @param key the name of the option without its dashes
     * @param description for the help of {@code quorate profile set}
     */
    public ClientSetting(String key, Kind kind, String description) {
        this.key = key;
        this.kind = kind;
        this.description = description;
    }

    /** The form in which {@code quorate profile set} saves a value. Throws a usage error if it is not usable. */
    protected String normalize(String value) {
        return value;
    }

    /** Whether a command that has the option gets the saved value, given the arguments that were typed. */
    protected boolean appliesTo(CommandSpec command, List<String> words) {
        return true;
    }

    String key() {
        return key;
    }

    Kind kind() {
        return kind;
    }

    /** The option of {@code quorate profile set}. */
    OptionSpec specification() {
        OptionSpec.Builder option =
                OptionSpec.builder(option()).paramLabel(kind.label).description(description);
        return switch (kind) {
            case URLS -> option.type(String[].class).splitRegex(",").build();
            case SWITCH -> option.type(boolean.class).build();
            default -> option.type(String.class).build();
        };
    }

    String option() {
        return "--" + key();
    }

    String variable() {
        return VARIABLE_PREFIX + key.toUpperCase(Locale.ROOT).replace('-', '_');
    }

    /** Whether this value of the setting names a file. */
    boolean isPath(String value) {
        return switch (kind) {
            case URLS, SWITCH, PIN, INSTANCE -> false;
            case GENESIS -> !DevelopmentChains.NAMES.contains(value);
            case TOKEN, AUTHORITY, KEY -> true;
        };
    }

    static Optional<ClientSetting> byKey(List<ClientSetting> known, String key) {
        return known.stream().filter(setting -> setting.key().equals(key)).findFirst();
    }

    static List<String> keys(List<ClientSetting> known) {
        return known.stream().map(ClientSetting::key).toList();
    }

    @Override
    public final int compareTo(ClientSetting other) {
        return kind == other.kind ? key.compareTo(other.key) : kind.compareTo(other.kind);
    }
}
