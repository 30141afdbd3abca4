package io.quorate.apps.log.node;

import io.quorate.api.json.Doc;
import io.quorate.api.json.Values;
import io.quorate.api.rpc.ErrorCode;
import io.quorate.apps.log.client.AppendTransaction;
import io.quorate.apps.log.client.LogAnswers.Located;
import io.quorate.chain.module.Operation;
import io.quorate.chain.module.Result;
import io.quorate.chain.store.TableReader;
import io.quorate.modules.log.BatchCalls;
import io.quorate.modules.log.HashedEntry;
import io.quorate.modules.log.LogEntries;
import io.quorate.modules.log.LogModule;
import io.quorate.modules.log.LogModuleV3;
import io.quorate.modules.log.LogNames;
import io.quorate.modules.proto.LogProto.Entry;
import io.quorate.modules.proto.LogProto.Log;
import io.quorate.modules.proto.LogV3Proto;
import io.quorate.node.rpc.Arguments;
import io.quorate.node.rpc.RpcAnswer;
import io.quorate.node.rpc.RpcException;
import io.quorate.node.rpc.RpcFunction;
import io.quorate.node.rpc.access.Scope;
import io.quorate.node.rpc.methods.ReadOptions;
import io.quorate.node.rpc.methods.StateReads;
import io.quorate.node.runtime.clients.FinalBlock;
import io.quorate.protocol.types.Height;
import io.quorate.protocol.types.TransactionResult;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** Finds the transaction of an entry, which names only its block. */
record LogLocateMethod(StateReads reads, LogLookup logs) {
    @RpcFunction(
            value = "log.locate",
            errors = {ErrorCode.NOT_FOUND, ErrorCode.STALE},
            scope = Scope.READ,
            forLogTokens = true)
    @Doc("The transaction that has appended an entry. The node needs both the entry and its block.")
    CompletableFuture<RpcAnswer<Located>> locate(
            @Doc(LogLookup.NAME) @Values(min = 1, max = LogNames.MAX_LENGTH) String log,
            @Doc("the entry's index") @Values(min = 1) long index,
            ReadOptions options,
            Arguments call)
            throws RpcException {
        String name = logs.nameToRead("log.locate", call.caller(), log);
        return reads.read(options, call.caller(), (state, asOf) -> {
            Log head = logs.readable(state, name, Optional.of(index));
            Entry entry = new LogEntries(new TableReader(state), name)
                    .get(index)
                    .map(HashedEntry::entry)
                    .orElseThrow(() -> RpcException.notFound(name + " ends at index " + head.getNewest()));
            Height height = new Height(entry.getHeight());
            boolean isOfThisChain =
                    entry.getTime() > logs.node().genesis().time().millis();
            if (isOfThisChain && logs.node().oldestKept().isAfter(height)) {
                throw RpcException.notFound("block " + height + ", which has appended entry " + index
                        + ", was pruned: try an archive node");
            }
            return logs.node()
                    .blockCache()
                    .read(height)
                    .flatMap(block -> find(block, name, index))
                    .orElseThrow(() -> RpcException.notFound("entry " + index + " was appended in block " + height
                            + " of an earlier chain, before a restart: only that chain's blocks have its transaction"));
        });
    }

    private static Optional<Located> find(FinalBlock block, String log, long index) {
        for (int at = 0; at < block.results().size(); at++) {
            if (block.results().get(at) instanceof TransactionResult.Ok done) {
                List<byte[]> operations = block.block().transactions().get(at).operations();
                for (int call = 0; call < operations.size(); call++) {
                    if (appends(operations.get(call), done.results().get(call), log, index)) {
                        return Optional.of(
                                new Located(log, index, block.block().header().height(), done.transaction(), call));
                    }
                }
            }
        }
        return Optional.empty();
    }

    /** The messages of version 3 also read those of the earlier ones. */
    private static boolean appends(byte[] operation, byte[] encoded, String log, long index) {
        if (!Operation.isFor(LogModule.NAME, operation)) {
            return false;
        }
        LogV3Proto.Result result = Result.decode(LogModuleV3.SCHEMA.result(), encoded);
        LogV3Proto.Placed placed = result.getPlaced();
        if (result.getAppended() != index
                && (index < placed.getFirst()
                        || index >= placed.getFirst() + placed.getCount() - placed.getRepeatedCount())) {
            return false;
        }
        return AppendTransaction.callOf(operation)
                .flatMap(BatchCalls::appendedLog)
                .equals(Optional.of(log));
    }
}
