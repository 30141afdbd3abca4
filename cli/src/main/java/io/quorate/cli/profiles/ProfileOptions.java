package io.quorate.cli.profiles;

import io.quorate.api.text.Nearest;
import io.quorate.apps.approvals.cli.PolicyOption;
import io.quorate.cli.rpc.Credentials;
import io.quorate.node.config.Chains;
import io.quorate.node.config.OperatorException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import picocli.CommandLine.Option;

/** The options of {@code quorate profile set} that change a profile's settings. */
final class ProfileOptions {
    @Option(
            names = "--rpc",
            split = ",",
            paramLabel = "URL",
            description = "RPC URLs of the nodes, in order of failover.")
    private List<String> urls = List.of();

    @Option(
            names = "--rpc-token-file",
            paramLabel = "FILE",
            description = "File with the bearer token, which is sent only to the profile's URLs.")
    private Optional<Path> tokenFile = Optional.empty();

    @Option(
            names = "--rpc-ca-file",
            paramLabel = "FILE",
            description = "PEM file of the certificate authorities to trust for the profile's URLs.")
    private Optional<Path> caFile = Optional.empty();

    @Option(
            names = "--chain",
            paramLabel = "GENESIS|NAME",
            description = "The genesis to sign for and to verify against.")
    private Optional<String> chain = Optional.empty();

    @Option(
            names = "--policy",
            paramLabel = "PIN",
            description = "The pin of the policy whose requests you open, approve or verify.")
    private Optional<String> policy = Optional.empty();

    @Option(names = "--instance", paramLabel = "INSTANCE", description = "The instance that you vote as.")
    private Optional<String> instance = Optional.empty();

    @Option(names = "--key-file", paramLabel = "FILE", description = "Your key, from quorate key generate.")
    private Optional<Path> keyFile = Optional.empty();

    @Option(
            names = "--ssh-key",
            paramLabel = "FILE",
            description = "Your SSH key: a private key, or a public key whose private half is in ssh-agent.")
    private Optional<Path> sshKey = Optional.empty();

    @Option(
            names = "--unset",
            split = ",",
            paramLabel = "SETTING",
            description = "Remove a setting, such as rpc-token-file. May be repeated.")
    private List<String> unset = List.of();

    /**
     * A profile with these changes. A new key replaces the old one of either kind.
     *
     * @throws OperatorException if a value is not usable
     */
    ClientSettings applyTo(ClientSettings profile) {
        ClientSettings changed = profile;
        for (String key : unset) {
            changed = changed.without(ClientSetting.byKey(key)
                    .orElseThrow(() -> OperatorException.usage(
                            "--unset " + key + ": " + Nearest.hint(key, ClientSetting.keys()))));
        }
        ClientSettings given = given();
        if (given.hasKey()) {
            changed = changed.without(ClientSetting.KEY_FILE, ClientSetting.SSH_KEY);
        }
        for (Map.Entry<ClientSetting, String> entry : given.values().entrySet()) {
            changed = changed.with(entry.getKey(), stored(entry.getKey(), entry.getValue()));
        }
        return changed;
    }

    private ClientSettings given() {
        Credentials credentials = Credentials.of(tokenFile, caFile, Map.of());
        var unused = credentials.at(urls);
        chain.ifPresent(Chains::load);
        Map<ClientSetting, String> values = new EnumMap<>(ClientSetting.class);
        if (!urls.isEmpty()) {
            values.put(ClientSetting.RPC, String.join(",", urls));
        }
        tokenFile.ifPresent(file -> values.put(ClientSetting.RPC_TOKEN_FILE, file.toString()));
        caFile.ifPresent(file -> values.put(ClientSetting.RPC_CA_FILE, file.toString()));
        chain.ifPresent(name -> values.put(ClientSetting.CHAIN, name));
        policy.ifPresent(pin ->
                values.put(ClientSetting.POLICY, PolicyOption.parsePin(pin).toHex()));
        instance.ifPresent(name -> values.put(ClientSetting.INSTANCE, name));
        keyFile.ifPresent(file -> values.put(ClientSetting.KEY_FILE, file.toString()));
        sshKey.ifPresent(file -> values.put(ClientSetting.SSH_KEY, file.toString()));
        return new ClientSettings(values);
    }

    /** Paths become absolute, because the profile is used in other directories. */
    private static String stored(ClientSetting setting, String value) {
        if (!ProfileFile.isValid(value)) {
            throw OperatorException.usage(setting.option() + " must be one line of text; to remove the setting, use"
                    + " --unset " + setting.key());
        }
        if (!setting.isPath(value)) {
            return value;
        }
        if (!Files.isRegularFile(Path.of(value))) {
            throw OperatorException.usage(setting.option() + " " + value + ": no such file");
        }
        return Path.of(value).toAbsolutePath().toString();
    }
}
