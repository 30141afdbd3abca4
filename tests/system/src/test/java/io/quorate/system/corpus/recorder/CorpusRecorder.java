package io.quorate.system.corpus.recorder;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/** Records chains with the release on the class path. The script {@code record-corpus} runs it. */
final class CorpusRecorder {
    private static final Map<String, Script> CHAINS = Map.of(
            "values",
            ValuesScript::record,
            "decisions",
            DecisionsScript::record,
            "approvals",
            ApprovalsScript::record,
            "post-quantum",
            ApprovalsScript::recordPostQuantum,
            "governance",
            GovernanceScript::record,
            "staking",
            StakingScript::record,
            "largest-set",
            StakingScript::recordLargestSet,
            "log",
            LogScript::record,
            "attestations",
            AttestationScript::record,
            "jars",
            JarsScript::record);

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
