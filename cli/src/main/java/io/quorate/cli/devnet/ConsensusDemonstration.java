package io.quorate.cli.devnet;

import io.quorate.api.json.Json;
import io.quorate.api.rpc.ConsensusAnswers.Validators;
import io.quorate.api.text.Durations;
import io.quorate.apps.decisions.cli.DecisionDemonstration;
import io.quorate.cli.blocks.BlockText;
import io.quorate.cli.rpc.RpcClient;
import io.quorate.cli.terminal.Terminal;
import io.quorate.client.RpcErrorException;
import io.quorate.crypto.keystore.DevelopmentKeys;
import io.quorate.network.p2p.identity.Multiaddr;
import io.quorate.protocol.types.Genesis;
import java.io.IOException;
import java.util.List;
import java.util.Optional;

/**
 * The devnet's default demonstration: a block with its certificate, a vote with its receipt, and a slashing.
 *
 * @param bootnode the peer address of the first node
 * @param topic of the vote
 */
record ConsensusDemonstration(
        Terminal terminal, Genesis genesis, List<DemoNode> nodes, Multiaddr bootnode, String topic) {
    private static final DevelopmentKeys OFFENDER = DevelopmentKeys.DAVE;

    void run() throws InterruptedException {
        terminal.print(
                "1. A block is final when validators with two thirds of the power have signed it (quorate block).");
        BlockText.verified(client(), nodes.get(0).awaitNewBlock(), genesis).forEach(this::print);
        terminal.print("");
        terminal.print(
                "2. Two of three voters decide a question, and a receipt proves it (quorate vote, receipt, verify).");
        new DecisionDemonstration(terminal, genesis, nodes, topic).run();
        terminal.print("");
        terminal.print("3. A validator that signs two conflicting votes is slashed (quorate equivocate).");
        showSlashing();
        terminal.print("");
    }

    private void showSlashing() throws InterruptedException {
        DoubleSigning signing = new DoubleSigning(genesis, OFFENDER, client(), this::print);
        if (!signing.isPossible()) {
            print("This step needs dave as a validator. To see it, start a new devnet with at least four validators.");
            return;
        }
        signing.run(bootnode);
        print("The validator set changes when the epoch ends, within " + Durations.format(genesis.epochDuration())
                + ".");
        List<String> remaining = nodes.get(0)
                .await(
                        "an epoch without dave",
                        () -> Optional.of(validators()).filter(names -> !names.contains(OFFENDER.id())));
        print("The others go on without dave: block " + nodes.get(0).awaitNewBlock() + " is final, with the validators "
                + String.join(", ", remaining) + ".");
    }

    private List<String> validators() throws RpcErrorException, IOException, InterruptedException {
        return client().tryCall("consensus.validators", Json.object(), Validators.class).validators().stream()
                .map(line -> line.member().label())
                .sorted()
                .toList();
    }

    private RpcClient client() {
        return nodes.get(0).process().client();
    }

    private void print(String line) {
        terminal.show("  " + line);
    }
}
