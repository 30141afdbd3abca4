package io.quorate.protocol.evidence;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.crypto.hash.Hash;
import io.quorate.crypto.hash.Sha256;
import io.quorate.crypto.merkle.MerkleTree;
import io.quorate.crypto.signature.Signature;
import io.quorate.crypto.signature.SignatureScheme;
import io.quorate.crypto.signature.SignatureSchemes;
import io.quorate.crypto.signature.Signer;
import io.quorate.protocol.codec.SigningBytes;
import io.quorate.protocol.evidence.Forensics.Finding;
import io.quorate.protocol.evidence.Forensics.Report;
import io.quorate.protocol.ingress.VerifiedTransactions;
import io.quorate.protocol.ingress.Verifier;
import io.quorate.protocol.types.Block;
import io.quorate.protocol.types.BlockHeader;
import io.quorate.protocol.types.BlockId;
import io.quorate.protocol.types.BlockTime;
import io.quorate.protocol.types.Certificate;
import io.quorate.protocol.types.ChainId;
import io.quorate.protocol.types.Epoch;
import io.quorate.protocol.types.Height;
import io.quorate.protocol.types.Round;
import io.quorate.protocol.types.Signers;
import io.quorate.protocol.types.Validator;
import io.quorate.protocol.types.ValidatorIndex;
import io.quorate.protocol.types.ValidatorSet;
import io.quorate.protocol.types.View;
import io.quorate.protocol.types.VoteSubject;
import io.quorate.protocol.types.VotingPower;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

/**
 * Forensics finds the validators that made a fork possible from the data of several nodes, and never accuses anybody
 * else: consensus.md, Evidence.
 */
class ForensicsTest {
    private static final SignatureScheme ED25519 = SignatureSchemes.ed25519();
    private static final ChainId CHAIN = new ChainId(Sha256.hash(new byte[] {7}));
    private static final List<Signer> SIGNERS = IntStream.range(0, 4)
            .mapToObj(i -> ED25519.signer(Sha256.hash(new byte[] {(byte) i}).toBytes()))
            .toList();
    private static final ValidatorSet SET = ValidatorSet.of(SIGNERS.stream()
            .map(signer -> new Validator(signer.publicKey(), new VotingPower(1)))
            .toList());
    private static final Verifier VERIFIER = new Verifier(CHAIN, ED25519, ED25519, VerifiedTransactions.NONE);

    private static BlockId id(int block) {
        return new BlockId(Sha256.hash(new byte[] {(byte) block}));
    }

    private static Certificate certificate(VoteSubject subject, int... by) {
        BitSet signers = new BitSet();
        List<Signature> signatures = new ArrayList<>();
        for (int signer : by) {
            signers.set(signer);
            signatures.add(SIGNERS.get(signer).sign(SigningBytes.of(CHAIN, subject)));
        }
        return new Certificate(subject, Signers.of(SET.size(), signers), signatures);
    }

    private static Certificate finalization(long view, int block, int... by) {
        return certificate(VoteSubject.finalize(Round.of(1, view), View.ZERO, id(block)), by);
    }

    private static Certificate nullification(long view, int... by) {
        return certificate(VoteSubject.nullify(Round.of(1, view)), by);
    }

    private static Block block(long height, int kind) {
        return Block.of(
                new BlockHeader(
                        BlockHeader.VERSION,
                        CHAIN,
                        new Epoch(1),
                        new Height(height),
                        id(kind),
                        new ValidatorIndex(0),
                        new BlockTime(1),
                        0,
                        0,
                        Block.bodySize(List.of()),
                        MerkleTree.root(List.of()),
                        Hash.ZERO,
                        Hash.ZERO,
                        Hash.ZERO,
                        Hash.ZERO),
                List.of());
    }

    private static Report examine(Witness... nodes) {
        return Forensics.examine(List.of(nodes), SET, VERIFIER);
    }

    private static List<Signer> named(Report report) {
        return report.findings().stream()
                .map(Finding::validator)
                .map(key -> SIGNERS.stream()
                        .filter(signer -> signer.publicKey().equals(key))
                        .findFirst()
                        .orElseThrow())
                .toList();
    }

    @Test
    void validatorsThatFinalizedAndNullifiedOneViewAreNamed() {
        Report report = examine(new Disk(finalization(3, 1, 0, 1, 2)), new Disk(nullification(3, 1, 2, 3)));
        assertThat(named(report)).containsExactly(SIGNERS.get(1), SIGNERS.get(2));
        assertThat(report.implicatesOneThird()).isTrue();
    }

    @Test
    void validatorsThatNotarizedTwoBlocksOfOneViewAreNamed() {
        Round round = Round.of(1, 9);
        Report report = examine(
                new Disk(certificate(VoteSubject.notarize(round, View.ZERO, id(1)), 0, 1, 3)),
                new Disk(certificate(VoteSubject.notarize(round, View.ZERO, id(2)), 1, 2, 3)));
        assertThat(named(report)).containsExactly(SIGNERS.get(1), SIGNERS.get(3));
        assertThat(report.implicatesOneThird()).isTrue();
    }

    @Test
    void certificatesWithoutAQuorumNameNobody() {
        Report report = examine(new Disk(finalization(3, 1, 0, 1, 2)), new Disk(nullification(3, 1, 2)));
        assertThat(report.findings()).isEmpty();
        assertThat(report.implicatesOneThird()).isFalse();
    }

    @Test
    void nullifyingAfterNotarizingAndEqualCertificatesOfOtherQuorumsAreLegal() {
        Round round = Round.of(1, 2);
        Report report = examine(
                new Disk(
                        certificate(VoteSubject.notarize(round, View.ZERO, id(1)), 0, 1, 2),
                        finalization(3, 4, 0, 1, 2)),
                new Disk(nullification(2, 1, 2, 3), finalization(3, 4, 1, 2, 3)));
        assertThat(report.findings()).isEmpty();
        assertThat(report.implicatesOneThird()).isFalse();
    }

    @Test
    void forgedCertificatesNameNobody() {
        Certificate real = finalization(3, 1, 0, 1, 2);
        Certificate forged = new Certificate(nullification(3, 0, 1, 2).subject(), real.signers(), real.signatures());
        assertThat(examine(new Disk(real), new Disk(forged)).findings()).isEmpty();
    }

    @Test
    void faultsAreFoundOnEveryPageOfCertificates() {
        for (int views : new int[] {127, 128, 255, 256, 257, 700}) {
            List<Certificate> one = new ArrayList<>();
            List<Certificate> other = new ArrayList<>();
            for (long view = 1; view < views; view++) {
                one.add(finalization(view, 1, 0));
                other.add(nullification(view, 3));
            }
            one.add(finalization(views, 1, 0, 1, 2));
            other.add(nullification(views, 1, 2, 3));
            assertThat(named(examine(
                            new Disk(one.toArray(Certificate[]::new)), new Disk(other.toArray(Certificate[]::new)))))
                    .as("%s views", views)
                    .containsExactly(SIGNERS.get(1), SIGNERS.get(2));
        }
    }

    @Test
    void aForkIsReportedAtTheFirstHeightWithDifferentBlocks() {
        List<Block> common =
                IntStream.range(0, 40).mapToObj(height -> block(height, 1)).toList();
        for (int forkHeight = 0; forkHeight < 40; forkHeight++) {
            List<Block> ours = new ArrayList<>(common);
            List<Block> theirs = new ArrayList<>(common.subList(0, Math.min(forkHeight, 37)));
            for (int height = forkHeight; height < 37; height++) {
                theirs.add(block(height, 2));
            }
            Report report = examine(Disk.holding(ours), Disk.holding(theirs));
            if (forkHeight < 37) {
                assertThat(report.forks()).hasSize(1);
                assertThat(report.forks().get(0).ofFirst())
                        .isEqualTo(common.get(forkHeight).id());
                assertThat(report.forks().get(0).ofSecond())
                        .isEqualTo(theirs.get(forkHeight).id());
            } else {
                assertThat(report.forks()).isEmpty();
            }
        }
    }

    @Test
    void aForkIsFoundThoughOneNodeHasPrunedTheHeightsOfTheOther() {
        List<Block> all = LongStream.range(0, 100).mapToObj(i -> block(i, 1)).toList();
        List<Block> other =
                LongStream.range(0, 40).mapToObj(i -> block(i, i < 15 ? 1 : 2)).toList();

        Report report = examine(Disk.holding(all).prunedBelow(80), Disk.holding(other));

        assertThat(report.forks())
                .singleElement()
                .satisfies(fork -> assertThat(fork.height()).isEqualTo(new Height(30)));
        assertThat(examine(Disk.holding(all).prunedBelow(80), Disk.holding(all.subList(0, 40)))
                        .forks())
                .isEmpty();
    }

    /**
     * The data of one node: certificates of epoch 1, and blocks in epochs of ten. The blocks below the oldest are
     * pruned, except for the last one of each epoch.
     */
    private record Disk(List<Certificate> held, List<Block> blocks, Height oldest) implements Witness {
        Disk(Certificate... held) {
            this(List.of(held), List.of(), Height.ZERO);
        }

        static Disk holding(List<Block> blocks) {
            return new Disk(List.of(), blocks, Height.ZERO);
        }

        Disk prunedBelow(long height) {
            return new Disk(held, blocks, new Height(height));
        }

        @Override
        public Optional<Height> head() {
            return blocks.isEmpty()
                    ? Optional.empty()
                    : Optional.of(blocks.get(blocks.size() - 1).height());
        }

        @Override
        public Optional<BlockHeader> header(Height height) {
            return blocks.stream()
                    .filter(block -> block.height().equals(height))
                    .filter(block -> !oldest.isAfter(height) || height.number() % 10 == 0)
                    .map(Block::header)
                    .findFirst();
        }

        @Override
        public Optional<Start> epoch(Epoch epoch) {
            Height last = new Height(10 * (epoch.number() - 1));
            return head().filter(head -> !last.isAfter(head)).map(head -> new Start(last, SET, Optional.empty()));
        }

        @Override
        public List<Certificate> certificates(Round from, int limit) {
            return held.stream()
                    .filter(certificate -> certificate.round().compareTo(from) >= 0)
                    .limit(limit)
                    .toList();
        }
    }
}
