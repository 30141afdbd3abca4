package io.quorate.cli.profiles;

import static io.quorate.cli.profiles.ClientSetting.CHAIN;
import static io.quorate.cli.profiles.ClientSetting.KEY_FILE;
import static io.quorate.cli.profiles.ClientSetting.RPC;
import static io.quorate.cli.profiles.ClientSetting.RPC_CA_FILE;
import static io.quorate.cli.profiles.ClientSetting.RPC_TOKEN_FILE;
import static io.quorate.cli.profiles.ClientSetting.TRUSTED_NETWORK;

import io.quorate.cli.rpc.Credentials;
import io.quorate.cli.rpc.RpcClient;
import io.quorate.cli.terminal.Terminal;
import io.quorate.node.errors.OperatorException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Stream;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

/**
 * Completes one command line with the options that are saved in environment variables and in a profile. A command
 * receives a setting by declaring the option of that name, and can tell it from one that was typed only by {@link #typed}.
 *
 * <p>This is a preprocessor of arguments and not picocli's provider of default values, because whether a setting
 * applies depends on the other options, and because help must not depend on the user's file.
 */
public final class SavedSettings {
    /** Which settings a command receives. */
    public enum Scope {
        /** None, and it has no option {@code --profile}. */
        NONE,
        /** Like {@link #NETWORK}, but only for the subcommands that call a node. The others work on its files. */
        NETWORK_IF_CALLING,
        /** Those that describe the network. Its options for an instance or a key do not mean the user's own. */
        NETWORK,
        /** Also the user's instance and key. */
        NETWORK_AND_IDENTITY
    }

    private final Terminal terminal;
    private final Scope scope;
    private final List<ClientSetting> known;
    private final Map<ClientSetting, String> origins = new TreeMap<>();
    private final List<String> remarks = new ArrayList<>();

    /** The options that were typed, and those that have been added so far. */
    private ClientSettings effective = ClientSettings.NONE;

    public SavedSettings(Terminal terminal, Scope scope, List<ClientSetting> known) {
        this.terminal = terminal;
        this.scope = scope;
        this.known = known;
    }

    /**
     * Gives saved settings to the command and its subcommands, if they call a node or cannot work without a genesis.
     */
    @SuppressWarnings("JdkObsolete") // picocli passes a Stack
    public void install(CommandLine line) {
        CommandSpec command = line.getCommandSpec();
        // A command that sets up a node acts only on what its own options name.
        boolean needsGenesis = scope != Scope.NETWORK_IF_CALLING
                && requires(command, CHAIN)
                && !command.optionsMap().containsKey("--rpc-url");
        if (scope != Scope.NONE && (takes(command, RPC) || needsGenesis)) {
            command.addOption(OptionSpec.builder(ChosenProfile.OPTION)
                    .paramLabel("NAME")
                    .type(String.class)
                    .description("Take missing options from this profile (see quorate profile), or from none."
                            + " Default: " + ChosenProfile.VARIABLE + ", or else the default profile.")
                    .build());
            command.preprocessor((stack, parsed, argument, information) -> {
                List<String> words = new ArrayList<>(stack);
                Collections.reverse(words);
                try {
                    additions(command, words).forEach(stack::push);
                } catch (OperatorException e) {
                    // Picocli would print any other exception with its stack trace.
                    throw new CommandLine.ParameterException(line, e.getMessage(), e);
                }
                return false;
            });
        }
        line.getSubcommands().values().forEach(this::install);
    }

    /** The end of an error message, which says where the added options came from. Empty if there are none. */
    public String explanation() {
        Map<String, List<String>> byOrigin = new LinkedHashMap<>();
        origins.forEach((setting, origin) ->
                byOrigin.computeIfAbsent(origin, key -> new ArrayList<>()).add(setting.option()));
        List<String> parts = new ArrayList<>();
        byOrigin.forEach((origin, options) -> parts.add(String.join(", ", options) + " from " + origin));
        parts.addAll(remarks);
        return parts.isEmpty() ? "" : " (" + String.join("; ", parts) + ")";
    }

    private List<String> additions(CommandSpec command, List<String> words) {
        TypedOptions typed = TypedOptions.of(command, words);
        Optional<String> named = typed.values(ChosenProfile.OPTION).stream().findFirst();
        if (typed.subcommand().isPresent() && named.isPresent()) {
            throw OperatorException.usage("write " + ChosenProfile.OPTION + " after "
                    + typed.subcommand().get());
        }
        if (typed.subcommand().isPresent() || typed.asksForHelp()) {
            return List.of();
        }
        effective = typed.settings(known);
        ClientSettings variables = ClientSettings.ofVariables(terminal.environment(), known);
        Optional<ChosenProfile> profile = ChosenProfile.of(named, terminal.environment(), known);
        add(command, variables, ClientSetting::variable);
        profile.ifPresent(chosen -> add(command, applicable(chosen), setting -> chosen.description()));
        if (profile.filter(ChosenProfile::isDefault).isPresent()
                && !variables.has(RPC_TOKEN_FILE)
                && isRunByOperator(command)) {
            origins.remove(RPC_TOKEN_FILE);
        }
        origins.keySet().removeIf(setting -> !setting.appliesTo(command, typed.words()));
        if (command.findOption("--trusted") != null && !takes(command, KEY_FILE)) {
            // The command exists to verify, and its verdict is only as good as this genesis and this pin.
            origins.keySet().stream()
                    .filter(setting -> setting.equals(CHAIN) || setting.kind() == ClientSetting.Kind.PIN)
                    .forEach(setting -> terminal.err()
                            .println("note: verifying against " + (setting.equals(CHAIN) ? "" : "the pin ")
                                    + effective.get(setting).orElseThrow() + ", from " + origins.get(setting)));
        }
        return origins.keySet().stream()
                .map(setting -> setting.option() + "=" + effective.get(setting).orElseThrow())
                .toList();
    }

    /**
     * Whether the command administers or governs, on the machine of its nodes. The default profile is usually that of a
     * service, whose token may do neither.
     */
    private boolean isRunByOperator(CommandSpec command) {
        List<String> urls = effective.has(RPC) ? effective.urls() : List.of(RpcClient.DEFAULT_URL);
        return (scope != Scope.NETWORK_AND_IDENTITY || command.optionsMap().containsKey("--owner-key"))
                && urls.stream().allMatch(Credentials::hasOperatorToken);
    }

    /**
     * The options that were typed for a command that has been parsed. A command that refuses an option must look only at
     * these, because a saved setting is no request.
     */
    public static List<OptionSpec> typed(CommandSpec command) {
        CommandLine.ParseResult parsed = command.commandLine().getParseResult();
        TypedOptions typed = new TypedOptions(parsed.originalArgs(), Optional.empty());
        return parsed.matchedOptions().stream()
                .filter(option -> Stream.of(option.names()).anyMatch(typed::has))
                .toList();
    }

    /** The profile without its token, its authority and its trust in the network, if they are not meant for this call. */
    private ClientSettings applicable(ChosenProfile profile) {
        ClientSettings settings = profile.settings();
        if (!terminal.environment().getOrDefault(Credentials.VARIABLE, "").isBlank()) {
            settings = settings.without(RPC_TOKEN_FILE);
        }
        List<String> own = settings.has(RPC) ? settings.urls() : List.of(RpcClient.DEFAULT_URL);
        if (normalized(own).containsAll(normalized(effective.urls()))) {
            return settings;
        }
        if (settings.has(RPC_TOKEN_FILE) || settings.has(RPC_CA_FILE)) {
            remarks.add("the token and authority of " + profile.description() + " are used only for its own URLs");
        }
        return settings.without(RPC_TOKEN_FILE, RPC_CA_FILE, TRUSTED_NETWORK);
    }

    private static List<String> normalized(List<String> urls) {
        return urls.stream().map(url -> url.replaceFirst("/$", "")).toList();
    }

    /** Adds the settings of one source that the command takes and that no earlier source has given. */
    private void add(CommandSpec command, ClientSettings source, Function<ClientSetting, String> origin) {
        ClientSettings offered = source;
        if (scope != Scope.NETWORK_AND_IDENTITY) {
            offered = source.without(ClientSetting.INSTANCE).withoutKeys();
        } else if (!effective.keys().isEmpty() || isAnotherInstance(source)) {
            offered = source.withoutKeys();
        }
        offered.values().forEach((setting, value) -> {
            if (!effective.has(setting)) {
                // A key of a kind that the command does not take still hides the key of a later source.
                effective = effective.with(setting, value);
                if (takes(command, setting)) {
                    origins.put(setting, origin.apply(setting));
                }
            }
        });
    }

    /**
     * Whether the command acts for another instance than the one whose key the source has. Names may lack the member.
     */
    private boolean isAnotherInstance(ClientSettings source) {
        if (!effective.has(ClientSetting.INSTANCE) || !source.has(ClientSetting.INSTANCE)) {
            return false;
        }
        String acting = "/" + effective.get(ClientSetting.INSTANCE).orElseThrow();
        String saved = "/" + source.get(ClientSetting.INSTANCE).orElseThrow();
        return !acting.endsWith(saved) && !saved.endsWith(acting);
    }

    private static boolean takes(CommandSpec command, ClientSetting setting) {
        return command.optionsMap().containsKey(setting.option());
    }

    private static boolean requires(CommandSpec command, ClientSetting setting) {
        return takes(command, setting) && command.findOption(setting.option()).required();
    }
}
