package io.quorate.cli.devnet;

import io.quorate.cli.options.ChainOption;
import io.quorate.cli.options.DevelopmentKeyOptions;
import io.quorate.cli.rpc.NodeOptions;
import io.quorate.cli.terminal.Terminal;
import io.quorate.crypto.keystore.DevelopmentKeys;
import io.quorate.network.p2p.identity.Multiaddr;
import io.quorate.node.errors.OperatorException;
import io.quorate.protocol.types.Genesis;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code quorate equivocate}: has a validator of a development chain slashed. */
@Command(
        name = "equivocate",
        header = "Sign two conflicting votes with a development key, to see a validator slashed.",
        description = "%nThe command connects to a node as a peer, sends the votes, and waits until the chain has"
                + " punished the validator, which can then never return. The validator's own node need not run. Only"
                + " the public development keys can be used.%n",
        sortOptions = false,
        footer = {"", "Example:", "  quorate equivocate --dave --chain local"})
public final class EquivocateCommand implements Callable<Integer> {
    private final Terminal terminal;

    @Mixin
    private final DevelopmentKeyOptions development = new DevelopmentKeyOptions();

    @Mixin
    private final ChainOption chain = new ChainOption();

    @Option(
            names = "--peer",
            paramLabel = "ADDR",
            description = "The node that receives the votes, written as for --bootnodes. Default: alice's node on port "
                    + DevnetPorts.FIRST_PEER_PORT + " of this machine, if the network has the default ports.")
    private Optional<String> peer = Optional.empty();

    @Mixin
    private final NodeOptions node = new NodeOptions();

    public EquivocateCommand(Terminal terminal) {
        this.terminal = terminal;
    }

    @Override
    public Integer call() throws InterruptedException {
        DevelopmentKeys keys = development
                .get()
                .orElseThrow(
                        () -> OperatorException.usage(
                                "equivocate: name the validator, with one of --alice, --bob, --charlie, --dave, --eve, --ferdie"));
        Genesis genesis = chain.genesis();
        if (!genesis.development()) {
            throw OperatorException.usage("the chain " + genesis.name()
                    + " is not a development chain: try this command on one, such as --chain local");
        }
        Multiaddr address = address();
        new DoubleSigning(genesis, keys, node.client(), terminal::show).run(address);
        return 0;
    }

    private Multiaddr address() {
        if (peer.isEmpty()) {
            // Devnets share their keys, so the one at the default ports would accept votes meant for another.
            int index = node.client().connection().url().getPort() - DevnetPorts.FIRST_RPC_PORT;
            if (index < 0 || index >= DevelopmentKeys.values().length) {
                throw OperatorException.usage("the node at " + node.client().shown() + " has other ports than the"
                        + " default ones: pass --peer with the address that its devnet prints after --bootnodes");
            }
            return Devnet.aliceAt(DevnetPorts.FIRST_PEER_PORT);
        }
        Multiaddr address = OperatorException.check("--peer: ", () -> Multiaddr.parse(peer.orElseThrow()));
        if (address.peer().isEmpty()) {
            throw OperatorException.usage("--peer " + address + " lacks its peer id: add /p2p/PEER_ID at the end");
        }
        return address;
    }
}
