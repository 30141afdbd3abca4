package io.quorate.apps.decisions.client;

import com.google.protobuf.Message;
import io.quorate.api.application.ApplicationLibrary;
import io.quorate.api.application.EntryKinds;
import io.quorate.api.rpc.MethodKind;
import io.quorate.chain.module.ChainModule;
import io.quorate.modules.decisions.execution.QuorumModule;
import io.quorate.modules.proto.QuorumProto;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Makes decisions known to a node, command or client. */
public final class DecisionsLibrary implements ApplicationLibrary {
    @Override
    public List<ChainModule<?, ?, ?, ?>> modules() {
        return List.of(new QuorumModule());
    }

    @Override
    public Optional<EntryKinds> entryKinds() {
        return Optional.of(new DecisionEntries());
    }

    @Override
    public Map<String, String> accounts(Message settings) {
        Map<String, String> accounts = new LinkedHashMap<>();
        if (settings instanceof QuorumProto.Settings quorum) {
            for (int i = 0; i < quorum.getWeightsCount(); i++) {
                accounts.put("weights[" + i + "].account", quorum.getWeights(i).getAccount());
            }
        }
        return accounts;
    }

    @Override
    public MethodKind methodKind(String method) {
        return DecisionsMethodKinds.of(method);
    }
}
