package io.quorate.chain;

import com.google.protobuf.ByteString;
import com.google.protobuf.CodedInputStream;
import com.google.protobuf.Message;
import com.google.protobuf.WireFormat;
import io.quorate.chain.builtin.OrderedCalls;
import io.quorate.chain.members.Sender;
import io.quorate.chain.module.CallContext;
import io.quorate.chain.module.ChainModule;
import io.quorate.chain.module.Encoding;
import io.quorate.chain.module.ModuleSchema;
import io.quorate.chain.module.RejectedException;
import io.quorate.chain.module.Result;
import io.quorate.chain.staking.ChainRules;
import io.quorate.chain.state.OnlyOperation;
import io.quorate.chain.state.Overlay;
import io.quorate.chain.store.TableReader;
import io.quorate.chain.store.TableStore;
import io.quorate.chain.work.WorkMeter;
import io.quorate.protocol.port.Application;
import io.quorate.protocol.port.Application.BlockContext;
import io.quorate.protocol.types.BlockTime;
import io.quorate.protocol.types.Height;
import io.quorate.protocol.types.ModuleSpec;
import io.quorate.protocol.types.Rejection;
import io.quorate.protocol.types.RejectionCode;
import io.quorate.protocol.types.Transaction;
import java.io.IOException;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Calls one module. Whatever the module throws leaves as a {@link RejectedException}, except the faults of the machine,
 * which other nodes need not share: a {@link VirtualMachineError} and a failed read of the state pass through. The
 * classes of a module's messages are its code too, so decoding and encoding them is guarded alike. See ledger.md,
 * Modules in jars. Thread-safe.
 */
record ModuleHost<S extends Message, C extends Message, R extends Message, Q extends Message>(
        ChainModule<S, C, R, Q> module,
        ModuleSchema<S, C, R, Q> schema,
        S settings,
        List<Integer> prepaidCalls,
        ChainRules rules,
        ModuleErrors errors) {
    /** The causes of an exception can form a cycle. */
    private static final int MAX_CAUSES = 100;

    /** For a metered module's own computation at genesis, whose settings may be large. Its writes are not counted there. */
    private static final long MAX_GENESIS_WORK = 10 * Chain.MAX_BLOCK_WORK;

    static <S extends Message, C extends Message, R extends Message, Q extends Message> ModuleHost<S, C, R, Q> of(
            ChainModule<S, C, R, Q> module, ModuleSpec spec, ChainRules rules, ModuleErrors errors) {
        ModuleSchema<S, C, R, Q> schema = module.schema();
        try {
            return new ModuleHost<>(
                    module,
                    schema,
                    unlessFaulted(module, () -> schema.decodeSettings(spec.settings())),
                    List.copyOf(metered(module, new WorkMeter(Chain.MAX_BLOCK_WORK), module::prepaidCalls)),
                    rules,
                    errors);
        } catch (Error e) {
            rethrowMachineFault(errors, schema.name(), "schema", e);
            throw new IllegalArgumentException("module " + schema.name() + " cannot decode its settings: " + e, e);
        }
    }

    void initialize(Overlay state) {
        try {
            metered(module, new WorkMeter(MAX_GENESIS_WORK), () -> {
                module.initialize(new TableStore(state, schema), settings);
                return true;
            });
        } catch (IllegalArgumentException | RejectedException e) {
            throw new IllegalArgumentException(
                    "module " + schema.name() + " rejects its settings: " + e.getMessage(), e);
        } catch (Exception e) {
            throw new IllegalArgumentException("module " + schema.name() + " failed to initialize: " + e, e);
        }
    }

    /** Migrates the entries of an earlier version or, if there was none, initializes the module. */
    void install(ExecutionScope scope, Optional<Integer> fromVersion) {
        run(scope, fromVersion.isPresent() ? "migrate" : "initialize", () -> {
            TableStore store = new TableStore(scope.state(), schema);
            fromVersion.ifPresentOrElse(
                    version -> module.migrate(store, version), () -> module.initialize(store, settings));
            return true;
        });
    }

    /** Decodes and checks a call, as {@link Router#decode}. */
    Router.Call decode(ByteString encoded, WorkMeter meter) {
        C call;
        try {
            call = unlessFaulted(module, () -> Encoding.decodeStrictly(schema.call(), encoded));
            metered(module, meter, () -> {
                module.check(call);
                return true;
            });
        } catch (Exception | Error e) {
            rethrowMachineFault(errors, schema.name(), "check", e);
            if (meter.isExhausted()) {
                throw ChainFailures.WORK_LIMIT_EXCEEDED.reject(Chain.MAX_TRANSACTION_WORK);
            }
            if (e instanceof IllegalArgumentException || e instanceof RejectedException) {
                throw e;
            }
            throw unexpected("check", e);
        }
        return new Checked<>(this, call);
    }

    /** A call that its module has decoded and checked. */
    record Checked<C extends Message>(ModuleHost<?, C, ?, ?> host, C call) implements Router.Call {
        @Override
        public byte[] execute(ExecutionScope scope, BlockContext block, Transaction transaction, Sender.Active sender) {
            return host.execute(scope, new ModuleContexts.OfCall(host, scope, block, transaction, sender), call);
        }
    }

    private byte[] execute(ExecutionScope scope, CallContext context, C call) {
        return run(scope, "execute", () -> {
            R result = module.execute(context, call);
            return Result.of(schema.name(), Objects.requireNonNull(result, "execute returned null"))
                    .encode();
        });
    }

    /**
     * Whether a transaction is one prepaid call of this module. It runs no code of the module, and reads only the framing.
     */
    boolean isPrepaid(Transaction transaction) {
        Optional<ByteString> only =
                prepaidCalls.isEmpty() ? Optional.empty() : OnlyOperation.call(schema.name(), transaction);
        if (only.isEmpty()) {
            return false;
        }
        try {
            CodedInputStream call = only.get().newCodedInput();
            int tag = call.readTag();
            return prepaidCalls.contains(WireFormat.getTagFieldNumber(tag)) && call.skipField(tag) && call.isAtEnd();
        } catch (IOException malformed) {
            return false;
        }
    }

    /** The place of a transaction that is one call of this module, and belongs to a series. */
    Optional<Application.Link> link(Transaction transaction, String member) {
        if (!(module instanceof OrderedCalls ordered)) {
            return Optional.empty();
        }
        return OnlyOperation.call(schema.name(), transaction)
                .flatMap(call -> ordered.place(call, member))
                .map(place -> new Application.Link(
                        schema.name() + "/" + place.series(),
                        place.previous(),
                        place.last(),
                        (state, time) -> place.isEarly().test(new TableReader(state), time)));
    }

    /** Asks the module about the calls of a transaction that it has {@linkplain #decode decoded}. */
    @SuppressWarnings("unchecked") // they are messages of its type
    void admit(ExecutionScope scope, BlockTime time, List<Router.Call> checked) {
        List<C> calls = checked.stream().map(each -> ((Checked<C>) each).call()).toList();
        run(scope, "admit", () -> {
            module.admit(new TableReader(scope.state()), time, calls);
            return true;
        });
    }

    /** Returns whether the scope's changes are to be applied. */
    boolean beginBlock(ExecutionScope scope, BlockContext block) {
        try {
            return run(scope, "beginBlock", () -> {
                module.beginBlock(new ModuleContexts.OfBlock(this, scope, block));
                return true;
            });
        } catch (RejectedException e) {
            if (!ChainFailures.MODULE_ERROR.matches(e.failure())) {
                // beginBlock has no transaction result that could show this failure, so it is reported to the log.
                errors.onException(schema.name(), "beginBlock", e);
            }
            return false;
        }
    }

    Chain.Answer query(ExecutionScope scope, Height height, BlockTime time, ByteString encoded) {
        return run(scope, "query", () -> {
            try {
                Q request = Encoding.decodeStrictly(schema.query(), encoded);
                Message answer = module.query(new ModuleContexts.OfQuery(this, scope, height, time), request);
                return new Chain.Answer.Found(Objects.requireNonNull(answer, "query returned null"));
            } catch (IllegalArgumentException e) {
                machineFault(e).ifPresent(fault -> {
                    throw fault;
                });
                return new Chain.Answer.Rejected(
                        new Rejection(RejectionCode.MALFORMED_QUERY, "malformed query: " + e.getMessage()));
            }
        });
    }

    private <T> T run(ExecutionScope scope, String method, Supplier<T> code) {
        T value;
        try {
            value = unlessFaulted(module, () -> metered(module, scope.meter(), code));
        } catch (Exception | Error e) { // other JVM languages throw checked exceptions without declaring them
            rethrowMachineFault(errors, schema.name(), method, e);
            scope.rethrow();
            throw e instanceof RejectedException rejected ? rejected : unexpected(method, e);
        }
        scope.rethrow();
        return value;
    }

    private static <T> T metered(ChainModule<?, ?, ?, ?> module, WorkMeter meter, Supplier<T> code) {
        return module instanceof JarModule jar ? jar.metered(meter, code) : code.get();
    }

    /** Runs code of a module or of its messages. A fault that the code has caught takes the place of its outcome. */
    private static <T> T unlessFaulted(ChainModule<?, ?, ?, ?> module, Supplier<T> code) {
        try {
            return code.get();
        } finally {
            rethrowRecordedFault(module);
        }
    }

    static void rethrowRecordedFault(ChainModule<?, ?, ?, ?> module) {
        if (module instanceof JarModule jar) {
            jar.rethrowFault();
        }
    }

    private static void rethrowMachineFault(ModuleErrors errors, String module, String method, Throwable thrown) {
        machineFault(thrown).ifPresent(fault -> {
            errors.onException(module, method, fault);
            throw fault;
        });
    }

    /**
     * Finds a stack overflow, an exhausted heap or another fault of the JVM, also one that reflection, a future or a
     * library has wrapped.
     *
     * <p>All other errors count as one failure. The JVM throws the error of a failed initializer at the first use of a
     * class and a {@link NoClassDefFoundError} at later ones, so nodes may see different types for the same bug.
     */
    private static Optional<VirtualMachineError> machineFault(Throwable thrown) {
        Throwable cause = thrown;
        for (int depth = 0; cause != null && depth < MAX_CAUSES; depth++) {
            if (cause instanceof VirtualMachineError fault) {
                return Optional.of(fault);
            }
            cause = cause.getCause();
        }
        return Optional.empty();
    }

    private RejectedException unexpected(String method, Throwable exception) {
        errors.onException(schema.name(), method, exception);
        return ChainFailures.MODULE_ERROR.reject();
    }
}
