package io.quorate.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.client.Approval;
import io.quorate.protocol.receipt.Check;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Agreement on the mutated receipts means something only if they reach every check. */
class MutatedReceiptsTest {
    @Test
    void theMutationsReachEveryVerdictAndEveryCheck(@TempDir Path directory) throws IOException {
        Map<String, Integer> verdicts = new MutatedReceipts(48).write(directory.resolve("mutated.jsonl"), 2_000);

        assertThat(verdicts.keySet())
                .contains("proven", "approved", "invalid-policy")
                .containsAll(Stream.of(Check.values()).map(check -> "refused " + check.id()).toList())
                .containsAll(Stream.of(Approval.Demand.values()).map(demand -> "unmet " + demand.id()).toList());
    }
}
