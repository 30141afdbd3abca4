package io.quorate.cli;

import io.quorate.chain.staking.StakingOperation;
import static io.quorate.cli.CliJson.text;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.quorate.chain.staking.ValidatorStatus;
import io.quorate.crypto.signature.PublicKey;
import io.quorate.crypto.signature.Signer;
import io.quorate.chain.staking.KeyProofs;
import io.quorate.chain.module.Operation;
import io.quorate.node.config.OperatorException;
import java.time.Duration;
import java.time.Instant;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code quorate validator}: shows the validators, and submits an operator's requests to join, leave or unjail. */
@Command(
        name = "validator",
        header = "Admit validators, join or leave them, come back from jail, and see who is there.",
        synopsisSubcommandLabel = "COMMAND",
        description = "%nWhat is asked for takes effect when the epoch ends. The account of the node signs.%n",
        footer = {
            "",
            "Examples:",
            "  quorate validator status",
            "  quorate validator grant --account ACCOUNTKEY --stake 100 --base-path /var/lib/quorate",
            "  quorate validator join --name frankfurt-1 --base-path /var/lib/quorate",
            "  quorate validator unjail --base-path /var/lib/quorate"
        })
final class ValidatorCommand {
    private static final Duration SHORT = Duration.ofMinutes(2);

    private final Terminal terminal;

    ValidatorCommand(Terminal terminal) {
        this.terminal = terminal;
    }

    @Command(
            name = "status",
            header = "Show the validators: power, weight, reputation, age and status.",
            footer = {"", "Example:", "  quorate validator status"})
    int status(@Mixin ClientOptions node) throws InterruptedException {
        RpcClient client = node.client();
        JsonNode result = client.call("consensus.validators");
        if (node.printed(result, terminal)) {
            return 0;
        }
        JsonNode health = client.call("consensus.health");
        if (!health.path("finalizing").asBoolean()) {
            terminal.show(
                    "as of block " + text(health, "finalizedHeight") + ", which may be old: see quorate diagnose");
        }
        terminal.show("epoch " + text(result, "epoch") + ", power "
                + text(result, "totalPower") + ", a quorum is "
                + text(result, "quorumPower"));
        terminal.show(line("name", "status", "power", "weight", "stake", "reputation", "age", "status changes in"));
        result.path("validators").forEach(this::show);
        result.path("others").forEach(this::show);
        return 0;
    }

    private void show(JsonNode validator) {
        String name = validator.path("name").asText("");
        String account = validator.path("account").asText("");
        terminal.show(line(
                name.isEmpty() ? account.substring(0, Math.min(8, account.length())) : name,
                validator.path("status").asText("-"),
                validator.path("power").asText("-"),
                validator.path("weight").asText("-"),
                validator.path("stake").asText("-"),
                percent(validator.path("reputation")),
                percent(validator.path("age")),
                validator.has("changesIn") ? "epoch " + text(validator, "changesIn") : ""));
    }

    private static String percent(JsonNode basisPoints) {
        return basisPoints.isNumber() ? basisPoints.asLong() / 100 + "%" : "-";
    }

    private static String line(String... parts) {
        return String.format(Locale.ROOT, "%-16s %-16s %12s %12s %12s %11s %5s  %s", (Object[]) parts)
                .stripTrailing();
    }

    @Command(
            name = "join",
            header = "Ask for a place among the validators, with the stake of the account.",
            footer = {"", "Example:", "  quorate validator join --name frankfurt-1 --base-path /var/lib/quorate"})
    int join(
            @Mixin ClientOptions node,
            @Mixin AccountOptions keys,
            @Mixin SchemeOption scheme,
            @Option(
                            names = "--name",
                            required = true,
                            paramLabel = "NAME",
                            description = "What people call it: 1 to 64 of A-Z a-z 0-9 . _ -")
                    String name)
            throws InterruptedException {
        AccountClient account = new AccountClient(node.client(), keys.account(terminal, scheme.scheme()));
        Signer votes = keys.validator(terminal, scheme.scheme());
        PublicKey key = votes.publicKey();
        byte[] statement = KeyProofs.join(account.chain(), account.account().publicKey(), key);
        Operation join = OperatorException.check(
                "--name " + name + ": ", () -> new StakingOperation.Join(name, key, votes.sign(statement)));
        return printPending(node, account, join, name + " votes");
    }

    @Command(
            name = "leave",
            header = "Ask to leave the validators. Keep the node running until the next epoch goes on.",
            footer = {"", "Example:", "  quorate validator leave --base-path /var/lib/quorate"})
    int leave(@Mixin ClientOptions node, @Mixin AccountOptions keys, @Mixin SchemeOption scheme)
            throws InterruptedException {
        AccountClient account = new AccountClient(node.client(), keys.account(terminal, scheme.scheme()));
        return printPending(node, account, new StakingOperation.Leave(), "it votes no more");
    }

    @Command(
            name = "unjail",
            header = "Ask, once jailed for an invalid proposal, to be let in again.",
            footer = {"", "Example:", "  quorate validator unjail --base-path /var/lib/quorate"})
    int unjail(@Mixin ClientOptions node, @Mixin AccountOptions keys, @Mixin SchemeOption scheme)
            throws InterruptedException {
        AccountClient account = new AccountClient(node.client(), keys.account(terminal, scheme.scheme()));
        return printPending(node, account, new StakingOperation.Unjail(), "it votes again");
    }

    /** Submits a request that takes effect at the end of an epoch, and says which. */
    private int printPending(ClientOptions node, AccountClient account, Operation request, String what)
            throws InterruptedException {
        ObjectNode answer = account.submit(request);
        JsonNode set = account.client().call("consensus.validators");
        String key = account.account().publicKey().address().toHex();
        // If the epoch has ended in the meantime, the change has begun.
        Optional<String> epoch = Stream.of(set.path("validators"), set.path("others"))
                .flatMap(list -> StreamSupport.stream(list.spliterator(), false))
                .filter(line -> line.path("account").asText().equals(key))
                .findFirst()
                .flatMap(line -> begins(line, text(set, "epoch")));
        epoch.ifPresent(number -> answer.put("epoch", Long.parseLong(number)));
        if (!node.printed(answer, terminal)) {
            terminal.show("final in block " + text(answer, "height") + ": " + what + " from "
                    + epoch.map(number -> "epoch " + number + " on").orElse("a later epoch on, in its turn")
                    + "; epoch " + text(set, "epoch") + " "
                    + ends(Instant.ofEpochMilli(set.path("endMillis").asLong())));
        }
        return 0;
    }

    private static Optional<String> begins(JsonNode account, String current) {
        if (account.has("changesIn")) {
            return Optional.of(text(account, "changesIn"));
        }
        boolean waits = Stream.of(ValidatorStatus.values())
                .filter(ValidatorStatus::isWaiting)
                .anyMatch(status -> status.label().equals(text(account, "status")));
        return waits ? Optional.empty() : Optional.of(current);
    }

    private static String ends(Instant end) {
        Duration left = Duration.between(Instant.now(), end);
        if (left.isNegative()) {
            return "is ending";
        }
        return "ends in about "
                + (left.compareTo(SHORT) < 0 ? left.toSeconds() + " s" : (left.toSeconds() + 30) / 60 + " min");
    }
}
