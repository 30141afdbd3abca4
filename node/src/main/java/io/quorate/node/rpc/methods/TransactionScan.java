package io.quorate.node.rpc.methods;

import io.quorate.api.rpc.HistoryJson.TransactionPage;
import io.quorate.api.rpc.HistoryJson.TransactionSummary;
import io.quorate.node.rpc.RpcException;
import io.quorate.node.runtime.NodeService;
import io.quorate.node.runtime.clients.FinalTransaction;
import io.quorate.protocol.types.Block;
import io.quorate.protocol.types.Height;
import io.quorate.protocol.types.Transaction;
import io.quorate.protocol.types.TransactionResult;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/** Reads one page of transactions from consecutive blocks. There is no index, so the work is limited. For one use. */
final class TransactionScan {

    static final int MAX_BLOCKS = 1_000;

    /** No further block is read after this many bytes of bodies and results. */
    static final int MAX_BYTES = 4 << 20;

    private final NodeService node;
    private final TransactionSummaries summaries;
    private final Predicate<Transaction> filter;
    private final boolean newestFirst;
    private final List<TransactionSummary> listed = new ArrayList<>();
    private long bytes;

    /** A block, and how many of its transactions the scan has passed. */
    record Cursor(long height, int passed) {

        static Cursor parse(String text) {
            if (!text.matches("[0-9]{1,18}:[0-9]{1,9}")) {
                throw new IllegalArgumentException("expected the cursor that the previous page ended with");
            }
            String[] parts = text.split(":", 2);
            return new Cursor(Long.parseLong(parts[0]), Integer.parseInt(parts[1]));
        }

        @Override
        public String toString() {
            return height + ":" + passed;
        }
    }

    TransactionScan(
            NodeService node, TransactionSummaries summaries, Predicate<Transaction> filter, boolean newestFirst) {
        this.node = node;
        this.summaries = summaries;
        this.filter = filter;
        this.newestFirst = newestFirst;
    }

    /**
     * Scans from a cursor towards the height {@code last}, which is included.
     *
     * @throws RpcException if a block on the way was pruned
     */
    TransactionPage page(Cursor start, long last, int limit) throws RpcException {
        Cursor at = start;
        for (int blocks = 0; newestFirst ? at.height() >= last : at.height() <= last; blocks++) {
            if (listed.size() == limit || blocks == MAX_BLOCKS || bytes >= MAX_BYTES) {
                return new TransactionPage(listed, Optional.of(at.toString()), node.oldestKept());
            }
            at = scanBlock(at, limit);
        }
        return new TransactionPage(listed, Optional.empty(), node.oldestKept());
    }

    private Cursor scanBlock(Cursor at, int limit) throws RpcException {
        Height height = new Height(at.height());
        Block block = node.blocks().block(height).orElseThrow(() -> ChainMethods.noBlock(node, height));
        bytes += block.header().bodySize();
        List<TransactionResult> results = List.of();
        int count = block.transactions().size();
        for (int passed = at.passed(); passed < count; passed++) {
            if (listed.size() == limit) {
                return new Cursor(at.height(), passed);
            }
            int index = newestFirst ? count - 1 - passed : passed;
            if (filter.test(block.transactions().get(index))) {
                if (results.isEmpty()) {
                    results = node.blocks().results(height).orElseThrow(() -> ChainMethods.noBlock(node, height));
                    bytes += results.stream()
                            .mapToLong(TransactionResult::footprint)
                            .sum();
                }
                listed.add(summaries.of(new FinalTransaction(height, index, block, results.get(index))));
            }
        }
        return new Cursor(at.height() + (newestFirst ? -1 : 1), 0);
    }
}
