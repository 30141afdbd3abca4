package io.quorate.chain;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.chain.members.MemberRegistry;
import io.quorate.chain.module.Operation;
import io.quorate.chain.staking.StakingCalls;
import io.quorate.crypto.hash.Sha256;
import io.quorate.crypto.keystore.DevelopmentKeys;
import io.quorate.crypto.signature.PublicKey;
import io.quorate.crypto.signature.Signature;
import io.quorate.crypto.signature.SignatureScheme;
import io.quorate.crypto.signature.SignatureSchemes;
import io.quorate.crypto.signature.Signer;
import io.quorate.protocol.codec.Limits;
import io.quorate.protocol.ingress.VerificationResult;
import io.quorate.protocol.ingress.Verifier;
import io.quorate.protocol.port.Application.Outcome;
import io.quorate.protocol.types.BlockId;
import io.quorate.protocol.types.BlockTime;
import io.quorate.protocol.types.Certificate;
import io.quorate.protocol.types.Evidence;
import io.quorate.protocol.types.Genesis;
import io.quorate.protocol.types.Round;
import io.quorate.protocol.types.Signers;
import io.quorate.protocol.types.Transaction;
import io.quorate.protocol.types.TransactionResult;
import io.quorate.protocol.types.ValidatorSet;
import io.quorate.protocol.types.View;
import io.quorate.protocol.types.VoteSubject;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Collections;
import java.util.HexFormat;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** signatures.md, Accounts and transactions. */
class LongKeysTest {
    private static final SignatureScheme HYBRID = scheme("ed25519+ml-dsa-65");
    private static final Signer ANNA = DevelopmentKeys.ALICE.operator(HYBRID).signer();
    private static final Genesis GENESIS = MemberChain.genesis(true, List.of(MemberChain.founder("a", 10)));
    private static final byte[] LEAVE = StakingCalls.leave().encode();

    private static SignatureScheme scheme(String name) {
        return SignatureSchemes.byId(name).orElseThrow();
    }

    private static Transaction signed(Signer signer, byte[] operation) {
        Transaction.Draft draft = new Transaction.Draft(
                GENESIS.chain(), signer.publicKey(), new Transaction.Salt(1, 2), new BlockTime(3), List.of(operation));
        return draft.signed(signer.sign(draft.signingBytes()));
    }

    private static boolean accepts(SignatureScheme votes, byte[] bytes) {
        Transaction transaction;
        try {
            transaction = Transaction.fromBytes(bytes);
        } catch (IllegalArgumentException malformed) {
            return false;
        }
        return Verifier.of(GENESIS, votes, SignatureSchemes.ed25519()).transaction(transaction)
                instanceof VerificationResult.Accepted<?>;
    }

    @Test
    void aChainAcceptsEd25519AndItsOwnSchemeOnly() {
        for (String sender : SignatureSchemes.IDS) {
            byte[] bytes = signed(DevelopmentKeys.BOB.operator(scheme(sender)).signer(), LEAVE)
                    .bytes();
            for (String chain : SignatureSchemes.IDS) {
                assertThat(accepts(scheme(chain), bytes))
                        .as("%s on %s", sender, chain)
                        .isEqualTo(sender.equals("ed25519") || sender.equals(chain));
            }
        }
    }

    @Test
    void theBytesAndTheAddressAreAsDocumented() {
        String key = ANNA.publicKey().toHex();
        Transaction transaction = signed(ANNA, new byte[] {9});
        HexFormat hex = HexFormat.of();

        assertThat(hex.formatHex(transaction.bytes()))
                .isEqualTo(
                        "0afc0f" + "0a20" + hex.formatHex(GENESIS.chain().hash().toBytes()) + "12c00f" + key + "1a10"
                                + "00000000000000010000000000000002" + "2003" + "2a0109" + "12ad1a"
                                + hex.formatHex(transaction.signature().toBytes()));
        assertThat(transaction.sender().toHex())
                .isEqualTo("07c0"
                        + hex.formatHex(Sha256.hash(
                                        "quorate.address.v1".getBytes(StandardCharsets.US_ASCII),
                                        ANNA.publicKey().toBytes())
                                .toBytes()));
    }

    @Test
    void changedShortenedAndLengthenedTransactionsAreRefused() {
        byte[] bytes = signed(ANNA, LEAVE).bytes();
        for (int at = 0; at < bytes.length; at += at < 100 ? 1 : 7) {
            byte[] changed = bytes.clone();
            changed[at] ^= (byte) (1 << (at % 8));
            assertThat(accepts(HYBRID, changed)).as("byte %d", at).isFalse();
            assertThat(accepts(HYBRID, Arrays.copyOf(bytes, at)))
                    .as("%d bytes", at)
                    .isFalse();
            assertThat(accepts(HYBRID, Arrays.copyOf(bytes, bytes.length + 1 + at)))
                    .as("%d more", 1 + at)
                    .isFalse();
        }
    }

    /** The ledger checks no signature here, as if the attacker could sign for each Ed25519 key. */
    @Test
    void noEd25519KeyActsForALongKey() {
        MemberChain chain = MemberChain.of(10);
        PublicKey key = ANNA.publicKey();
        Operation write = MemberChain.write("a/note");
        chain.plant(state -> new MemberRegistry(state, event -> {}).registerInstance("a/anna", key, List.of("")));

        for (byte[] forged : List.of(
                Arrays.copyOf(key.toBytes(), 32),
                Arrays.copyOfRange(key.address().toBytes(), 2, 34))) {
            assertThat(chain.outcome(List.of(chain.transaction(PublicKey.of(forged), write))))
                    .isInstanceOf(Outcome.Invalid.class);
        }
        assertThatThrownBy(() -> chain.transaction(key.address(), write)).hasMessageContaining("34 bytes");
        assertThat(chain.apply(key, write)).isInstanceOf(TransactionResult.Ok.class);
    }

    @ParameterizedTest
    @ValueSource(strings = {"ml-dsa-65", "falcon-1024", "ed25519+ml-dsa-65", "ed25519+falcon-1024"})
    void theLongestEvidenceFitsWithALongKey(String name) {
        SignatureScheme votes = scheme(name);
        BitSet all = new BitSet();
        all.set(0, ValidatorSet.LIMIT);
        Signers signers = Signers.of(ValidatorSet.LIMIT, all);
        List<Signature> signatures =
                Collections.nCopies(ValidatorSet.LIMIT, Signature.of(new byte[votes.signatureLength()]));
        Round round = Round.of(1L << 62, 1L << 62);
        List<Certificate> both = Stream.of(1, 2)
                .map(i -> VoteSubject.notarize(round, new View(1L << 61), new BlockId(Sha256.hash(new byte[i]))))
                .sorted()
                .map(subject -> new Certificate(subject, signers, signatures))
                .toList();
        byte[] operation = new Chain(GENESIS, List.of(), votes, SignatureSchemes.ed25519(), ModuleErrors.IGNORE)
                .evidenceOperation(new Evidence.ConflictingCertificates(both.get(0), both.get(1)));

        assertThat(signed(DevelopmentKeys.BOB.operator(votes).signer(), operation)
                        .size())
                .isLessThanOrEqualTo(Limits.evidenceTransaction(votes));
    }
}
