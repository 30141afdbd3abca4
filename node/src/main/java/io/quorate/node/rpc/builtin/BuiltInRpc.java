package io.quorate.node.rpc.builtin;

import io.quorate.apps.approvals.node.ApprovalRelay;
import io.quorate.apps.approvals.node.PolicyMethods;
import io.quorate.apps.approvals.node.StatementMethods;
import io.quorate.apps.decisions.node.ChangedDecisions;
import io.quorate.apps.decisions.node.DecisionMethods;
import io.quorate.apps.decisions.node.InstanceCalls;
import io.quorate.apps.decisions.node.ListMethods;
import io.quorate.apps.decisions.node.RevealGate;
import io.quorate.apps.decisions.node.StateMethods;
import io.quorate.apps.decisions.node.VoteMethods;
import io.quorate.node.rpc.RpcConfig;
import io.quorate.node.rpc.RpcException;
import io.quorate.node.rpc.methods.CallerNames;
import io.quorate.node.rpc.methods.IdentityMethods;
import io.quorate.node.rpc.methods.InstanceKeys;
import io.quorate.node.rpc.methods.InstanceMethods;
import io.quorate.node.rpc.methods.SignedCalls;
import io.quorate.node.rpc.methods.StateReads;
import io.quorate.node.rpc.methods.TransactionGate;
import io.quorate.node.rpc.methods.ValueMethods;
import io.quorate.node.runtime.NodeService;
import io.quorate.protocol.types.Transaction;
import java.util.List;

/** The RPC methods of the built-in modules. */
public final class BuiltInRpc implements TransactionGate {
    private final NodeService node;
    private final InstanceKeys keys;
    private final RevealGate gate;

    /** Creates methods that sign with these keys. */
    public BuiltInRpc(NodeService node, InstanceKeys keys) {
        this.node = node;
        this.keys = keys;
        this.gate = new RevealGate(node);
    }

    @Override
    public List<Object> methods(StateReads reads, SignedCalls calls, RpcConfig config) {
        InstanceCalls instances = new InstanceCalls(node, keys);
        CallerNames names = new CallerNames(node, keys.operator().publicKey());
        ChangedDecisions changes = new ChangedDecisions(reads);
        return List.of(
                new InstanceMethods(node, reads, keys, calls, names),
                new IdentityMethods(node, keys.operator().publicKey()),
                new VoteMethods(instances, calls, names),
                new DecisionMethods(instances, calls, keys.operator(), changes, gate, names),
                new ListMethods(reads),
                new StateMethods(node, reads, names),
                new ValueMethods(reads, keys.operator(), calls, names),
                new PolicyMethods(reads, config.policies()),
                new StatementMethods(
                        node, reads, new ApprovalRelay(node, reads, calls, keys.operator(), config.policies())));
    }

    @Override
    public void check(Transaction transaction) throws RpcException {
        gate.check(transaction);
    }

    @Override
    public boolean mayShow(Transaction failed) {
        return gate.mayShow(failed);
    }
}
