package io.quorate.modules;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.Message;
import io.quorate.chain.FailureCode;
import io.quorate.chain.MemberChain;
import io.quorate.chain.members.MemberRegistry;
import io.quorate.chain.module.Operation;
import io.quorate.chain.module.Result;
import io.quorate.chain.store.TableReader;
import io.quorate.crypto.signature.PublicKey;
import io.quorate.modules.decisions.execution.QuorumModule;
import io.quorate.modules.decisions.queries.DecisionQueries;
import io.quorate.modules.decisions.queries.DecisionQueries.DecisionView;
import io.quorate.modules.proto.QuorumProto;
import io.quorate.modules.values.StoredValue;
import io.quorate.protocol.types.Transaction;
import io.quorate.protocol.types.TransactionResult;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A production chain with the built-in modules. The members alice, bob and charlie have validators; anna and ben have
 * no stake. The key of an instance has the instance's name, and may write all names of its member.
 */
final class BuiltInTestChain extends MemberChain {
    static final ModuleCatalogue MODULES = ModuleCatalogue.of(List.of(new QuorumModule()));
    static final PublicKey ANNA = operator("anna");
    static final PublicKey BEN = operator("ben");

    BuiltInTestChain(BuiltInSettings terms) {
        this(terms, 10, 10, 10);
    }

    BuiltInTestChain(BuiltInSettings terms, long alice, long bob, long charlie) {
        this(false, terms, alice, bob, charlie);
    }

    private BuiltInTestChain(boolean development, BuiltInSettings terms, long alice, long bob, long charlie) {
        super(
                genesis(development, List.of(founder("alice", alice), founder("bob", bob), founder("charlie", charlie)))
                        .withModules(terms.modules()),
                BuiltInTestChain.MODULES.all());
        plant(state ->
                Stream.of("anna", "ben").map(MemberChain::file).forEach(new MemberRegistry(state, event -> {})::admit));
    }

    static BuiltInTestChain fresh() {
        return new BuiltInTestChain(BuiltInSettings.DEFAULT);
    }

    /** The same as a development chain, which has shared topics. */
    static BuiltInTestChain development(BuiltInSettings terms, long alice, long bob, long charlie) {
        return new BuiltInTestChain(true, terms, alice, bob, charlie);
    }

    static PublicKey keyOf(String instance) {
        return key(instance).publicKey();
    }

    /** Registers instances, by their full names, without a block. {@link NamesTest} registers them by transactions. */
    BuiltInTestChain register(String... instances) {
        return register(List.of(instances));
    }

    BuiltInTestChain register(List<String> instances) {
        plant(state -> {
            MemberRegistry registry = new MemberRegistry(state, event -> {});
            instances.forEach(id -> registry.registerInstance(id, keyOf(id), List.of("")));
        });
        return this;
    }

    /** Executes a transaction that must succeed, and returns the result of its last operation. */
    Message succeed(PublicKey sender, Operation... operations) {
        byte[] result = lastResult(apply(sender, operations));
        return Result.decode(
                BuiltInTestChain.MODULES
                        .schemas()
                        .find(Result.envelope(result).getModule())
                        .orElseThrow()
                        .result(),
                result);
    }

    /** Executes a transaction that must fail, and returns the failure code. */
    FailureCode fail(PublicKey sender, Operation... operations) {
        TransactionResult result = apply(sender, operations);
        assertThat(result).isInstanceOf(TransactionResult.Failed.class);
        return FailureCode.valueOf(((TransactionResult.Failed) result).code());
    }

    /** A transaction of the instance that the first operation votes, commits or reveals for. */
    Transaction ofVoter(Operation... operations) {
        return transaction(voter(operations[0]), operations);
    }

    /**
     * Executes a block in which each vote, commitment or reveal is sent by its instance, and returns the last result.
     */
    QuorumProto.Result cast(Operation... ballots) {
        List<TransactionResult> results =
                block(Stream.of(ballots).map(this::ofVoter).toArray(Transaction[]::new));
        assertThat(results).hasOnlyElementsOfType(TransactionResult.Ok.class);
        return Result.decode(QuorumProto.Result.getDefaultInstance(), lastResult(results.get(results.size() - 1)));
    }

    /** Executes {@link #ofVoter}, which must fail, and returns the failure code. */
    FailureCode refused(Operation... operations) {
        return fail(voter(operations[0]), operations);
    }

    private static PublicKey voter(Operation ballot) {
        QuorumProto.Call call = (QuorumProto.Call) ballot.call();
        if (call.hasVote()) {
            return keyOf(call.getVote().getInstanceId());
        }
        return keyOf(
                call.hasCommit()
                        ? call.getCommit().getInstanceId()
                        : call.getReveal().getInstanceId());
    }

    DecisionQueries queries() {
        return new DecisionQueries(state());
    }

    /** The decision on a topic after the last block. */
    Optional<DecisionView> decision(String topic) {
        return queries().decision(topic, time());
    }

    Optional<StoredValue> value(String key) {
        return StoredValue.find(new TableReader(state()), key);
    }
}
