package example.escrow.plugin;

import io.quorate.cli.CommandEntry;
import io.quorate.cli.CommandPlugin;
import io.quorate.node.config.NodeConfig;
import io.quorate.node.rpc.methods.CallerNames;
import io.quorate.node.rpc.methods.RpcRegistry;
import io.quorate.node.rpc.plugin.NodePlugin;
import io.quorate.node.runtime.Node;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;

/** Adds an RPC method, a command and a gauge for the module escrow, whose rules the chain runs from their own jar. */
public final class EscrowPlugin implements NodePlugin, CommandPlugin {
    @Override
    public void addRpc(RpcRegistry rpc) {
        rpc.addMethods(new EscrowMethods(rpc.reads()));
    }

    @Override
    public List<CommandEntry> commands() {
        return List.of(
                new CommandEntry("balance", CommandEntry.Group.APPLICATIONS, terminal -> new BalanceCommand(terminal)));
    }

    @Override
    public void start(Node node, NodeConfig config) {
        CallerNames names = new CallerNames(node, node.keys().operator().publicKey());
        // A scrape must not wait for the disk, so another thread reads the state.
        AtomicLong own = new AtomicLong();
        node.followState(
                "escrow",
                () -> names.member()
                        .ifPresent(member ->
                                own.set(EscrowMethods.amount(node.blocks().state(), member))));
        node.metrics().gauge("escrow.own.balance", "The balance of this node's member", own::get);
    }
}
