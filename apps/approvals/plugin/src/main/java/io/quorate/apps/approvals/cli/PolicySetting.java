package io.quorate.apps.approvals.cli;

import io.quorate.cli.profiles.ClientSetting;
import io.quorate.network.p2p.FailedConnection.Kind;
import java.util.List;
import picocli.CommandLine.Model.CommandSpec;

/** The saved value of {@code --policy}. */
final class PolicySetting extends ClientSetting {
    PolicySetting() {
        super("policy", Kind.PIN, "The pin of the policy whose requests you open, approve or verify.");
    }

    @Override
    protected String normalize(String value) {
        return PolicyOption.parsePin(value).toHex();
    }

    /** Some commands also work on other things than requests, and then refuse a pin. */
    @Override
    protected boolean appliesTo(CommandSpec command, List<String> words) {
        return command.findOption("--request") != null
                ? words.stream().anyMatch(word -> word.equals("--request") || word.startsWith("--request="))
                : !words.contains("--any-rules");
    }
}
