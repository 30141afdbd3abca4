package io.quorate.node.rpc.methods;

import io.quorate.api.rpc.AsOf;
import io.quorate.api.rpc.KvAnswers.ChangePage;
import io.quorate.api.rpc.KvAnswers.KeyChange;
import io.quorate.api.text.Utf8Text;
import io.quorate.chain.module.Encoding;
import io.quorate.chain.module.Operation;
import io.quorate.modules.proto.KvProto;
import io.quorate.modules.values.KvModule;
import io.quorate.node.rpc.RpcException;
import io.quorate.node.runtime.NodeService;
import io.quorate.protocol.types.Block;
import io.quorate.protocol.types.Bytes;
import io.quorate.protocol.types.Height;
import io.quorate.protocol.types.Transaction;
import io.quorate.protocol.types.TransactionResult;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Reads one page of changes of the key-value store from consecutive blocks, within the limits of a {@link
 * TransactionScan}. The module emits no events, but each of its successful calls is exactly one change. For one use.
 */
final class ChangeScan {
    private final NodeService node;
    private final String prefix;
    private final int limit;
    private final List<KeyChange> changes = new ArrayList<>();
    private long readBytes;
    private long pageBytes;

    @SuppressWarnings("ArrayRecordComponent") // never compared
    private record Executed(Transaction transaction, byte[] operation) {}

    ChangeScan(NodeService node, String prefix, int limit) {
        this.node = node;
        this.prefix = prefix;
        this.limit = limit;
    }

    /** @throws RpcException if a block on the way to {@code asOf} was pruned */
    ChangePage page(Height from, int fromIndex, AsOf asOf) throws RpcException {
        Height height = from;
        int index = fromIndex;
        while (!height.isAfter(asOf.height())
                && height.number() - from.number() < TransactionScan.MAX_BLOCKS
                && readBytes < TransactionScan.MAX_BYTES) {
            List<Executed> calls = calls(height);
            for (; index < calls.size(); index++) {
                if (changes.size() == limit || pageBytes >= PrefixMethods.PAGE_BYTES) {
                    return new ChangePage(prefix, changes, height, index, asOf);
                }
                add(calls.get(index), height, index);
            }
            height = height.next();
            index = 0;
        }
        return new ChangePage(prefix, changes, height, index, asOf);
    }

    private List<Executed> calls(Height height) throws RpcException {
        Block block = node.blocks().block(height).orElseThrow(() -> ChainMethods.noBlock(node, height));
        if (block.transactions().isEmpty()) {
            return List.of();
        }
        List<TransactionResult> results =
                node.blocks().results(height).orElseThrow(() -> ChainMethods.noBlock(node, height));
        readBytes += block.header().bodySize();
        List<Executed> calls = new ArrayList<>();
        for (int i = 0; i < block.transactions().size(); i++) {
            Transaction transaction = block.transactions().get(i);
            readBytes += results.get(i).footprint();
            if (results.get(i) instanceof TransactionResult.Ok) {
                transaction.operations().stream()
                        .filter(operation -> Operation.isFor(KvModule.NAME, operation))
                        .forEach(operation -> calls.add(new Executed(transaction, operation)));
            }
        }
        return calls;
    }

    private void add(Executed executed, Height height, int index) {
        KvProto.Call call = Encoding.decodeStrictly(
                KvProto.Call.getDefaultInstance(),
                Operation.envelope(executed.operation()).getCall());
        String key = call.hasPut() ? call.getPut().getKey() : call.getDelete().getKey();
        if (key.startsWith(prefix)) {
            Optional<Bytes> value = call.hasPut()
                    ? Optional.of(Bytes.of(call.getPut().getValue().toByteArray()))
                    : Optional.empty();
            changes.add(new KeyChange(
                    key,
                    value.isEmpty(),
                    value.flatMap(Utf8Text::of),
                    value,
                    height,
                    index,
                    executed.transaction().id()));
            pageBytes += executed.operation().length;
        }
    }
}
