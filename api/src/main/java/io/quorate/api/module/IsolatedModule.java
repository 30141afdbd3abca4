package io.quorate.api.module;

import com.google.protobuf.Message;
import io.quorate.chain.JarModule;
import io.quorate.chain.module.CallContext;
import io.quorate.chain.module.ChainModule;
import io.quorate.chain.module.ModuleSchema;
import io.quorate.chain.module.ReadContext;
import io.quorate.chain.module.StateReader;
import io.quorate.chain.module.Store;
import io.quorate.chain.module.WriteContext;
import io.quorate.chain.work.WorkMeter;
import io.quorate.protocol.types.BlockTime;
import java.util.List;
import java.util.Objects;
import java.util.function.Supplier;

/** A module from a jar. Its loader runs each of its methods. Thread-safe. */
record IsolatedModule<S extends Message, C extends Message, R extends Message, Q extends Message>(
        ChainModule<S, C, R, Q> module, ModuleSchema<S, C, R, Q> schema, ModuleLoader loader)
        implements ChainModule<S, C, R, Q>, JarModule {

    static <S extends Message, C extends Message, R extends Message, Q extends Message> ChainModule<S, C, R, Q> of(
            ChainModule<S, C, R, Q> module, ModuleLoader loader) {
        return new IsolatedModule<>(
                module, Objects.requireNonNull(loader.call(module::schema), "schema() returned null"), loader);
    }

    @Override
    public <T> T metered(WorkMeter meter, Supplier<T> code) {
        return loader.metered(meter, code);
    }

    @Override
    public void rethrowFault() {
        loader.rethrowFault();
    }

    @Override
    public void initialize(Store store, S settings) {
        loader.run(() -> module.initialize(store, settings));
    }

    @Override
    public void migrate(Store store, int fromVersion) {
        loader.run(() -> module.migrate(store, fromVersion));
    }

    @Override
    public void check(C call) {
        loader.run(() -> module.check(call));
    }

    @Override
    public List<Integer> prepaidCalls() {
        return loader.call(() -> List.copyOf(module.prepaidCalls()));
    }

    @Override
    public void admit(StateReader state, BlockTime time, List<C> calls) {
        loader.run(() -> module.admit(state, time, calls));
    }

    @Override
    public R execute(CallContext context, C call) {
        return loader.call(() -> module.execute(context, call));
    }

    @Override
    public void beginBlock(WriteContext context) {
        loader.run(() -> module.beginBlock(context));
    }

    @Override
    public Message query(ReadContext context, Q request) {
        return loader.call(() -> module.query(context, request));
    }
}
