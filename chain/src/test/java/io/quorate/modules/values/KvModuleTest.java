package io.quorate.modules.values;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.chain.FailureCode;
import io.quorate.chain.MemberChain;
import io.quorate.chain.module.Failure;
import io.quorate.chain.module.Operation;
import io.quorate.chain.module.Result;
import io.quorate.chain.store.TableKeys;
import io.quorate.chain.store.TableReader;
import io.quorate.crypto.signature.PublicKey;
import io.quorate.modules.ModuleCatalogue;
import io.quorate.modules.proto.KvProto;
import io.quorate.protocol.port.ReadableState;
import io.quorate.protocol.types.Bytes;
import io.quorate.protocol.types.TransactionResult;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** ledger.md, Transactions: PutValue and DeleteValue. */
class KvModuleTest {
    private static final ModuleCatalogue MODULES = ModuleCatalogue.of(List.of());
    private static final PublicKey ANNA = MemberChain.operator("anna");
    private static final PublicKey BEN = MemberChain.operator("ben");

    private final MemberChain chain = new MemberChain(
            MemberChain.genesis(false, List.of(MemberChain.founder("anna", 10), MemberChain.founder("ben", 10)))
                    .withModules(MODULES.specs()),
            MODULES.all());

    @Test
    void onlyItsMemberWritesAndDeletesAKey() {
        assertThat(succeed(ANNA, put("anna/k", "1")))
                .isEqualTo(KvProto.Result.newBuilder().setCreated("anna/k").build());
        assertThat(succeed(ANNA, put("anna/k", "2")))
                .isEqualTo(KvProto.Result.newBuilder().setReplaced("anna/k").build());
        assertThat(value("anna/k")).contains(new StoredValue(Bytes.ofText("2"), ANNA, chain.height()));

        assertThat(fail(BEN, put("anna/k", "3"))).isEqualTo(FailureCode.NOT_OWNER);
        assertThat(fail(BEN, delete("anna/k"))).isEqualTo(FailureCode.NOT_OWNER);

        assertThat(succeed(ANNA, delete("anna/k")))
                .isEqualTo(KvProto.Result.newBuilder().setDeleted("anna/k").build());
        assertThat(value("anna/k")).isEmpty();
        assertThat(fail(BEN, put("anna/k", "4"))).isEqualTo(FailureCode.NOT_OWNER);
    }

    @Test
    void admissionReadsTheValuesOfATransactionAhead() {
        assertThat(valuesReadByAdmission(put("anna/new", "1"), delete("anna/old")))
                .containsExactly("kv/values/anna/new", "kv/values/anna/old");
    }

    @Test
    void admissionReadsAtMost32Values() {
        Operation[] many =
                IntStream.range(0, 100).mapToObj(at -> put("anna/" + at, "1")).toArray(Operation[]::new);

        assertThat(valuesReadByAdmission(many)).hasSize(32);
    }

    private List<String> valuesReadByAdmission(Operation... operations) {
        List<String> read = new ArrayList<>();
        ReadableState watched = key -> {
            TableKeys.path(key).filter(path -> path.startsWith("kv/")).ifPresent(read::add);
            return chain.state().get(key);
        };
        assertThat(chain.ledger().checkAdmission(watched, chain.time(), chain.transaction(ANNA, operations)))
                .isEmpty();
        return read;
    }

    @Test
    void aKeyWithoutAValueCannotBeDeleted() {
        assertThat(fail(ANNA, delete("anna/k"))).isEqualTo(FailureCode.NO_SUCH_KEY);
    }

    @Test
    void aCompareAndSetNeedsTheValueItExpects() {
        assertThat(fail(ANNA, KvCalls.putIfEqual("anna/k", Bytes.ofText("1"), Bytes.ofText("1"))))
                .isEqualTo(FailureCode.VALUE_MISMATCH);

        succeed(ANNA, KvCalls.putIfAbsent("anna/k", Bytes.ofText("1")));
        assertThat(fail(ANNA, KvCalls.putIfAbsent("anna/k", Bytes.ofText("2")))).isEqualTo(FailureCode.VALUE_MISMATCH);

        succeed(ANNA, KvCalls.putIfEqual("anna/k", Bytes.ofText("2"), Bytes.ofText("1")));
        assertThat(fail(ANNA, KvCalls.putIfEqual("anna/k", Bytes.ofText("3"), Bytes.ofText("1"))))
                .isEqualTo(FailureCode.VALUE_MISMATCH);
        assertThat(fail(ANNA, KvCalls.deleteIfEqual("anna/k", Bytes.ofText("1"))))
                .isEqualTo(FailureCode.VALUE_MISMATCH);
        assertThat(fail(BEN, KvCalls.putIfEqual("anna/k", Bytes.ofText("3"), Bytes.ofText("1"))))
                .as("the owner comes first")
                .isEqualTo(FailureCode.NOT_OWNER);

        succeed(ANNA, KvCalls.deleteIfEqual("anna/k", Bytes.ofText("2")));
        assertThat(value("anna/k")).isEmpty();
    }

    @Test
    void anEmptyValueIsNotAbsent() {
        succeed(ANNA, put("anna/k", ""));

        assertThat(value("anna/k").orElseThrow().value().length()).isZero();
        assertThat(fail(ANNA, KvCalls.putIfAbsent("anna/k", Bytes.ofText("1")))).isEqualTo(FailureCode.VALUE_MISMATCH);
    }

    @Test
    void aMalformedOperationIsReportedBeforeOtherFailures() {
        TransactionResult result = chain.block(chain.transactionOf(
                        ANNA,
                        chain.time().plus(MemberChain.MINUTE),
                        List.of(
                                delete("anna/missing").encode(),
                                put("anna/k", "1").encode(),
                                new byte[] {99})))
                .get(0);

        assertThat(result).isInstanceOfSatisfying(TransactionResult.Failed.class, failed -> {
            assertThat(failed.operation()).isEqualTo(2);
            assertThat(failed.code()).isEqualTo("MALFORMED_OPERATION");
            assertThat(Failure.of(failed).details()).isEmpty();
        });
    }

    private KvProto.Result succeed(PublicKey sender, Operation operation) {
        return Result.decode(KvModule.SCHEMA.result(), MemberChain.lastResult(chain.apply(sender, operation)));
    }

    private FailureCode fail(PublicKey sender, Operation operation) {
        return FailureCode.valueOf(((TransactionResult.Failed) chain.apply(sender, operation)).code());
    }

    private Optional<StoredValue> value(String key) {
        return StoredValue.find(new TableReader(chain.state()), key);
    }

    private static Operation put(String key, String value) {
        return KvCalls.put(key, Bytes.ofText(value));
    }

    private static Operation delete(String key) {
        return KvCalls.delete(key);
    }
}
