package io.quorate.cli.rpc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.cli.CommandResult;
import io.quorate.crypto.hash.Hash;
import io.quorate.node.cluster.InProcessCluster;
import io.quorate.node.runtime.clients.FinalTransaction;
import io.quorate.protocol.types.IdPrefix;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** reading.md: commands that look something up take an id as logs and pages show it. */
@Tag("full")
class ShortIdsTest {
    private static String run(int status, String line) {
        CommandResult result = CommandResult.of(line.split(" "));
        assertThat(result.status()).as("%s: %s", line, result).isEqualTo(status);
        return result.out() + result.err();
    }

    @Test
    void theFirstDigitsFindABlockATransactionAndAProposalButSignAndProveNothing(@TempDir Path directory)
            throws Exception {
        try (InProcessCluster cluster =
                InProcessCluster.in(directory).validators("a").start()) {
            String rpc = " --rpc " + cluster.node("a").rpcUrl();
            FinalTransaction written = cluster.succeed(cluster.node("a").write("order", "order-17 placed"));
            String id = written.block().transactions().get(written.index()).id().toString();
            String owner = " --yes --owner-key " + cluster.ownerKeyFile("a");
            String proposal = run(0, "proposal new --set-stake a=7" + owner + rpc)
                    .replaceFirst("(?s).*?proposal (\\p{XDigit}{64}).*", "$1");

            assertThat(run(0, "tx " + id.substring(0, 8) + rpc)).contains(id, "order-17 placed");
            // A snapshot moves the index from memory to the disk.
            cluster.node("a").node().takeSnapshot().join();
            assertThat(run(0, "tx " + id.substring(0, 9) + "... --json" + rpc)).contains(id, "6f726465722d");
            assertThat(run(0, "block " + written.block().id().shortHex() + rpc))
                    .contains(written.block().id().toString());
            assertThat(run(0, "proposal show " + proposal.substring(0, 12) + rpc))
                    .contains(proposal);

            assertThat(run(1, "tx ffffffffffffffff" + rpc)).contains("no final transaction whose id begins with");
            assertThat(run(2, "tx " + id.substring(0, 7) + rpc)).contains("at least its first 8");
            run(2, "receipt --out " + directory.resolve("receipt") + " --tx " + id.substring(0, 8) + rpc);
            run(2, "proposal approve " + proposal.substring(0, 12) + owner + rpc);
        }
    }

    @Test
    void aPrefixOfSeveralIdsIsRefusedWithAllOfThem() {
        List<Hash> ids = List.of(Hash.fromHex("ab".repeat(32)), Hash.fromHex("ab".repeat(31) + "cd"));

        assertThatThrownBy(() -> ShortIds.only("block", IdPrefix.parse("ABABABAB"), ids, id -> id))
                .hasMessageContaining(
                        "more than one block", ids.get(0).toHex(), ids.get(1).toHex());
    }
}
