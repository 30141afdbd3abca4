package io.quorate.system.corpus.recorder;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/** Records chains with the release on the class path. The script {@code record-corpus} runs it. */
final class CorpusRecorder {
    private static final Map<String, Script> CHAINS = Map.ofEntries(
            Map.entry("values", ValuesScript::record),
            Map.entry("decisions", DecisionsScript::record),
            Map.entry("approvals", ApprovalsScript::record),
            Map.entry("post-quantum", ApprovalsScript::recordPostQuantum),
            Map.entry("governance", GovernanceScript::record),
            Map.entry("staking", StakingScript::record),
            Map.entry("largest-set", StakingScript::recordLargestSet),
            Map.entry("log", LogScript::record),
            Map.entry("attestations", AttestationScript::record),
            Map.entry("later-log-calls", LogTermsScript::recordRefusals),
            Map.entry("log-terms", LogTermsScript::record),
            Map.entry("log-batches", LogBatchesScript::record),
            Map.entry("private-logs", PrivateLogsScript::record),
            Map.entry("jars", JarsScript::record),
            Map.entry("metered", JarsScript::recordMetered),
            Map.entry("text", JarsScript::recordText));

    private interface Script {
        void record(ChainRecording chain) throws IOException;
    }

    private CorpusRecorder() {}

    /** The arguments are the directory, which has the module jars, and the names of the chains, or none for all. */
    public static void main(String[] args) throws IOException {
        for (String name : args.length > 1 ? List.of(args).subList(1, args.length) : CHAINS.keySet()) {
            if (!CHAINS.containsKey(name)) {
                throw new IllegalArgumentException("there is no chain " + name + ": choose from " + CHAINS.keySet());
            }
            ChainRecording chain = new ChainRecording(Path.of(args[0], name + ".json"));
            CHAINS.get(name).record(chain);
            chain.save();
        }
    }
}
