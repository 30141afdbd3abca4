package io.quorate.chain;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.chain.module.Operation;
import io.quorate.chain.snapshot.DerivedEntries;
import io.quorate.chain.staking.Production;
import io.quorate.chain.state.Overlay;
import io.quorate.chain.state.Space;
import io.quorate.chain.window.TransactionWindow;
import io.quorate.crypto.signature.PublicKey;
import io.quorate.protocol.port.Application;
import io.quorate.protocol.port.Application.Outcome;
import io.quorate.protocol.port.MerkleState;
import io.quorate.protocol.port.ReadableState;
import io.quorate.protocol.port.StateChanges;
import io.quorate.protocol.port.StateEntry;
import io.quorate.protocol.port.StateKey;
import io.quorate.protocol.port.StorageException;
import io.quorate.protocol.types.BlockTime;
import io.quorate.protocol.types.Epoch;
import io.quorate.protocol.types.Rejection;
import io.quorate.protocol.types.RejectionCode;
import io.quorate.protocol.types.Transaction;
import io.quorate.protocol.types.ValidatorIndex;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** ledger.md, Transactions: a transaction executes at most once, and only up to its expiry. */
class AtMostOnceTest {
    private static final PublicKey SENDER = MemberChain.operator("a");
    private static final Operation OPERATION = MemberChain.write("a/note");
    private static final Duration MINUTE = MemberChain.MINUTE;
    private static final Duration HOUR = Duration.ofHours(1);

    private final MemberChain chain = MemberChain.of(10);

    @Test
    void aTransactionExecutesOnce() {
        Transaction transaction = chain.transaction(SENDER, OPERATION);
        chain.block(transaction);

        assertThat(rejection(chain.time(), transaction)).isEqualTo(RejectionCode.ALREADY_EXECUTED.name());
        assertThat(invalid(chain.time(), List.of(transaction))).isEqualTo(RejectionCode.ALREADY_EXECUTED.name());
    }

    @Test
    void aFailedTransactionIsNotExecutedAgain() {
        Transaction transaction = chain.transaction(SENDER, MemberChain.write("b/note"));
        assertThat(chain.block(transaction)).map(MemberChain::code).containsExactly("FORBIDDEN");

        assertThat(rejection(chain.time(), transaction)).isEqualTo(RejectionCode.ALREADY_EXECUTED.name());
    }

    @Test
    void aBlockWithADuplicateTransactionIsInvalid() {
        Transaction transaction = chain.transaction(SENDER, OPERATION);

        assertThat(invalid(chain.time(), List.of(transaction, transaction)))
                .isEqualTo(RejectionCode.ALREADY_EXECUTED.name());
        assertThat(chain.ledger().checkInclusion(chain.state(), chain.time(), transaction))
                .isEmpty();
    }

    @Test
    void aTransactionExecutesUpToItsExpiry() {
        Transaction transaction = chain.transaction(SENDER, chain.time().plus(HOUR), OPERATION);
        BlockTime expiry = transaction.expiry();
        BlockTime later = expiry.plus(Duration.ofMillis(1));

        assertThat(chain.ledger().checkInclusion(chain.state(), expiry, transaction))
                .isEmpty();
        assertThat(rejection(later, transaction)).isEqualTo(RejectionCode.EXPIRED.name());
        assertThat(invalid(later, List.of(transaction))).isEqualTo(RejectionCode.EXPIRED.name());
        chain.block(expiry, List.of(transaction));
    }

    @Test
    void anExpiryIsAtMostAnHourAhead() {
        Transaction hour = chain.transaction(SENDER, chain.time().plus(HOUR), OPERATION);
        Transaction longer = chain.transaction(SENDER, hour.expiry().plus(Duration.ofMillis(1)), OPERATION);
        Transaction never = chain.transaction(SENDER, new BlockTime(Long.MAX_VALUE), OPERATION);

        assertThat(chain.ledger().checkInclusion(chain.state(), chain.time(), hour))
                .isEmpty();
        assertThat(rejection(chain.time(), longer)).isEqualTo(RejectionCode.EXPIRY_TOO_FAR.name());
        assertThat(rejection(chain.time(), never)).isEqualTo(RejectionCode.EXPIRY_TOO_FAR.name());
        assertThat(invalid(chain.time(), List.of(longer))).isEqualTo(RejectionCode.EXPIRY_TOO_FAR.name());
    }

    @Test
    void anIdStaysKnownUntilItsExpiryHoweverManyBlocksPass() {
        Transaction transaction = chain.transaction(SENDER, chain.time().plus(HOUR), OPERATION);
        chain.block(transaction);
        while (chain.time().plus(Duration.ofMinutes(5)).compareTo(transaction.expiry()) <= 0) {
            BlockTime next = chain.time().plus(Duration.ofMinutes(5));
            chain.block(next, List.of(chain.transaction(SENDER, next, OPERATION)));
            assertThat(rejection(chain.time(), transaction)).isEqualTo(RejectionCode.ALREADY_EXECUTED.name());
        }
        assertThat(rejection(transaction.expiry(), transaction)).isEqualTo(RejectionCode.ALREADY_EXECUTED.name());
    }

    @Test
    void expiredTransactionsAreRemovedFromTheState() {

        chain.succeed("a", OPERATION);
        expireAll();
        int atRest = provenEntries();

        int most = 0;
        int known = 0;
        for (int block = 0; block < 300; block++) {
            List<Transaction> transactions = new ArrayList<>();
            for (int i = 0; i < 5; i++) {
                transactions.add(chain.transaction(SENDER, chain.time().plus(MINUTE), OPERATION));
            }
            chain.block(chain.time().plus(MINUTE), transactions);
            most = Math.max(most, provenEntries());
            known = Math.max(known, known());
        }
        assertThat(known).isLessThanOrEqualTo(2 * 5);
        int leaves = 70 + 2;
        assertThat(most).as("one leaf per block").isLessThan(atRest + leaves + known + 1);

        expireAll();
        assertThat(provenEntries()).isEqualTo(atRest);
    }

    /** Lets more time pass than any entry of the window is kept. */
    private void expireAll() {
        BlockTime until = chain.time().plus(HOUR.multipliedBy(2));
        while (until.isAfter(chain.time())) {
            chain.block(chain.time().plus(MINUTE.multipliedBy(10)), List.of());
        }
    }

    @Test
    void aLongExpiryDelaysTheRemovalOfLaterTransactions() {
        BlockTime hour = chain.time().plus(HOUR);
        chain.block(chain.transaction(SENDER, hour, OPERATION));
        List<Transaction> later = new ArrayList<>();
        for (int block = 0; block < 50; block++) {
            Transaction transaction = chain.transaction(SENDER, OPERATION);
            chain.block(transaction);
            later.add(transaction);
        }
        assertThat(known()).isEqualTo(51);

        chain.block(hour.plus(Duration.ofMillis(1)), List.of());
        assertThat(known()).isZero();
        later.forEach(transaction ->
                assertThat(rejection(chain.time(), transaction)).isEqualTo(RejectionCode.EXPIRED.name()));
    }

    @Test
    void eachBlockRetiresABoundedNumberOfIds() {
        int inBlock = 1500;
        for (int block = 0; block < 8; block++) {
            List<Transaction> transactions = new ArrayList<>();
            for (int i = 0; i < inBlock; i++) {
                transactions.add(chain.transaction(SENDER, chain.time().plus(MINUTE), OPERATION));
            }
            chain.block(chain.time().plus(Duration.ofSeconds(1)), transactions);
        }
        BlockTime later = chain.time().plus(HOUR);
        List<Integer> dropped = new ArrayList<>();
        while (known() > 0) {
            int before = known();
            chain.block(later, List.of());
            dropped.add(before - known());
        }

        assertThat(dropped).as("leaves of 1,500 until 4,096 are reached").containsExactly(4500, 4500, 3000);
    }

    @Test
    void anEmptyBlockChangesOnlyTheBlockCountOfItsProposer() {
        chain.succeed("a", OPERATION);
        chain.block(chain.time().plus(HOUR), List.of());
        MerkleState before = chain.copyOfState();

        chain.block();

        Overlay counted = new Overlay(before);
        Production.count(counted, new Epoch(1), new ValidatorIndex(0));
        assertThat(StateChanges.of(before, counted.changes()).over(before).root())
                .isEqualTo(chain.root());
    }

    @Test
    void aNodeWithAnUnreadableIndexAdmitsNothingButJudgesBlocksAsOthersDo() {
        Transaction executed = chain.transaction(SENDER, OPERATION);
        chain.block(executed);
        ReadableState damaged = key -> {
            if (Space.KNOWN_TRANSACTION.isOf(key)) {
                throw new StorageException("bad sector");
            }
            return chain.state().get(key);
        };

        MerkleState state = MerkleState.of(damaged, chain.state().readTree(tree -> tree));
        Transaction fresh = chain.transaction(SENDER, OPERATION);

        assertThat(chain.ledger().checkInclusion(state, chain.time(), fresh).map(Rejection::message))
                .hasValueSatisfying(message -> assertThat(message).contains("another node"));
        assertThat(chain.ledger().execute(state, chain.context(chain.time()), List.of(fresh)))
                .isInstanceOf(Application.Execution.class);
        assertThat(chain.ledger().execute(state, chain.context(chain.time()), List.of(fresh, executed)))
                .isInstanceOfSatisfying(
                        Application.Outcome.Invalid.class,
                        invalid -> assertThat(invalid.rejection().code())
                                .isEqualTo(RejectionCode.ALREADY_EXECUTED.name()));
    }

    /**
     * A pruning store drops it from the index. If it were not listed, a client would be told that it never executed.
     */
    @Test
    void anExpiredTransactionIsListedWhileALaterExpiryHoldsBackItsLeaf() {
        Transaction brief = chain.transaction(SENDER, chain.time().plus(MINUTE), OPERATION);
        chain.block(chain.transaction(SENDER, chain.time().plus(HOUR), OPERATION), brief);
        chain.block(chain.time().plus(MINUTE.multipliedBy(2)), List.of());

        assertThat(TransactionWindow.findListed(chain.state(), Set.of(brief.id())))
                .contains(brief.id());
    }

    private String rejection(BlockTime time, Transaction transaction) {
        return chain.ledger()
                .checkInclusion(chain.state(), time, transaction)
                .map(Rejection::code)
                .orElse("none");
    }

    private String invalid(BlockTime time, List<Transaction> transactions) {
        Outcome outcome = chain.tryBlock(time, transactions);
        return outcome instanceof Outcome.Invalid invalid ? invalid.rejection().code() : "valid";
    }

    /** The store prunes the index: see its {@code RemovalTest}. */
    private int provenEntries() {
        return (int)
                chain.entries().keySet().stream().filter(StateKey::isProven).count();
    }

    /** Number of ids that the transaction index must have: those that a restored node derives. */
    private int known() {
        List<StateKey> derived = new ArrayList<>();
        new DerivedEntries(
                        chain.state(),
                        changes -> derived.addAll(changes.entries().keySet()))
                .add(chain.entries().entrySet().stream()
                        .filter(entry -> Space.WINDOW.isOf(entry.getKey()))
                        .map(entry -> new StateEntry(entry.getKey(), entry.getValue()))
                        .toList());
        return derived.size();
    }
}
