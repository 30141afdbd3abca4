package io.quorate.cli.profiles;

import io.quorate.api.text.Nearest;
import io.quorate.cli.rpc.Credentials;
import io.quorate.client.Profiles;
import io.quorate.node.config.Chains;
import io.quorate.node.config.UserPath;
import io.quorate.node.errors.OperatorException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** The options of {@code quorate profile set} that change a profile's settings. */
final class ProfileOptions {
    @Spec(Spec.Target.MIXEE)
    private CommandSpec command = CommandSpec.create();

    @Option(
            names = "--unset",
            split = ",",
            paramLabel = "SETTING",
            description = "Remove a setting, such as rpc-token-file. May be repeated.")
    private List<String> unset = List.of();

    /**
     * A profile with these changes. A new key replaces the old one of any kind.
     *
     * @throws OperatorException if a value is not usable
     */
    ClientSettings applyTo(ClientSettings profile, List<ClientSetting> known) {
        ClientSettings changed = profile;
        for (String key : unset) {
            changed = changed.without(ClientSetting.byKey(known, key)
                    .orElseThrow(() -> OperatorException.usage(
                            "--unset " + key + ": " + Nearest.hint(key, ClientSetting.keys(known)))));
        }
        ClientSettings given = given(known);
        if (!given.keys().isEmpty()) {
            changed = changed.withoutKeys();
        }
        for (Map.Entry<ClientSetting, String> entry : given.values().entrySet()) {
            changed = changed.with(
                    entry.getKey(), stored(entry.getKey(), entry.getKey().normalize(entry.getValue())));
        }
        boolean changesAccess = given.has(ClientSetting.RPC) || given.has(ClientSetting.RPC_TOKEN_FILE);
        if (changesAccess && changed.has(ClientSetting.RPC_TOKEN_FILE)) {
            boolean isTrusted = changed.get(ClientSetting.TRUSTED_NETWORK)
                    .filter(Boolean::parseBoolean)
                    .isPresent();
            changed.urls().forEach(url -> Credentials.checkForToken(url, Optional.of(isTrusted)));
        }
        return changed;
    }

    private ClientSettings given(List<ClientSetting> known) {
        ClientSettings given = ClientSettings.NONE;
        for (ClientSetting setting : known) {
            List<String> values = command.findOption(setting.option()).stringValues();
            if (!values.isEmpty()) {
                given = given.with(setting, String.join(",", values));
            }
        }
        var _ = Credentials.of(
                given.get(ClientSetting.RPC_TOKEN_FILE).map(UserPath::of),
                given.get(ClientSetting.RPC_CA_FILE).map(UserPath::of),
                Map.of());
        var _ = Credentials.DEFAULT.at(given.urls());
        given.get(ClientSetting.CHAIN).ifPresent(Chains::load);
        return given;
    }

    /** Paths become absolute, because the profile is used in other directories. */
    private static String stored(ClientSetting setting, String value) {
        if (!Profiles.isValid(value)) {
            throw OperatorException.usage(setting.option() + " must be one line of text; to remove the setting, use"
                    + " --unset " + setting.key());
        }
        if (!setting.isPath(value)) {
            return value;
        }
        Path file = UserPath.of(value);
        if (!Files.isRegularFile(file)) {
            throw OperatorException.usage(setting.option() + " " + value + ": no such file");
        }
        return file.toAbsolutePath().toString();
    }
}
