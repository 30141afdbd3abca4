package io.quorate.client;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.application.Applications;
import io.quorate.api.genesis.GenesisFormat;
import io.quorate.apps.decisions.client.AboutDecision;
import io.quorate.crypto.keystore.DevelopmentKeys;
import io.quorate.crypto.signature.Signer;
import io.quorate.modules.decisions.execution.QuorumCalls;
import io.quorate.protocol.codec.StoredForms;
import io.quorate.protocol.receipt.Outcome;
import io.quorate.protocol.types.Receipt;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Verifies the receipts of decisions with nothing but the genesis file. */
class DecisionReceiptsTest {
    private final LedgerChain chain = new LedgerChain();
    private final OfflineVerifier verifier =
            new OfflineVerifier(GenesisFormat.parse(chain.genesisFile, "genesis.json"));

    private String proven(Receipt receipt) {
        Outcome outcome = verifier.verify(StoredForms.encode(receipt), Optional.empty());
        assertThat(outcome).isInstanceOf(Outcome.Proven.class);
        return ReceiptSummary.of(
                (Outcome.Proven) outcome, Applications.modules().schemas());
    }

    /** Adds two blocks: a member registers an instance, and that votes yes on a shared topic. */
    private void vote(DevelopmentKeys member) {
        String instance = member.id() + "/voter";
        Signer key = member.node().signer();
        chain.block(chain.transaction(member.operator().signer(), chain.registration(instance, key)));
        chain.block(chain.transaction(key, QuorumCalls.vote(instance, "upgrade-7", "yes", Optional.of(3))));
    }

    private void decide() {
        vote(DevelopmentKeys.ALICE);
        vote(DevelopmentKeys.BOB);
    }

    @Test
    void aDecisionIsProvenFromItsFirstVoteToItsResult() {
        assertThat(proven(receiptOfAnEmptyChain())).startsWith("there is no decision \"upgrade-7\", as of block 1 ");
        vote(DevelopmentKeys.ALICE);
        assertThat(proven(chain.receipt("decision", "upgrade-7")))
                .startsWith("decision \"upgrade-7\" is OPEN with 1 vote, as of block 3 ");
        vote(DevelopmentKeys.BOB);
        assertThat(proven(chain.receipt("decision", "upgrade-7")))
                .startsWith("decision \"upgrade-7\" is DECIDED: \"yes\" with 2 votes, as of block 5 (")
                .endsWith("finalized by voting power 300 of 300");
    }

    private Receipt receiptOfAnEmptyChain() {
        chain.block();
        return chain.receipt("decision", "upgrade-7");
    }

    @Test
    void aClaimIsMatchedAgainstTheRequestedSubject() {
        decide();
        Receipt.Claim decision = chain.receipt("decision", "upgrade-7").claim();
        Receipt.Claim key = chain.receipt("key", "upgrade-7").claim();

        assertThat(new AboutDecision("upgrade-7").fits(decision)).isTrue();
        assertThat(new AboutDecision("upgrade-8").fits(decision)).isFalse();
        assertThat(new AboutDecision("upgrade-7").fits(key)).isFalse();
        assertThat(new About.Key("upgrade-7").fits(key)).isTrue();
        assertThat(new About.Key("upgrade-7").fits(decision)).isFalse();
    }
}
