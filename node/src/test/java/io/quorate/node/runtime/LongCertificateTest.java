package io.quorate.node.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.application.Applications;
import io.quorate.crypto.hash.Sha256;
import io.quorate.crypto.signature.SignatureScheme;
import io.quorate.crypto.signature.SignatureSchemes;
import io.quorate.crypto.signature.Signer;
import io.quorate.network.p2p.TestPeer;
import io.quorate.network.p2p.TestPeer.Event;
import io.quorate.network.p2p.connection.MessageCodec;
import io.quorate.node.config.Chains;
import io.quorate.protocol.codec.Limits;
import io.quorate.protocol.codec.SigningBytes;
import io.quorate.protocol.ingress.EpochSets;
import io.quorate.protocol.ingress.VerificationResult;
import io.quorate.protocol.ingress.Verifier;
import io.quorate.protocol.port.BlockStore.Commit;
import io.quorate.protocol.port.SigningJournal.Entry;
import io.quorate.protocol.replica.GenesisBlock;
import io.quorate.protocol.types.Certificate;
import io.quorate.protocol.types.Genesis;
import io.quorate.protocol.types.Message;
import io.quorate.protocol.types.Round;
import io.quorate.protocol.types.Signers;
import io.quorate.protocol.types.VoteSubject;
import io.quorate.protocol.types.VotingPower;
import io.quorate.storage.BasePath;
import io.quorate.storage.blocks.RocksBlockStore;
import io.quorate.storage.journal.FileSigningJournal;
import io.quorate.storage.journal.JournalLimits;
import io.quorate.storage.rocks.RocksLimits;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A real certificate of 100 validators of ML-DSA-65, on real sockets and disks. */
class LongCertificateTest {
    private static final SignatureScheme SCHEME =
            SignatureSchemes.byId("ml-dsa-65").orElseThrow();
    private static final int QUORUM = 67;

    private final List<Signer> keys = IntStream.range(0, 100)
            .mapToObj(i -> SCHEME.signer(Sha256.hash(new byte[i]).toBytes()))
            .toList();
    private final Genesis model = Chains.load("local4-pq");
    private final Genesis genesis = new Genesis(
                    model.chain(),
                    "hundred",
                    true,
                    model.time(),
                    SCHEME.id(),
                    model.delta(),
                    model.blockInterval(),
                    model.epochDuration(),
                    model.limits(),
                    IntStream.range(0, keys.size())
                            .mapToObj(i -> new Genesis.Member(
                                    "v" + i,
                                    keys.get(i).publicKey(),
                                    keys.get(i).publicKey().address(),
                                    new VotingPower(1)))
                            .toList())
            .withModules(Applications.modules().specs());

    @Test
    void longCertificateIsInterleavedWithVotesStoredAndVerified(@TempDir Path directory) throws IOException {
        VoteSubject subject = VoteSubject.nullify(Round.of(1, 1));
        BitSet signers = new BitSet();
        signers.set(0, QUORUM);
        Certificate made = new Certificate(
                subject,
                Signers.of(keys.size(), signers),
                keys.stream()
                        .limit(QUORUM)
                        .map(key -> key.sign(SigningBytes.of(genesis.chain(), subject)))
                        .toList());
        assertThat(made.signatureBytes()).isEqualTo(221_703);

        Certificate read = stored(received(made), directory);

        assertThat(Verifier.of(genesis, SCHEME, SignatureSchemes.ed25519())
                        .certificate(read, EpochSets.of(subject.round().epoch(), genesis.validators())))
                .isInstanceOf(VerificationResult.Accepted.class);
    }

    private Certificate received(Certificate certificate) throws IOException {
        MessageCodec codec = MessageCodec.within(Limits.of(SCHEME));
        List<Message> messages = new ArrayList<>();
        certificate.votes().forEach(vote -> messages.add(new Message.VoteMessage(vote)));
        messages.add(1, new Message.CertificateMessage(certificate));
        try (TestPeer alice = TestPeer.start(1, codec, config -> config);
                TestPeer bob = TestPeer.start(2, codec, config -> config.withBootnodes(List.of(alice.address())))) {
            bob.awaitConnected(alice);
            messages.forEach(message -> bob.network().send(alice.id(), message));
            messages.forEach(message ->
                    alice.await(Event.Received.class, got -> got.message().equals(message)));
            Message got = alice.await(Event.Received.class, any -> any.message() instanceof Message.CertificateMessage)
                    .message();
            return ((Message.CertificateMessage) got).certificate();
        }
    }

    private Certificate stored(Certificate certificate, Path directory) {
        Commit first =
                GenesisBlock.of(genesis, Applications.modules().chain(genesis, SCHEME, SignatureSchemes.ed25519()));
        List<Entry> recovered = new ArrayList<>();
        try (BasePath base = BasePath.open(directory)) {
            try (FileSigningJournal journal = journal(base);
                    RocksBlockStore store = store(base)) {
                journal.recover(recovered::add);
                journal.append(new Entry.Held(certificate));
                journal.sync();
                store.commit(new Commit(
                        first.block(),
                        first.results(),
                        first.changes(),
                        first.events(),
                        first.finalization(),
                        first.next(),
                        List.of(certificate)));
                store.sync();
            }
            try (FileSigningJournal journal = journal(base);
                    RocksBlockStore store = store(base)) {
                journal.recover(recovered::add);
                assertThat(recovered).containsExactly(new Entry.Held(certificate));
                return store.certificates(certificate.round(), 1).get(0);
            }
        }
    }

    private FileSigningJournal journal(BasePath base) {
        return FileSigningJournal.open(base, genesis.chain(), JournalLimits.DEFAULT);
    }

    private RocksBlockStore store(BasePath base) {
        return RocksBlockStore.open(base, genesis.chain(), RocksLimits.SMALL);
    }
}
