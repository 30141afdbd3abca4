package io.quorate.cli.keys;

import static io.quorate.system.fuzz.Oracles.decoded;
import static io.quorate.system.fuzz.Oracles.require;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.quorate.api.json.Json;
import io.quorate.chain.proto.MembersProto.Role;
import io.quorate.cli.options.KeyProofFile;
import io.quorate.cli.options.SignerProofFile;
import io.quorate.crypto.hash.Sha256;
import io.quorate.crypto.keystore.DevelopmentKeys;
import io.quorate.crypto.keystore.KeyEntry;
import io.quorate.crypto.keystore.Keystore;
import io.quorate.crypto.keystore.KeystoreException;
import io.quorate.crypto.keystore.Passphrase;
import io.quorate.crypto.keystore.ScryptCost;
import io.quorate.node.errors.OperatorException;
import io.quorate.protocol.codec.SigningBytes;
import io.quorate.protocol.types.BlockId;
import io.quorate.protocol.types.ChainId;
import io.quorate.protocol.types.Round;
import io.quorate.protocol.types.ValidatorIndex;
import io.quorate.protocol.types.View;
import io.quorate.protocol.types.Vote;
import io.quorate.protocol.types.VoteSubject;
import io.quorate.system.fuzz.FuzzTarget;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The files that move with a key: its signing history, its proofs of possession, and the key file itself. */
public final class KeyFilesTarget implements FuzzTarget {
    private static final ChainId CHAIN = new ChainId(Sha256.hash(new byte[0]));
    private static final KeyEntry KEY = DevelopmentKeys.ALICE.consensus();

    private final Keystore keystore;
    private final Path file;
    private final List<byte[]> keyFiles;

    public KeyFilesTarget(Path scratch) throws IOException {
        Path directory = scratch.resolve("keys");
        keystore = Keystore.open(directory, new ScryptCost(16, 1, 1));
        keystore.store("encrypted", KEY, Optional.of(Passphrase.of("a passphrase".toCharArray())));
        keystore.store("input", KEY, Optional.empty());
        file = directory.resolve("input.json");
        keyFiles = List.of(Files.readAllBytes(file), Files.readAllBytes(directory.resolve("encrypted.json")));
    }

    @Override
    public List<byte[]> seeds() {
        List<Vote> votes = Stream.of(
                        VoteSubject.nullify(Round.of(1, 2)),
                        VoteSubject.notarize(Round.of(1, 3), new View(1), new BlockId(CHAIN.hash())))
                .map(subject ->
                        new Vote(subject, new ValidatorIndex(0), KEY.signer().sign(SigningBytes.of(CHAIN, subject))))
                .toList();
        Stream<byte[]> others = Stream.of(
                        new ProtectionFile(CHAIN, Optional.of(KEY.publicKey()), Round.of(1, 1), votes, false).toJson(),
                        Json.of(KeyProofFile.of(KEY.signer(), "alice", KEY.publicKey(), Role.CONSENSUS)),
                        Json.of(SignerProofFile.toJoin(KEY.signer(), CHAIN, KEY.publicKey())))
                .map(json -> json.toString().getBytes(UTF_8));
        return Stream.concat(keyFiles.stream(), others).toList();
    }

    @Override
    public boolean accepts(byte[] input) throws IOException {
        Optional<ProtectionFile> history = decoded(() -> ProtectionFile.parse(input));
        history.ifPresent(read -> require(
                ProtectionFile.parse(read.toJson().toString().getBytes(UTF_8)).equals(read),
                "a signing history is read as it is written"));
        Files.write(file, input);
        // Without the passphrase: a file may ask for seconds of scrypt.
        decoded(
                        KeystoreException.class,
                        () -> keystore.load("input", Optional.empty()).orElseThrow())
                .ifPresent(key -> require(key.publicKey().equals(KEY.publicKey()), "an altered key is refused"));
        return history.isPresent()
                | decoded(
                                KeystoreException.class,
                                () -> keystore.describe("input").orElseThrow())
                        .isPresent()
                | decoded(
                                OperatorException.class,
                                () -> KeyProofFile.read(file, Role.CONSENSUS).message())
                        .isPresent()
                | decoded(OperatorException.class, () -> SignerProofFile.read(file))
                        .isPresent();
    }
}
