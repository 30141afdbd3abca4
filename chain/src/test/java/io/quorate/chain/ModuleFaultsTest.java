package io.quorate.chain;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import com.google.protobuf.Empty;
import com.google.protobuf.ListValue;
import com.google.protobuf.Message;
import com.google.protobuf.StringValue;
import com.google.protobuf.Value;
import io.quorate.chain.module.CallContext;
import io.quorate.chain.module.ChainModule;
import io.quorate.chain.module.Encoding;
import io.quorate.chain.module.Failure;
import io.quorate.chain.module.FailureReason;
import io.quorate.chain.module.ModuleSchema;
import io.quorate.chain.module.Operation;
import io.quorate.chain.module.ReadContext;
import io.quorate.chain.module.Table;
import io.quorate.chain.module.WriteContext;
import io.quorate.chain.proto.ChainProto;
import io.quorate.chain.store.TableKeys;
import io.quorate.crypto.hash.Hash;
import io.quorate.crypto.signature.PublicKey;
import io.quorate.crypto.signature.Signature;
import io.quorate.crypto.signature.SignatureScheme;
import io.quorate.crypto.signature.SignatureSchemes;
import io.quorate.protocol.consensus.GuardedApplication;
import io.quorate.protocol.port.Application;
import io.quorate.protocol.port.Application.BlockContext;
import io.quorate.protocol.port.Application.Execution;
import io.quorate.protocol.port.MerkleState;
import io.quorate.protocol.port.StorageException;
import io.quorate.protocol.tree.Bucket;
import io.quorate.protocol.types.BlockLimits;
import io.quorate.protocol.types.BlockTime;
import io.quorate.protocol.types.ChainId;
import io.quorate.protocol.types.Epoch;
import io.quorate.protocol.types.Genesis;
import io.quorate.protocol.types.Height;
import io.quorate.protocol.types.Receipt;
import io.quorate.protocol.types.Rejection;
import io.quorate.protocol.types.Transaction;
import io.quorate.protocol.types.TransactionResult;
import io.quorate.protocol.types.ValidatorIndex;
import io.quorate.protocol.types.VotingPower;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** What a module does wrong fails its transaction only, and what the machine does wrong is never a result. */
class ModuleFaultsTest {
    private static final Empty NONE = Empty.getDefaultInstance();
    private static final Table<Empty> MARKS = Table.of("m", "marks", NONE);
    private static final FailureReason DENIED = FailureReason.of("DENIED", "{} may spend only {}");
    private static final SignatureScheme SCHEME = SignatureSchemes.ed25519();
    private static final PublicKey SENDER = SCHEME.signer(new byte[32]).publicKey();
    private static final BlockTime NOW = new BlockTime(1_000);
    private static final byte[] FAULTY = call("faulty");

    private Consumer<WriteContext> fault = context -> {};
    private Consumer<WriteContext> upkeep = context -> {};
    private final List<String> reported = new ArrayList<>();

    /** Marks the name of each call, and emits an event. The call "faulty" then does what the test says. */
    private final class Marker implements ChainModule<Empty, Value, StringValue, Empty> {
        @Override
        public ModuleSchema<Empty, Value, StringValue, Empty> schema() {
            return ModuleSchema.of("m", 1, NONE, Value.getDefaultInstance(), StringValue.getDefaultInstance(), NONE)
                    .withTables(MARKS)
                    .withFailures(DENIED);
        }

        @Override
        public void check(Value call) {
            switch (call.getStringValue()) {
                case "malformed" -> throw new IllegalArgumentException("no such call");
                case "overflow" -> throw new StackOverflowError();
                case "wrapped" -> throw new IllegalArgumentException(new StackOverflowError());
                case "unlinked" -> throw new NoClassDefFoundError();
                default -> {}
            }
        }

        @Override
        public StringValue execute(CallContext context, Value call) {
            context.put(MARKS, call.getStringValue(), NONE);
            context.emit("marked", Map.of());
            if (call.getStringValue().equals("faulty")) {
                fault.accept(context);
            }
            return StringValue.of("x".repeat((int) call.getNumberValue()));
        }

        @Override
        public void beginBlock(WriteContext context) {
            upkeep.accept(context);
        }

        @Override
        public Message query(ReadContext context, Empty request) {
            while (true) {
                context.get(MARKS, "");
            }
        }
    }

    private final Genesis genesis = new Genesis(
                    new ChainId(Hash.ZERO),
                    "test",
                    true,
                    NOW,
                    SCHEME.id(),
                    Duration.ofSeconds(1),
                    Duration.ofSeconds(1),
                    Duration.ofHours(1),
                    new BlockLimits(1 << 20, 100),
                    List.of(new Genesis.Member("a", SENDER, SENDER, new VotingPower(1))))
            .withModules(List.of(new Marker().schema().spec(NONE)));
    private final Chain chain = new Chain(
            genesis, List.of(new Marker()), SCHEME, SCHEME, (module, method, exception) -> reported.add(method));
    private final MerkleState state = chain.genesis(genesis)
            .changes()
            .over(MerkleState.of(
                    key -> {
                        if (key.equals(TableKeys.of(MARKS, "damaged"))) {
                            throw new StorageException("bad sector");
                        }
                        return Optional.empty();
                    },
                    Bucket.EMPTY));

    private static byte[] call(String name) {
        return Operation.of("m", Value.newBuilder().setStringValue(name).build())
                .encode();
    }

    private Transaction transaction(byte[]... operations) {
        return new Transaction.Draft(genesis.chain(), SENDER, new Transaction.Salt(0, 0), NOW, List.of(operations))
                .signed(Signature.of(new byte[64]));
    }

    private Application.Outcome execute(Transaction... transactions) {
        BlockContext block =
                new BlockContext(new Height(1), new Epoch(1), NOW, genesis.validators(), new ValidatorIndex(0), false);
        return new GuardedApplication(chain).execute(state, block, List.of(transactions));
    }

    private static List<String> marks(Execution execution) {
        return execution.changes().entries().keySet().stream()
                .flatMap(key -> TableKeys.path(key).stream())
                .toList();
    }

    /** Executes the operation second in its transaction, between two transactions that must stay unharmed. */
    private TransactionResult.Failed failureOf(byte[] operation) {
        Execution execution = (Execution) execute(
                transaction(call("before")), transaction(call("undone"), operation), transaction(call("later")));
        assertThat(marks(execution)).containsExactly("m/marks/before", "m/marks/later");
        assertThat(execution.events()).hasSize(2);
        TransactionResult.Failed failed =
                (TransactionResult.Failed) execution.results().get(1);
        assertThat(failed.operation()).isOne();
        return failed;
    }

    private static void exhaust(WriteContext context) {
        for (int i = 0; ; i++) {
            context.put(MARKS, "mark " + i, NONE);
        }
    }

    private static Consumer<WriteContext> swallowing(Consumer<WriteContext> action) {
        return context -> assertThatThrownBy(() -> action.accept(context));
    }

    @Test
    void rejectionCarriesModuleCodeAndDetailsAndItsMessageComesFromTheSchema() {
        fault = context -> {
            throw DENIED.reject("bob", 5);
        };
        TransactionResult.Failed failed = failureOf(FAULTY);

        assertThat(failed.module()).isEqualTo("m");
        assertThat(Failure.of(failed)).isEqualTo(DENIED.with("bob", 5));
        assertThat(ModuleSchemas.of(List.of(SchemaCodec.decode(SchemaCodec.encode(new Marker().schema()))))
                        .message(failed))
                .isEqualTo("bob may spend only 5");
        assertThat(reported).isEmpty();
    }

    @Test
    void everyExceptionFailsWithModuleErrorAndNoDetails() {
        List<Consumer<WriteContext>> faults = List.of(
                context -> Optional.empty().orElseThrow(),
                context -> context.put(Table.of("other", "marks", NONE), "", NONE),
                context -> context.scan(MARKS, "", 1),
                context -> context.emit("no name", Map.of()),
                context -> context.emit("long", Map.of("text", "x".repeat(WriteContext.MAX_EVENT_VALUE_BYTES + 1))));
        for (Consumer<WriteContext> each : faults) {
            fault = each;
            assertThat(Failure.of(failureOf(FAULTY))).isEqualTo(ChainFailures.MODULE_ERROR.with());
        }
        assertThat(reported).hasSameSizeAs(faults).containsOnly("execute");
    }

    @Test
    void linkageInitializerAndAssertionErrorsFailLikeAnException() {
        for (Error error : List.of(
                new NoClassDefFoundError(),
                new NoSuchMethodError(),
                new ExceptionInInitializerError(new IllegalArgumentException()),
                new AssertionError(),
                new Error("not implemented"))) {
            fault = context -> {
                throw error;
            };
            upkeep = context -> {
                context.put(MARKS, "upkeep", NONE);
                throw error;
            };
            assertThat(Failure.of(failureOf(FAULTY))).isEqualTo(ChainFailures.MODULE_ERROR.with());
        }
        assertThat(reported).containsOnly("beginBlock", "execute");
    }

    @Test
    void aLinkageErrorInACheckIsRefusedAtAdmissionAndFailsInABlock() {
        assertThat(Failure.of(failureOf(call("unlinked")))).isEqualTo(ChainFailures.MODULE_ERROR.with());
        assertThat(chain.checkAdmission(state, NOW, transaction(call("unlinked"))))
                .map(Rejection::code)
                .contains("MODULE_ERROR");
    }

    @Test
    void catchingTheWorkLimitExceptionStillFailsTheTransaction() {
        Consumer<WriteContext> caught = swallowing(ModuleFaultsTest::exhaust);
        for (Consumer<WriteContext> each :
                List.<Consumer<WriteContext>>of(ModuleFaultsTest::exhaust, caught, caught.andThen(context -> {
                    throw DENIED.reject();
                }))) {
            fault = each;
            assertThat(failureOf(FAULTY).code()).isEqualTo("WORK_LIMIT_EXCEEDED");
        }
    }

    @Test
    void aQueryHasAWorkLimit() {
        assertThat(chain.query(state, Height.ZERO, NOW, "m", ByteString.EMPTY))
                .isInstanceOfSatisfying(
                        Chain.Answer.Rejected.class,
                        refused -> assertThat(refused.rejection().code()).isEqualTo("WORK_LIMIT_EXCEEDED"));
    }

    @Test
    void malformedCallsAreRefusedAtAdmissionAndFailInABlock() {
        Value deep = Value.getDefaultInstance();
        for (int depth = 0; depth <= Encoding.MAX_DEPTH; depth += 2) {
            deep = Value.newBuilder()
                    .setListValue(ListValue.newBuilder().addValues(deep))
                    .build();
        }
        // An unknown field, also a nested one; a field twice; a padded number; and unknown groups nested without end.
        Stream<byte[]> encodings = Stream.of("7801", "32027801", "20012001", "208100", "7b".repeat(30_000))
                .map(hex -> ChainProto.Operation.newBuilder()
                        .setModule("m")
                        .setCall(ByteString.fromHex(hex))
                        .build()
                        .toByteArray());
        byte[] moduleLast = HexFormat.of().parseHex("12022001" + "0a016d");

        assertThat(Stream.concat(
                        encodings,
                        Stream.of(call("malformed"), Operation.of("m", deep).encode(), moduleLast)))
                .allSatisfy(operation -> {
                    assertThat(failureOf(operation).code()).isEqualTo("MALFORMED_OPERATION");
                    assertThat(chain.checkAdmission(state, NOW, transaction(operation)))
                            .map(Rejection::code)
                            .contains("MALFORMED_OPERATION");
                });
    }

    @Test
    void resultDoesNotContainTheNameOfAnUnknownModule() {
        TransactionResult.Failed failed =
                failureOf(Operation.of("unknown", NONE).encode());

        assertThat(failed.code()).isEqualTo("UNKNOWN_MODULE");
        assertThat(failed.module()).isEmpty();
    }

    @Test
    void aFailedBeginBlockIsUndoneAndReportedAndTheBlockGoesOn() {
        Consumer<WriteContext> mark = context -> context.put(MARKS, "upkeep", NONE);
        upkeep = mark;
        assertThat(marks((Execution) execute())).containsExactly("m/marks/upkeep");
        for (Consumer<WriteContext> each :
                List.of(mark.andThen(context -> context.scan(MARKS, "", 1)), swallowing(ModuleFaultsTest::exhaust))) {
            upkeep = each;
            assertThat(marks((Execution) execute(transaction(call("a"))))).containsExactly("m/marks/a");
        }
        assertThat(reported).containsExactly("beginBlock", "beginBlock");
    }

    @Test
    void aStorageErrorStopsTheNodeEvenIfTheModuleCatchesIt() {
        fault = swallowing(context -> context.get(MARKS, "damaged"));
        assertThatThrownBy(() -> execute(transaction(FAULTY))).isInstanceOf(StorageException.class);
        upkeep = fault;
        assertThatThrownBy(this::execute).isInstanceOf(StorageException.class);
    }

    @Test
    void virtualMachineErrorInvalidatesTheProposalInsteadOfFailingTheTransaction() {
        for (Error error : List.of(new StackOverflowError(), new OutOfMemoryError(), new InternalError())) {
            fault = context -> {
                throw error;
            };
            assertThat(execute(transaction(FAULTY))).isInstanceOf(Application.Outcome.Invalid.class);
        }
        assertThat(new GuardedApplication(chain).checkAdmission(state, NOW, transaction(call("overflow"))))
                .isPresent();
    }

    @Test
    void wrappedVirtualMachineErrorIsNotRecordedAsAResult() {
        fault = context ->
                CompletableFuture.failedFuture(new OutOfMemoryError()).join();

        assertThat(execute(transaction(FAULTY))).isInstanceOf(Application.Outcome.Invalid.class);
        assertThat(execute(transaction(call("wrapped")))).isInstanceOf(Application.Outcome.Invalid.class);
        assertThat(reported).containsExactly("execute", "check");
    }

    /** The result of a transaction with the most operations, each of which returns a text of this length. */
    private TransactionResult returning(int length) {
        byte[] operation = Operation.of(
                        "m", Value.newBuilder().setNumberValue(length).build())
                .encode();
        byte[][] operations =
                Collections.nCopies(Transaction.MAX_OPERATIONS, operation).toArray(byte[][]::new);
        return ((Execution) execute(transaction(operations))).results().get(0);
    }

    @Test
    void everyResultFitsIntoAReceipt() {
        assertThat(returning(3_897).toBytes().length).isBetween(1_000_000, Receipt.MAX_CONTENT_BYTES);
        assertThat(returning(8_000).toBytes().length).isLessThan(Receipt.MAX_CONTENT_BYTES);
        assertThat(chain.schemas().message((TransactionResult.Failed) returning(3_898)))
                .contains("results exceed 1000000 bytes");
    }
}
