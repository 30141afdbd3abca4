package io.quorate.cli.devnet;

import io.quorate.api.json.Json;
import io.quorate.api.rpc.ConsensusAnswers.Validators;
import io.quorate.api.text.Durations;
import io.quorate.cli.blocks.BlockText;
import io.quorate.cli.rpc.RpcClient;
import io.quorate.cli.terminal.Terminal;
import io.quorate.client.RpcErrorException;
import io.quorate.crypto.keystore.DevelopmentKeys;
import io.quorate.network.p2p.identity.Multiaddr;
import java.io.IOException;
import java.util.List;
import java.util.Optional;

/**
 * The devnet's default demonstration: a block with its certificate, the steps of applications, and a slashing.
 *
 * @param bootnode the peer address of the first node
 */
record ConsensusDemonstration(Demonstration.Stage stage, Multiaddr bootnode, List<Demonstration> steps) {
    private static final DevelopmentKeys OFFENDER = DevelopmentKeys.DAVE;

    void run() throws InterruptedException {
        Terminal terminal = stage.terminal();
        terminal.print(
                "1. A block is final when validators with two thirds of the power have signed it (quorate block).");
        BlockText.verified(client(), stage.node(0).awaitNewBlock(), stage.genesis())
                .forEach(this::print);
        terminal.print("");
        int number = 2;
        for (Demonstration step : steps) {
            terminal.print(number++ + ". " + step.description());
            step.run(stage);
            terminal.print("");
        }
        terminal.print(number + ". A validator that signs two conflicting votes is slashed (quorate equivocate).");
        showSlashing();
        terminal.print("");
    }

    private void showSlashing() throws InterruptedException {
        DoubleSigning signing = new DoubleSigning(stage.genesis(), OFFENDER, client(), this::print);
        if (!signing.isPossible()) {
            print("This step needs dave as a validator. To see it, start a new devnet with at least four validators.");
            return;
        }
        signing.run(bootnode);
        print("The validator set changes when the epoch ends, within "
                + Durations.format(stage.genesis().epochDuration()) + ".");
        List<String> remaining = stage.node(0)
                .await(
                        "an epoch without dave",
                        () -> Optional.of(validators()).filter(names -> !names.contains(OFFENDER.id())));
        print("The others go on without dave: block " + stage.node(0).awaitNewBlock()
                + " is final, with the validators " + String.join(", ", remaining) + ".");
    }

    private List<String> validators() throws RpcErrorException, IOException, InterruptedException {
        return client().tryCall("consensus.validators", Json.object(), Validators.class).validators().stream()
                .map(line -> line.member().label())
                .sorted()
                .toList();
    }

    private RpcClient client() {
        return stage.node(0).process().client();
    }

    private void print(String line) {
        stage.terminal().show("  " + line);
    }
}
