package io.quorate.api.module;

import com.google.protobuf.Message;
import io.quorate.chain.FaultRecorder;
import io.quorate.chain.module.CallContext;
import io.quorate.chain.module.ChainModule;
import io.quorate.chain.module.ModuleSchema;
import io.quorate.chain.module.ReadContext;
import io.quorate.chain.module.StateReader;
import io.quorate.chain.module.Store;
import io.quorate.chain.module.WriteContext;
import io.quorate.protocol.types.BlockTime;
import java.util.List;
import java.util.Objects;

/** A module from a jar. Each of its methods runs with the jar's loader as the context class loader. Thread-safe. */
record IsolatedModule<S extends Message, C extends Message, R extends Message, Q extends Message>(
        ChainModule<S, C, R, Q> module, ModuleSchema<S, C, R, Q> schema, JarLoader loader)
        implements ChainModule<S, C, R, Q>, FaultRecorder {

    static <S extends Message, C extends Message, R extends Message, Q extends Message> ChainModule<S, C, R, Q> of(
            ChainModule<S, C, R, Q> module, JarLoader loader) {
        return new IsolatedModule<>(
                module, Objects.requireNonNull(loader.call(module::schema), "schema() returned null"), loader);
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
