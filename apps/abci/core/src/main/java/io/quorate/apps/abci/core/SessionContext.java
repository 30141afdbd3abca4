package io.quorate.apps.abci.core;

import io.quorate.apps.abci.core.AdapterFinding.Code;
import io.quorate.apps.abci.core.AttestedLog.Failed;
import io.quorate.apps.abci.core.AttestedLog.Reply;
import io.quorate.apps.abci.proto.AbciProto.AbciRequest;
import io.quorate.apps.abci.proto.AbciProto.AbciResponse;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/** What the parts of an adapter share for as long as it is connected to the application. */
final class SessionContext {
    /** The pause before a request to the node is repeated. */
    static final long RETRY_MILLIS = 500;

    final AdapterSettings settings;
    final AdapterStore store;
    final AdapterEffects effects;

    private final Map<Code, AdapterFinding> findings = new EnumMap<>(Code.class);
    private boolean stopped;

    SessionContext(AdapterSettings settings, AdapterStore store, AdapterEffects effects) {
        this.settings = settings;
        this.store = store;
        this.effects = effects;
    }

    void consensus(AbciRequest.Builder request, Consumer<AbciResponse> then) {
        effects.call(AbciConnection.CONSENSUS, request.build(), then);
    }

    void report(Code code, String text) {
        findings.put(code, new AdapterFinding(code, text));
        if (code.impact() == AdapterFinding.Impact.STOPPED) {
            stop();
            clear(Code.CATCHING_UP);
        }
    }

    /** Reports a failed request to the node, or withdraws that report after a success. */
    void report(Code code, String action, Reply<?> reply) {
        if (reply instanceof Failed<?> failed) {
            report(code, "the adapter cannot " + action + ": " + failed.message());
        } else {
            clear(code);
        }
    }

    void clear(Code code) {
        findings.remove(code);
    }

    List<AdapterFinding> findings() {
        return List.copyOf(findings.values());
    }

    /** From now on, the session finishes the block that it has begun, and begins nothing else. */
    void stop() {
        stopped = true;
    }

    boolean isStopped() {
        return stopped;
    }
}
