package io.quorate.cli.profiles;

import io.quorate.cli.terminal.Columns;
import io.quorate.cli.terminal.Terminal;
import io.quorate.client.RpcConnection;
import io.quorate.node.errors.OperatorException;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code quorate profile}: edits and shows the file of profiles. */
@Command(
        name = "profile",
        header = "Save the options of client commands, such as URLs, token, genesis and key.",
        description = {
            "%nA client command takes each of these options from its command line, or else from a variable such as"
                    + " QUORATE_CLIENT_RPC, or else from a profile: the one that --profile or QUORATE_PROFILE names,"
                    + " or the default one.",
            "Profiles are kept in ~/.config/quorate/client.toml, or in the file that QUORATE_CLIENT_CONFIG names.%n"
        },
        synopsisSubcommandLabel = "COMMAND",
        footer = {
            "",
            "Example:",
            "  quorate profile set work --rpc https://node.example.org:9944 --rpc-token-file ann.token \\",
            "      --chain genesis.json --key-file ann.json"
        })
public final class ProfileCommand {
    private static final Columns SETTINGS = new Columns("  %-15s %s");
    private static final String NAME_HELP = "The profile's name.";

    private final Terminal terminal;
    private final List<ClientSetting> known;

    public ProfileCommand(Terminal terminal, List<ClientSetting> known) {
        this.terminal = terminal;
        this.known = known;
    }

    /** The command, whose subcommand {@code set} has an option for each setting. */
    public CommandSpec specification() {
        CommandSpec command = CommandSpec.forAnnotatedObject(this);
        CommandSpec set =
                Objects.requireNonNull(command.subcommands().get("set")).getCommandSpec();
        known.forEach(setting -> set.addOption(setting.specification()));
        return command;
    }

    @Command(
            name = "set",
            header = "Create a profile, or change the given settings of one.",
            description = "%nThe profile holds the paths of the token and the key, never their content.%n",
            sortOptions = false)
    int set(
            @Parameters(paramLabel = "NAME", description = NAME_HELP) String name,
            @Mixin ProfileOptions options,
            @Option(
                            names = "--default",
                            negatable = true,
                            description = "Use this profile when none is named. The first profile becomes the"
                                    + " default unless you pass --no-default.")
                    Optional<Boolean> isDefault) {
        ProfileFile file = ProfileFile.read(terminal.environment(), known);
        if (isDefault.isPresent() || file.names().isEmpty()) {
            file.setDefault(name, isDefault.orElse(true));
        }
        file.put(name, options.applyTo(file.written(name).orElse(ClientSettings.NONE), known));
        file.save();
        terminal.show("saved " + file.describe(name)
                + (file.defaultName().equals(Optional.of(name))
                        ? "; it is the default"
                        : "; use it with --profile " + name));
        print(file.resolved(name, "profile set"));
        return 0;
    }

    @Command(name = "list", header = "List the profiles with their URLs, and mark the default.")
    int list() {
        ProfileFile file = ProfileFile.read(terminal.environment(), known);
        if (file.names().isEmpty()) {
            terminal.show("there are no profiles in " + file.path() + ": create one with quorate profile set");
        }
        int width = file.names().stream().mapToInt(String::length).max().orElse(0);
        Columns table = new Columns("%-" + width + "s  %s%s");
        for (String name : file.names()) {
            String mark = file.defaultName().equals(Optional.of(name)) ? "  (default)" : "";
            table.print(terminal, name, urls(file.written(name).orElseThrow()), mark);
        }
        return 0;
    }

    @Command(name = "show", header = "Show a profile's settings, and the variables that override them.")
    int show(
            @Parameters(
                            arity = "0..1",
                            paramLabel = "NAME",
                            description = NAME_HELP + " Default: the profile that commands use.")
                    Optional<String> name) {
        ChosenProfile profile = name.map(given ->
                        ChosenProfile.in(ProfileFile.read(terminal.environment(), known), given, "profile show"))
                .or(() -> ChosenProfile.of(Optional.empty(), terminal.environment(), known))
                .orElseThrow(
                        () -> OperatorException.usage("no profile is in use: name one (see quorate profile list)"));
        ClientSettings variables = ClientSettings.ofVariables(terminal.environment(), known);
        terminal.show(profile.description());
        print(profile.settings());
        for (ClientSetting setting : known) {
            if (variables.has(setting)) {
                terminal.show("note: " + setting.variable() + " is set, and takes precedence over the profile");
            }
        }
        return 0;
    }

    @Command(name = "remove", header = "Remove a profile. The files that it names are kept.")
    int remove(@Parameters(paramLabel = "NAME", description = NAME_HELP) String name) {
        ProfileFile file = ProfileFile.read(terminal.environment(), known);
        ChosenProfile profile = ChosenProfile.in(file, name, "profile remove");
        file.remove(name);
        file.save();
        terminal.show("removed " + profile.description());
        return 0;
    }

    private void print(ClientSettings settings) {
        settings.values()
                .forEach((setting, value) -> SETTINGS.print(
                        terminal, setting.key(), setting.equals(ClientSetting.RPC) ? urls(settings) : value));
    }

    private static String urls(ClientSettings settings) {
        if (settings.urls().stream().anyMatch(RpcConnection::hasUser)) {
            return "(not shown: remove the user name and password from the URL)";
        }
        return settings.urls().stream().map(RpcConnection::redacted).collect(Collectors.joining(","));
    }
}
