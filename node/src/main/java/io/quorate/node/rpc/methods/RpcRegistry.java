package io.quorate.node.rpc.methods;

import io.quorate.network.transport.Clocks;
import io.quorate.node.config.Settings;
import io.quorate.node.rpc.feed.EventTopic;
import io.quorate.node.rpc.feed.RowTopic;
import io.quorate.node.runtime.NodeService;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;

/**
 * Collects what applications add to the RPC, and gives them the parts that methods are built from. Add only during
 * {@code NodePlugin.addRpc}. Whatever is added is called on several threads, and the parts are thread-safe.
 */
public final class RpcRegistry {
    final List<Object> owners = new ArrayList<>();
    final List<TransactionGate> gates = new ArrayList<>();
    final List<ClaimKind<?>> receipts = new ArrayList<>();
    final List<EventTopic> topics = new ArrayList<>();
    final List<RowTopic<?>> rowTopics = new ArrayList<>();
    final List<Supplier<? extends Record>> healthFields = new ArrayList<>();

    private final NodeService node;
    private final StateReads reads;
    private final SignedCalls calls;
    private final InstanceKeys keys;
    private final Settings settings;
    private final Clocks clocks;

    RpcRegistry(
            NodeService node,
            StateReads reads,
            SignedCalls calls,
            InstanceKeys keys,
            Settings settings,
            Clocks clocks) {
        this.node = node;
        this.reads = reads;
        this.calls = calls;
        this.keys = keys;
        this.settings = settings;
        this.clocks = clocks;
    }

    /** The node that is served. */
    public NodeService node() {
        return node;
    }

    /** Reads the state with the consistency that a caller asks for. */
    public StateReads reads() {
        return reads;
    }

    /** Signs operations, sends them, and answers when they are final. */
    public SignedCalls calls() {
        return calls;
    }

    /** The node's operator key, and the keys that it keeps for instances. */
    public InstanceKeys keys() {
        return keys;
    }

    /** Chooses the key that signs a write, in a method with the scope {@code write}. */
    public CallerSigners signers() {
        return new CallerSigners(node, keys);
    }

    /** The operator's settings. */
    public Settings settings() {
        return settings;
    }

    /** The server's clocks, which tests replace. */
    public Clocks clocks() {
        return clocks;
    }

    /** Adds the functions of these objects that have the annotation {@link io.quorate.node.rpc.RpcFunction}. */
    public void addMethods(Object... objects) {
        owners.addAll(List.of(objects));
    }

    /** Adds a check to {@code tx.submit} and {@code tx.inspect}. */
    public void addGate(TransactionGate gate) {
        gates.add(gate);
    }

    /** Adds parameters to {@code chain.receipt}. It proves the entries of any module's tables without this. */
    public void addClaimKind(ClaimKind<?> kind) {
        receipts.add(kind);
    }

    /** Adds a topic to {@code subscribe}. The topics {@code events} and {@code calls} serve any module without this. */
    public void addTopic(EventTopic topic) {
        topics.add(topic);
    }

    /** Adds a topic to {@code subscribe} that is read from the state. */
    public void addTopic(RowTopic<?> topic) {
        rowTopics.add(topic);
    }

    /**
     * Adds the components of a record to the result of {@code consensus.health}.
     *
     * @param source always returns the same type, and is first called before the port opens, to learn that type
     */
    public void addHealthFields(Supplier<? extends Record> source) {
        healthFields.add(source);
    }
}
