package io.quorate.modules.log;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.quorate.chain.MemberChain;
import io.quorate.chain.builtin.SideScanner;
import io.quorate.chain.module.ChainModule;
import io.quorate.chain.module.FailureReason;
import io.quorate.chain.module.Operation;
import io.quorate.chain.store.SideKeys;
import io.quorate.chain.store.TableReader;
import io.quorate.crypto.signature.PublicKey;
import io.quorate.modules.proto.LogProto.Usage;
import io.quorate.modules.proto.LogV3Proto.Batch;
import io.quorate.modules.proto.LogV3Proto.NewEntry;
import io.quorate.modules.proto.LogV3Proto.Result;
import io.quorate.modules.proto.LogV3Proto.Settings;
import io.quorate.protocol.memory.MemorySortedState;
import io.quorate.protocol.types.ModuleSpec;
import io.quorate.protocol.types.TransactionResult;
import java.time.Duration;
import java.util.List;
import java.util.TreeMap;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/** A chain of anna and ben with version 3 of the module. A block follows the one before it after a second. */
abstract class Version3Chain {
    static final PublicKey ANNA = MemberChain.operator("anna");
    static final PublicKey BEN = MemberChain.operator("ben");
    static final String LOG = "anna/orders";
    static final Duration DAY = Duration.ofDays(1);
    static final List<ChainModule<?, ?, ?, ?>> MODULES = List.of(new LogModuleV3(), new LogModuleV2());

    MemberChain chain = chain(settings());

    static Settings.Builder settings() {
        return LogModuleV3.SCHEMA.settings().toBuilder();
    }

    static MemberChain chain(Settings.Builder settings) {
        return chain(LogModuleV3.SCHEMA.spec(settings.build()));
    }

    static MemberChain chain(ModuleSpec module) {
        return new MemberChain(
                MemberChain.genesis(false, List.of(MemberChain.founder("anna", 100), MemberChain.founder("ben", 1)))
                        .withModules(List.of(module)),
                MODULES);
    }

    static NewEntry.Builder entry(String data) {
        return NewEntry.newBuilder().setData(ByteString.copyFromUtf8(data));
    }

    static Operation batch(NewEntry.Builder... entries) {
        return batch(LOG, Stream.of(entries).map(NewEntry.Builder::build).toList());
    }

    static Operation batch(String log, List<NewEntry> entries) {
        return BatchCalls.batch(
                Batch.newBuilder().setLog(log).addAllEntries(entries).build());
    }

    /** Appends entries whose data is their index, and whose key is its last digit. */
    void append(int count) {
        long first = entries().head().getNewest() + 1;
        succeed(
                ANNA,
                batch(
                        LOG,
                        LongStream.range(first, first + count)
                                .mapToObj(index -> entry("" + index)
                                        .setEntryKey(ByteString.copyFromUtf8("" + index % 10))
                                        .build())
                                .toList()));
    }

    Result succeed(PublicKey sender, Operation... operations) {
        return io.quorate.chain.module.Result.decode(
                LogModuleV3.SCHEMA.result(), MemberChain.lastResult(chain.apply(sender, operations)));
    }

    void fails(PublicKey sender, Operation operation, FailureReason reason) {
        assertFailed(chain.apply(sender, operation), reason);
    }

    void assertFailed(TransactionResult result, FailureReason reason) {
        assertThat(result)
                .isInstanceOfSatisfying(
                        TransactionResult.Failed.class,
                        failed -> assertThat(chain.ledger().schemas().message(failed))
                                .startsWith(reason.template().split("\\{", 2)[0]));
    }

    void pass(Duration time) {
        chain.block(chain.time().plus(time), List.of());
    }

    LogEntries entries() {
        return new LogEntries(new TableReader(chain.state()), LOG);
    }

    SideScanner indexes() {
        return SideKeys.scanner(new MemorySortedState(new TreeMap<>(chain.entries())));
    }

    List<String> texts() {
        return entries().page(entries().head().getOldest(), 9_999, 1 << 30).stream()
                .map(each -> each.entry().getData().toStringUtf8())
                .toList();
    }

    Usage usage(String member) {
        return new TableReader(chain.state()).getOrDefault(LogTables.USAGE, member);
    }
}
