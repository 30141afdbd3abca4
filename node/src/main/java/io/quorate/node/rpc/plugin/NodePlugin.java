package io.quorate.node.rpc.plugin;

import io.quorate.chain.module.StateReader;
import io.quorate.node.config.Configurable;
import io.quorate.node.config.NodeConfig;
import io.quorate.node.dashboard.DashboardPart;
import io.quorate.node.rpc.methods.RpcRegistry;
import io.quorate.node.runtime.Node;
import io.quorate.protocol.types.ModuleSpec;
import java.util.List;
import java.util.Optional;

/**
 * What an application adds to a node. List the implementing class as {@link io.quorate.api.application.Applications}
 * describes. Every method is optional.
 *
 * <p>A node creates an instance, and calls {@link #checkStart}, {@link #addRpc} and {@link #start} on it, in this order
 * and on one thread. When it restarts itself from a snapshot, it repeats these calls on the same instance, with the
 * settings of the first start. Other instances answer questions before that, so the constructor must be cheap. A plugin
 * is trusted code that takes no part in consensus, and it also runs on chains that lack the application's module.
 */
public interface NodePlugin extends Configurable {
    /**
     * Checks what the application needs on this machine, such as a file, before the node writes to its base path. It
     * must change nothing.
     *
     * @throws io.quorate.node.errors.OperatorException with the reason why the node cannot start
     */
    default void checkStart(NodeConfig config) {}

    /**
     * Adds to the RPC before its port opens, above all by {@link RpcRegistry#addMethods}. The command {@code quorate
     * inspect} calls this too, with the default settings, and never calls {@link #start}.
     */
    default void addRpc(RpcRegistry rpc) {}

    /**
     * Registers {@linkplain Node#metrics metrics} and {@linkplain Node#reportWarnings findings}, and starts
     * {@linkplain Node#followState background work}, which ends with the node. The node already serves RPC.
     *
     * @throws io.quorate.node.errors.OperatorException with the reason why the node cannot start
     */
    default void start(Node node, NodeConfig config) {}

    /**
     * Reads and checks the settings that can change while the node runs, and changes nothing. It is called at {@code
     * SIGHUP}, on another thread, at any time after the first {@link #start}.
     *
     * @return an action that applies them, and must neither fail nor block; it runs only if all settings are valid
     * @throws io.quorate.node.errors.OperatorException with the reason why the node keeps all its settings
     */
    default Runnable prepareReload(NodeConfig config) {
        return () -> {};
    }

    /**
     * What a member uses of its quotas in a built-in module; empty if the module is not this application's. The node
     * announces the quotas that run low. It calls this often and on several threads, so read only a few entries.
     */
    default List<Quota> quotas(StateReader state, ModuleSpec module, String member) {
        return List.of();
    }

    /** The application's pages in the dashboard. The node reads their files once, before its port opens. */
    default Optional<DashboardPart> dashboard() {
        return Optional.empty();
    }
}
