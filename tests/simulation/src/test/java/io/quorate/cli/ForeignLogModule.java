package io.quorate.cli;

import com.google.protobuf.Message;
import com.google.protobuf.StringValue;
import io.quorate.chain.module.CallContext;
import io.quorate.chain.module.ChainModule;
import io.quorate.chain.module.ModuleSchema;
import io.quorate.chain.module.ReadContext;
import io.quorate.chain.module.Table;

/** A third party's module that has the name and a table of the built-in log, as release 0.3.0 allowed. */
public final class ForeignLogModule implements ChainModule<StringValue, StringValue, StringValue, StringValue> {
    private static final StringValue TEXT = StringValue.getDefaultInstance();
    private static final Table<StringValue> LOGS = Table.of("log", "logs", TEXT);

    @Override
    public ModuleSchema<StringValue, StringValue, StringValue, StringValue> schema() {
        return ModuleSchema.of("log", 1, TEXT, TEXT, TEXT, TEXT).withTables(LOGS);
    }

    @Override
    public StringValue execute(CallContext context, StringValue call) {
        context.put(LOGS, "alice/last", call);
        return StringValue.of("noted");
    }

    @Override
    public Message query(ReadContext context, StringValue key) {
        return context.getOrDefault(LOGS, key.getValue());
    }
}
