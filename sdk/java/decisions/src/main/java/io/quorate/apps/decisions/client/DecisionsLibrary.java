package io.quorate.apps.decisions.client;

import com.google.protobuf.Message;
import io.quorate.api.application.ApplicationLibrary;
import io.quorate.api.application.EntryKinds;
import io.quorate.api.rpc.CallMeaning;
import io.quorate.api.rpc.MethodKind;
import io.quorate.chain.module.ChainModule;
import io.quorate.modules.decisions.execution.QuorumModule;
import io.quorate.modules.proto.QuorumProto;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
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
    public Optional<CallMeaning> meaning(Message result, Optional<Message> call) {
        if (!(result instanceof QuorumProto.Result done)) {
            return Optional.empty();
        }
        String topic = switch (done.getKindCase()) {
            case VOTED -> done.getVoted().getDecision();
            case OPENED -> done.getOpened().getDecision();
            case COMMITTED -> done.getCommitted().getDecision();
            case PRUNED, KIND_NOT_SET -> done.getPruned();
        };
        return Optional.of(CallMeaning.success()
                .leadingTo("Decision " + topic, "decisions?topic=" + URLEncoder.encode(topic, StandardCharsets.UTF_8)));
    }

    @Override
    public MethodKind methodKind(String method) {
        return DecisionsMethodKinds.of(method);
    }
}
