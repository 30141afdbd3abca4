package io.quorate.cli.signer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.chain.members.KeyPossession;
import io.quorate.chain.proto.MembersProto.Role;
import io.quorate.chain.staking.KeyProofs;
import io.quorate.cli.CommandResult;
import io.quorate.cli.options.KeyProofFile;
import io.quorate.cli.options.SignerProofFile;
import io.quorate.crypto.keystore.DevelopmentKeys;
import io.quorate.crypto.signature.PublicKey;
import io.quorate.crypto.signature.Signature;
import io.quorate.crypto.signature.SignatureSchemes;
import io.quorate.node.config.Chains;
import io.quorate.node.signer.SignerHome;
import io.quorate.node.signer.SignerServer;
import io.quorate.protocol.types.ChainId;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The commands at a signer's host, with keys in its keystore. */
class SignerCommandTest {
    private static final ChainId CHAIN = Chains.load("local4").chain();
    private static final PublicKey ACCOUNT = DevelopmentKeys.DAVE.operator().publicKey();

    @TempDir
    Path directory;

    private CommandResult signer(String line) {
        return run("signer " + line);
    }

    private CommandResult run(String line) {
        return CommandResult.of((line + " --chain local4 --base-path " + directory).split(" "));
    }

    private PublicKey key(String name) {
        return new SignerHome(directory).publicKey(name);
    }

    private void assertSigned(String name, byte[] statement, Signature signature) {
        assertThat(SignatureSchemes.ed25519().verify(key(name), statement, signature))
                .isTrue();
    }

    @BeforeEach
    void newKey() {
        assertThat(signer("new-key --key-name first").out())
                .contains("peer id: 12D3KooW", "key first: " + key("first"));
    }

    @Test
    void statementsAreSignedAsTheChainExpectsThem() {
        signer("new-key --key-name second");
        signer("prove --for rotation --key-name second --account " + ACCOUNT + " --old-key " + key("first") + " --out "
                + directory.resolve("rotation"));
        signer("prove --for join --key-name first --account " + ACCOUNT + " --out " + directory.resolve("join"));
        signer("prove --for replacement --key-name first --member acme --owner " + ACCOUNT + " --out "
                + directory.resolve("possession"));

        SignerProofFile rotation = SignerProofFile.read(directory.resolve("rotation"));
        byte[] statement = KeyProofs.rotation(CHAIN, ACCOUNT, key("first"), key("second"));
        assertSigned("second", statement, rotation.proof());
        assertSigned("first", statement, rotation.oldProof().orElseThrow());
        assertSigned(
                "first",
                KeyProofs.join(CHAIN, ACCOUNT, key("first")),
                SignerProofFile.read(directory.resolve("join")).proof());
        assertSigned(
                "first",
                KeyPossession.statement("acme", ACCOUNT, Role.CONSENSUS),
                KeyProofFile.read(directory.resolve("possession"), Role.CONSENSUS)
                        .proof());
    }

    @Test
    void aDamagedOrLostJournalIsRefusedUntilTheOperatorNamesAFloor() throws IOException {
        Path journal = directory.resolve("keys/first/journal/current");
        assertThat(signer("recover --key-name first --floor 7/9").err()).contains("there is a journal");
        byte[] bytes = Files.readAllBytes(journal);
        bytes[40] ^= 1;
        Files.write(journal, bytes);
        assertDoesNotStart("is damaged");
        Files.delete(journal);
        assertDoesNotStart("is missing");
        assertThat(signer("new-key --key-name first").err()).contains("has a key first already");

        assertThat(signer("recover --key-name first --floor 7/9").status()).isZero();

        assertThat(run("key protection resume --force --key-name first --round 7/9")
                        .err())
                .contains("its floor is 7/9");
        assertThat(signer("lower-floor --key-name first --epoch 7").err())
                .contains("unknown what this key signed up to epoch 7");
        assertThat(signer("lower-floor --key-name first --epoch 8").out()).contains("signs from epoch 8 on");
    }

    private void assertDoesNotStart(String state) {
        InetSocketAddress any = new InetSocketAddress(InetAddress.getLoopbackAddress(), 0);
        assertThatThrownBy(() -> SignerServer.start(new SignerHome(directory), CHAIN, Set.of(), any, any)
                        .close())
                .hasMessageContainingAll(state, "quorate signer recover");
    }

    @Test
    void anUnknownKeyOrAnEmptyBasePathNamesTheCommandThatHelps() {
        assertThat(signer("lower-floor --key-name frist --epoch 1").err()).contains("see quorate signer show");
        assertThat(CommandResult.of("signer", "show", "--base-path=" + directory)
                        .out())
                .contains("key first");

        String empty = "--base-path=" + directory.resolve("empty");
        assertThat(CommandResult.of("signer", "show", empty).err()).contains("run quorate signer new-key");
        CommandResult.of("signer", "new-key", empty, "--chain=local4", "--key-name=own");
        assertThat(CommandResult.of("signer", "show", empty).out()).contains("key own");
    }

    @Test
    void aNodeNeedsTheSignersPeerIdAndMustBeAValidator() {
        assertThat(CommandResult.of("--chain", "local4", "--tmp", "--signer", "/ip4/127.0.0.1/tcp/30444")
                        .err())
                .contains("add /p2p/PEER_ID", "add --validator");
    }

    @Test
    void aRefusedStartNamesAllProblems() throws IOException {
        assertThat(signer("run --node nobody --port 70000 --passphrase-file missing")
                        .err())
                .hasLineCount(1)
                .contains("3 problems", "--node nobody", "--port", "passphrase file missing");

        signer("new-key --key-name second");
        Files.delete(directory.resolve("keys/first/keystore/consensus.json"));
        Files.writeString(directory.resolve("keys/second/journal/current"), "damaged");
        try (ServerSocket taken = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            String run = "run --listen-addr 127.0.0.1 --prometheus-port 0 --port " + taken.getLocalPort() + " --node "
                    + new SignerHome(directory).peerId();

            assertThat(signer(run).err()).contains("3 problems", "holds no key", "signing journal", "is in use");
        }
    }

    @Test
    void aProofTakesExactlyTheOptionsOfItsPurpose() {
        Path out = directory.resolve("proof");
        String prove = "prove --key-name first --account " + ACCOUNT + " --out " + out;

        assertThat(signer(prove + " --for rotation").err()).contains("add --old-key");
        assertThat(signer(prove + " --for join --member acme").err()).contains("omit --member");
        assertThat(signer(prove + " --for fun").err()).contains("join, rotation or replacement");
        assertThat(out).doesNotExist();
    }

    @Test
    void resumingAtASignerNeedsARound() {
        assertThat(run("key protection resume --key-name first").err()).contains("needs --round");
    }
}
