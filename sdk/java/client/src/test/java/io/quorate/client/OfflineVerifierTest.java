package io.quorate.client;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.application.Applications;
import io.quorate.api.genesis.GenesisFormat;
import io.quorate.chain.module.Operation;
import io.quorate.chain.staking.StakingCalls;
import io.quorate.crypto.keystore.DevelopmentKeys;
import io.quorate.crypto.signature.Signer;
import io.quorate.modules.values.KvCalls;
import io.quorate.protocol.codec.StoredForms;
import io.quorate.protocol.receipt.Check;
import io.quorate.protocol.receipt.Outcome;
import io.quorate.protocol.receipt.TrustedBlock;
import io.quorate.protocol.types.Bytes;
import io.quorate.protocol.types.Genesis;
import io.quorate.protocol.types.Height;
import io.quorate.protocol.types.Receipt;
import io.quorate.protocol.types.Transaction;
import io.quorate.protocol.types.TransactionResult;
import io.quorate.protocol.types.Validator;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Verifies receipts of the ledger with nothing but the genesis file. */
class OfflineVerifierTest {
    private static final Signer ALICE = DevelopmentKeys.ALICE.operator().signer();
    private static final Signer BOB = DevelopmentKeys.BOB.operator().signer();

    private final LedgerChain chain = new LedgerChain();
    private final OfflineVerifier verifier =
            new OfflineVerifier(GenesisFormat.parse(chain.genesisFile, "genesis.json"));

    private String proven(Receipt receipt) {
        Outcome outcome = verifier.verify(StoredForms.encode(receipt), Optional.empty());
        assertThat(outcome).isInstanceOf(Outcome.Proven.class);
        return ReceiptSummary.of(
                (Outcome.Proven) outcome, Applications.modules().schemas());
    }

    private void writeInFourBlocks() {
        for (String value : List.of("a", "b", "c", "yes")) {
            chain.block(chain.transaction(ALICE, KvCalls.put("alice/k", Bytes.ofText(value))));
        }
    }

    @Test
    void aKeyAndAnInstanceAreProven() {
        chain.block(chain.transaction(
                ALICE,
                chain.registration("alice/a", DevelopmentKeys.EVE.operator().signer()),
                KvCalls.put("alice/colour", Bytes.ofText("bl\u00fce"))));

        assertThat(proven(chain.receipt("key", "alice/colour")))
                .startsWith("key \"alice/colour\" has the value \"bl\u00fce\"");
        assertThat(proven(chain.receipt("key", "alice/colours"))).startsWith("there is no key \"alice/colours\"");
        assertThat(proven(chain.receipt("members/instances", "alice/a")))
                .contains("alice/a")
                .doesNotStartWith("there is no");
        assertThat(proven(chain.receipt("members/instances", "alice/b"))).startsWith("there is no");
    }

    @Test
    void aTransactionIsProvenToHaveSucceededOrFailed() {
        Operation put = KvCalls.put("alice/k", Bytes.ofText("v"));
        Transaction good = chain.transaction(ALICE, put);
        Transaction bad = chain.transaction(BOB, put);
        List<TransactionResult> results = chain.block(good, bad);

        assertThat(results.get(1)).isInstanceOf(TransactionResult.Failed.class);
        assertThat(proven(chain.receipt(good.id())))
                .startsWith("transaction " + good.id() + " was executed and succeeded");
        assertThat(proven(chain.receipt(bad.id())))
                .startsWith("transaction " + bad.id() + " failed with NOT_OWNER (operation 0: ");
    }

    @Test
    void changesOfTheValidatorSetAreFollowedFromGenesis() {
        writeInFourBlocks();
        List<DevelopmentKeys> joining = List.of(DevelopmentKeys.DAVE, DevelopmentKeys.EVE, DevelopmentKeys.FERDIE);
        chain.admit(100, joining.toArray(DevelopmentKeys[]::new));
        List<DevelopmentKeys> leaving = List.of(DevelopmentKeys.ALICE, DevelopmentKeys.BOB, DevelopmentKeys.CHARLIE);
        for (int i = 0; i < 3; i++) {
            chain.block(chain.transaction(joining.get(i).operator().signer(), chain.join(joining.get(i))));
            chain.endEpoch();
            chain.block(chain.transaction(leaving.get(i).operator().signer(), StakingCalls.leave()));
            chain.endEpoch();
        }
        chain.endEpoch();
        assertThat(chain.set().validators())
                .extracting(Validator::key)
                .containsExactlyInAnyOrderElementsOf(joining.stream()
                        .map(keys -> keys.consensus().publicKey())
                        .toList());
        chain.block();

        Receipt receipt = chain.receipt("key", "alice/k");

        assertThat(receipt.steps()).as("nobody of the first set is left").hasSizeGreaterThan(1);
        assertThat(receipt.last().header().epoch().number()).isEqualTo(8);
        assertThat(proven(receipt)).startsWith("key \"alice/k\" has the value \"yes\"");
    }

    @Test
    void aHundredEpochsWithTheSameSetNeedOneStep() {
        writeInFourBlocks();
        for (int i = 0; i < 100; i++) {
            chain.endEpoch();
        }
        chain.block();

        Receipt receipt = chain.receipt("key", "alice/k");

        assertThat(receipt.steps()).hasSize(1);
        proven(receipt);
    }

    @Test
    void aReceiptFromAPinIsVerifiedOnlyWithThePin() {
        writeInFourBlocks();
        chain.endEpoch();
        chain.block();
        TrustedBlock trustedBlock = new TrustedBlock(
                new Height(2), chain.store.block(new Height(2)).orElseThrow().id());
        Receipt receipt = chain.receipt("key", "alice/k", Optional.of(trustedBlock.height()));

        assertThat(verifier.verify(receipt, Optional.of(trustedBlock)))
                .isInstanceOfSatisfying(
                        Outcome.Proven.class,
                        proven -> assertThat(proven.pinned()).isTrue());
        assertThat(verifier.verify(StoredForms.encode(receipt), Optional.empty()))
                .isInstanceOfSatisfying(
                        Outcome.Unproven.class,
                        refused -> assertThat(refused.check()).isEqualTo(Check.START));
    }

    @Test
    void aReceiptOfAnAlmostIdenticalGenesisIsRefused() {
        writeInFourBlocks();
        String other =
                new String(chain.genesisFile, StandardCharsets.UTF_8).replace("\"age\" : true", "\"age\" : false");
        Genesis foreign = GenesisFormat.parse(other.getBytes(StandardCharsets.UTF_8), "with one other setting");

        assertThat(new OfflineVerifier(foreign).verify(chain.receipt("key", "alice/k"), Optional.empty()))
                .isInstanceOfSatisfying(
                        Outcome.Unproven.class,
                        refused -> assertThat(refused.check()).isEqualTo(Check.CHAIN));
    }
}
