package io.quorate.simulator.cluster;

import com.google.protobuf.Empty;
import com.google.protobuf.Message;
import com.google.protobuf.UInt64Value;
import io.quorate.chain.module.CallContext;
import io.quorate.chain.module.ChainModule;
import io.quorate.chain.module.ModuleSchema;
import io.quorate.chain.module.ReadContext;
import io.quorate.chain.module.Table;
import io.quorate.chain.module.WriteContext;

/** The module that a simulated upgrade adds. It counts blocks, so that no node gets the right state root without it. */
final class UpgradeModule implements ChainModule<Empty, Empty, Empty, Empty> {
    static final String NAME = "blockcount";

    private static final Empty EMPTY = Empty.getDefaultInstance();
    private static final Table<UInt64Value> COUNT = Table.of(NAME, "count", UInt64Value.getDefaultInstance());
    private static final ModuleSchema<Empty, Empty, Empty, Empty> SCHEMA =
            ModuleSchema.of(NAME, 1, EMPTY, EMPTY, EMPTY, EMPTY).withTables(COUNT);

    @Override
    public ModuleSchema<Empty, Empty, Empty, Empty> schema() {
        return SCHEMA;
    }

    @Override
    public void beginBlock(WriteContext context) {
        context.put(COUNT, "", UInt64Value.of(context.getOrDefault(COUNT, "").getValue() + 1));
    }

    @Override
    public Empty execute(CallContext context, Empty call) {
        return EMPTY;
    }

    @Override
    public Message query(ReadContext context, Empty request) {
        return context.getOrDefault(COUNT, "");
    }
}
