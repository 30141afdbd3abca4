package io.quorate.cli.approvals;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.quorate.api.json.Json;
import io.quorate.api.rpc.BuiltInAnswers.Instance;
import io.quorate.api.rpc.BuiltInAnswers.Instances;
import io.quorate.api.rpc.BuiltInAnswers.State;
import io.quorate.api.text.Quoted;
import io.quorate.chain.module.Names;
import io.quorate.cli.rpc.RpcClient;
import io.quorate.modules.statements.VoterKey;
import io.quorate.node.config.OperatorException;
import java.util.ArrayList;
import java.util.List;

/** Asks a node for the instances of its chain. The answers are not proven. */
final class RegisteredInstances {
    private RegisteredInstances() {}

    /** @throws OperatorException if there is no such instance */
    static Instance named(RpcClient client, String name) throws InterruptedException {
        Instance found =
                RpcClient.required(client.call("system.get_state", Json.object().put("instanceId", name), State.class)
                        .instance());
        if (!Names.complete(Names.member(found.instanceId()), name).equals(found.instanceId())) {
            throw OperatorException.failure("the node answered for " + Quoted.of(found.instanceId()) + " instead of "
                    + name + ": try another node");
        }
        return found;
    }

    /** The instances that are not revoked, in the order of their names. */
    static List<Instance> active(RpcClient client) throws InterruptedException {
        List<Instance> found = new ArrayList<>();
        ObjectNode parameters = Json.object();
        while (true) {
            Instances page = client.call("system.instances", parameters, Instances.class);
            page.instances().stream().filter(instance -> !instance.revoked()).forEach(found::add);
            if (page.next().isEmpty()) {
                return found;
            }
            parameters.put("after", page.next().get());
        }
    }

    /** The instance's key. Take fingerprints from it, since a node could report the fingerprint of another key. */
    static VoterKey key(Instance instance) {
        try {
            return VoterKey.parse(instance.voterKey());
        } catch (IllegalArgumentException e) {
            throw OperatorException.failure(
                    "the node reports a malformed key for " + instance.instanceId() + ": try another node", e);
        }
    }
}
