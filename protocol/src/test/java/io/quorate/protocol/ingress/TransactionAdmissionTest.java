package io.quorate.protocol.ingress;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.crypto.hash.Hash;
import io.quorate.crypto.signature.SignatureSchemes;
import io.quorate.crypto.signature.Signer;
import io.quorate.protocol.Samples;
import io.quorate.protocol.ingress.CheckedTransactions.State;
import io.quorate.protocol.port.Application.Share;
import io.quorate.protocol.types.BlockTime;
import io.quorate.protocol.types.ChainId;
import io.quorate.protocol.types.Rejection;
import io.quorate.protocol.types.Transaction;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** consensus.md, Admission: who pays for checking a transaction. */
class TransactionAdmissionTest {
    private static final ChainId CHAIN = new ChainId(Hash.ZERO);
    private static final Signer KEY = SignatureSchemes.ed25519().signer(new byte[32]);
    private static final Optional<Rejection> NO = Optional.of(new Rejection("NO", "refused by the test"));

    private final List<String> charged = new ArrayList<>();
    private Optional<Share> share = Optional.of(new Share("acme", Share.Kind.GENERAL));
    private Optional<Rejection> refused = Optional.empty();
    private Optional<Rejection> withheld = Optional.empty();
    private boolean hasTimeLeft = true;
    private int decoded;

    private final TransactionAdmission admission = new TransactionAdmission(
            new Verifier(CHAIN, SignatureSchemes.ed25519(), SignatureSchemes.ed25519(), VerifiedTransactions.NONE),
            new TransactionCheck() {
                @Override
                public Optional<Rejection> checkInclusion(Transaction transaction, BlockTime now) {
                    return refused;
                }

                @Override
                public Optional<Share> share(Transaction transaction) {
                    return share;
                }

                @Override
                public Optional<Rejection> checkAdmission(Transaction transaction) {
                    decoded++;
                    return withheld;
                }
            });

    private final AdmissionMeter meter = new AdmissionMeter() {
        @Override
        public boolean hasTimeLeft(Share signer) {
            return hasTimeLeft;
        }

        @Override
        public void chargeSigner(Share signer) {
            charged.add(signer.member());
        }

        @Override
        public void chargePeer() {
            charged.add("peer");
        }
    };

    private static Transaction signed() {
        Transaction.Draft draft = new Transaction.Draft(
                CHAIN, KEY.publicKey(), new Transaction.Salt(0, 0), new BlockTime(1_000), List.of(new byte[1]));
        return draft.signed(KEY.sign(draft.signingBytes()));
    }

    private static Transaction forged() {
        return Samples.unsigned(KEY.publicKey(), 0, 1);
    }

    private boolean isAdmitted(Transaction transaction) {
        return admission.admit(List.of(transaction), BlockTime.EPOCH, meter)
                        instanceof VerificationResult.Accepted<Input.Content.NewTransactions> accepted
                && !accepted.verified().value().transactions().isEmpty();
    }

    @Test
    void theSignerPaysOnceAndACopyIsNotDecodedAgain() {
        assertThat(isAdmitted(signed())).isTrue();
        assertThat(isAdmitted(signed())).isTrue();

        assertThat(charged).containsExactly("acme", "peer");
        assertThat(decoded).isEqualTo(1);
    }

    @Test
    void whoeverRepeatsAWithheldTransactionPaysUntilItIsAdmitted() {
        withheld = NO;
        assertThat(isAdmitted(signed())).isFalse();
        assertThat(isAdmitted(signed())).isFalse();
        withheld = Optional.empty();
        assertThat(isAdmitted(signed())).isTrue();

        assertThat(charged).containsExactly("acme", "peer", "acme");
    }

    @Test
    void aForgeryCostsOnlyThePeerAndDoesNotKeepTheOriginalOut() {
        assertThat(forged().id()).isEqualTo(signed().id());

        assertThat(admission.admit(List.of(forged()), BlockTime.EPOCH, meter))
                .isInstanceOf(VerificationResult.Invalid.class);
        assertThat(isAdmitted(signed())).isTrue();
        assertThat(isAdmitted(forged())).isFalse();

        assertThat(charged).containsExactly("peer", "acme", "peer");
    }

    @Test
    void transactionThatTheStateRefusesIsNeitherVerifiedNorAFault() {
        refused = NO;

        assertThat(admission.admit(List.of(forged()), BlockTime.EPOCH, meter))
                .isInstanceOf(VerificationResult.Accepted.class);

        assertThat(charged).containsExactly("peer");
        assertThat(decoded).isZero();
    }

    @Test
    void signerOverItsCpuShareGetsNoNewTransactionsChecked() {
        hasTimeLeft = false;
        assertThat(isAdmitted(signed())).isFalse();
        assertThat(decoded).isZero();

        hasTimeLeft = true;
        assertThat(isAdmitted(signed())).isTrue();
    }

    @Test
    void aKeyThatIsRevokedDuringTheChecksIsNotAdmitted() {
        share = Optional.empty();
        assertThat(isAdmitted(signed())).isFalse();

        assertThat(charged).containsExactly("peer");
    }

    @Test
    void aMemberCannotMakeTheNodeForgetAnothersTransaction() {
        CheckedTransactions checked = new CheckedTransactions();
        checked.put(signed().id(), "acme", State.ADMITTED);

        for (int i = 1; i <= CheckedTransactions.CAPACITY; i++) {
            checked.put(Samples.unsigned(KEY.publicKey(), i, 1).id(), "mallory", State.WITHHELD);
        }

        assertThat(checked.get(signed().id())).isEqualTo(State.ADMITTED);
        assertThat(checked.get(Samples.unsigned(KEY.publicKey(), 1, 1).id())).isEqualTo(State.NEW);
    }
}
