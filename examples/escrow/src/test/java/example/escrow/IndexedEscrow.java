package example.escrow;

import com.google.protobuf.Message;
import com.google.protobuf.StringValue;
import io.quorate.chain.module.CallContext;
import io.quorate.chain.module.ChainModule;
import io.quorate.chain.module.ModuleSchema;
import io.quorate.chain.module.ReadContext;
import io.quorate.chain.module.StateReader;
import io.quorate.chain.module.Store;
import io.quorate.chain.module.Table;
import java.util.List;

/** A second version of the module, to show how an upgrade is tested. It adds an index of the holds by their payee. */
final class IndexedEscrow implements ChainModule<Settings, Call, Hold, Query> {
    /** The ids of the holds, under the key {@code payee/id}. */
    private static final Table<StringValue> BY_PAYEE =
            Table.sorted(Escrow.NAME, "by-payee", StringValue.getDefaultInstance());

    private final Escrow first = new Escrow();

    /** The ids of the first hundred holds for a payee. */
    static List<String> holdsFor(StateReader state, String payee) {
        return state.scanPrefix(BY_PAYEE, payee + "/", 100).stream()
                .map(entry -> entry.getValue().getValue())
                .toList();
    }

    @Override
    public ModuleSchema<Settings, Call, Hold, Query> schema() {
        ModuleSchema<Settings, Call, Hold, Query> old = first.schema();
        return ModuleSchema.of(Escrow.NAME, 2, old.settings(), old.call(), old.result(), old.query())
                .withTables(Escrow.BALANCES, Escrow.HOLDS, BY_PAYEE)
                .withFailures(old.failures());
    }

    @Override
    public void initialize(Store store, Settings settings) {
        first.initialize(store, settings);
    }

    /** With thousands of holds, this would exceed the work of a block, and would have to continue in beginBlock. */
    @Override
    public void migrate(Store store, int fromVersion) {
        store.scan(Escrow.HOLDS, "", Integer.MAX_VALUE).forEach(entry -> index(store, entry.getValue()));
    }

    @Override
    public void check(Call call) {
        first.check(call);
    }

    @Override
    public Hold execute(CallContext context, Call call) {
        Hold hold = first.execute(context, call);
        index(context, hold);
        return hold;
    }

    @Override
    public Message query(ReadContext context, Query query) {
        return first.query(context, query);
    }

    private static void index(Store store, Hold hold) {
        Terms terms = hold.getTerms();
        store.put(BY_PAYEE, terms.getPayee() + "/" + terms.getId(), StringValue.of(terms.getId()));
    }
}
