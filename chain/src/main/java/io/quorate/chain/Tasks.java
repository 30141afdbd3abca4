package io.quorate.chain;

import io.quorate.chain.members.Sender;
import io.quorate.chain.module.Operation;
import io.quorate.chain.proto.GovernanceProto;
import io.quorate.protocol.port.Application.BlockContext;
import io.quorate.protocol.port.ExecutionTimer;
import io.quorate.protocol.port.ExecutionTimer.Task;
import io.quorate.protocol.types.Transaction;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/** Describes the uses of modules to an {@link ExecutionTimer}. A task without a block has no result on the chain. */
final class Tasks {
    private Tasks() {}

    static Task call(Optional<BlockContext> block, Router router, Transaction transaction, Sender sender) {
        return of(Task.Kind.CALL, block, () -> calledBy(router, transaction), transaction, sender);
    }

    static Task admission(Senders senders, Transaction transaction) {
        Optional<Router> router = senders.modules();
        return of(
                Task.Kind.ADMISSION,
                Optional.empty(),
                () -> router.map(known -> calledBy(known, transaction)).orElse(List.of()),
                transaction,
                senders.get(transaction.sender()));
    }

    static Task beginBlock(BlockContext block, String module) {
        return of(Task.Kind.BEGIN_BLOCK, Optional.of(block), () -> List.of(module));
    }

    static Task migration(Optional<BlockContext> block, GovernanceProto.Upgrade upgrade) {
        return of(
                Task.Kind.MIGRATION,
                block,
                () -> upgrade.getModulesList().stream()
                        .map(GovernanceProto.Module::getName)
                        .toList());
    }

    static Task query(String module) {
        return of(Task.Kind.QUERY, Optional.empty(), () -> List.of(module));
    }

    private static Task of(Task.Kind kind, Optional<BlockContext> block, Supplier<List<String>> modules) {
        return new Task(kind, modules, block, Optional.empty(), Optional.empty());
    }

    private static Task of(
            Task.Kind kind,
            Optional<BlockContext> block,
            Supplier<List<String>> modules,
            Transaction transaction,
            Sender sender) {
        Optional<String> member = sender.active().map(key -> key.member().getName());
        return new Task(kind, modules, block, Optional.of(transaction.id()), member);
    }

    /** Names only modules of the chain, so that no words of a sender reach the operator. */
    private static List<String> calledBy(Router router, Transaction transaction) {
        List<String> called = new ArrayList<>();
        for (byte[] operation : transaction.operations()) {
            if (called.isEmpty() || !Operation.isFor(called.getLast(), operation)) {
                String module = router.moduleOf(operation);
                if (!module.isEmpty() && !called.contains(module)) {
                    called.add(module);
                }
            }
        }
        return called;
    }
}
