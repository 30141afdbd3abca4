package io.quorate.apps.approvals.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.chain.module.Encoding;
import io.quorate.crypto.hash.Hash;
import io.quorate.crypto.hash.Sha256;
import io.quorate.crypto.signature.SignatureSchemes;
import io.quorate.modules.approvals.PolicyVersion;
import io.quorate.modules.statements.VoterKey;
import io.quorate.node.errors.OperatorException;
import io.quorate.protocol.types.ChainId;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** policies.md, The policy file: keys as people have them, and the version that results. */
class PolicyFileTest {
    private static final ChainId CHAIN = new ChainId(Hash.ZERO);
    private static final String RSA = "ssh-rsa AAAAB3NzaC1yc2EAAAADAQAB";

    @TempDir
    Path directory;

    private final List<String> warnings = new ArrayList<>();

    private static VoterKey key(String name) {
        return VoterKey.of(SignatureSchemes.ed25519()
                .signer(Sha256.hash(Encoding.utf8(name)).toBytes())
                .publicKey());
    }

    private List<VoterKey> read(String source, String... lines) throws IOException {
        Files.writeString(directory.resolve("keys"), String.join("\r\n", lines));
        return new PublicKeys(directory, warnings::add).read(source);
    }

    private PolicyVersion version(String toml) throws IOException {
        Files.writeString(directory.resolve("ann.pub"), key("ann") + " ann@laptop\n");
        Path file = Files.writeString(
                directory.resolve("policy.toml"),
                toml.replace("BEN", key("ben").toString())
                        .replace("BEA", key("bea").toString())
                        .replace("CI", key("ci").toString()));
        return PolicyFile.read(file, warnings::add).build(CHAIN, "acme/releases", Optional.empty());
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "KEY",
                "KEY ann@laptop",
                "  KEY\ta comment with \"one quote",
                "restrict,from=\"10.0.0.1,10.0.0.2\" KEY ann",
                "command=\"echo \\\"ssh-rsa AAAA\\\" cert-authority\" KEY",
                "no-pty KEY",
                "ann@example.org KEY",
                "ann@example.org,ann@example.com namespaces=\"git,file\" KEY"
            })
    void aLineIsReadInEachOfItsFormsFromAFileAndByItself(String form) throws IOException {
        String line = form.replace("KEY", key("ann").toString());

        assertThat(read("keys", "# a comment", "", line)).containsExactly(key("ann"));
        assertThat(read(line)).containsExactly(key("ann"));
        assertThat(warnings).isEmpty();
    }

    @Test
    void ofGitHubsKeysThoseThatAreNotAcceptedAreLeftOutWithTheirCause() throws IOException {
        assertThat(read("keys", key("ann").toString(), RSA, key("spare").toString()))
                .containsExactly(key("ann"), key("spare"));
        assertThat(warnings).singleElement().asString().contains("line 2: RSA keys are not accepted");
    }

    @Test
    void theKeysOfSeveralPrincipalsNeverBecomeThoseOfOnePerson() throws IOException {
        String[] signers = {"ann@example.org " + key("ann"), "ben@example.org namespaces=\"git\" " + key("ben")};

        assertThatThrownBy(() -> read("keys", signers)).hasMessageContaining("keys#PRINCIPAL");
        assertThat(read("keys#ben@example.org", signers)).containsExactly(key("ben"));
        assertThatThrownBy(() -> read("keys#eve", signers)).hasMessageContaining("has no key of \"eve\"");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "cert-authority KEY|certificate authority",
                "ann valid-before=\"20300101\" KEY|no period of validity",
                "restrict,no-touch-required KEY|without being touched",
                "ecdsa-sha2-nistp384 AAAAE2Vj|only SSH keys of the types",
                "ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAA|malformed",
                "ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAA|damaged",
                "-----BEGIN OPENSSH PRIVATE KEY-----|this is a private key",
                "---- BEGIN SSH2 PUBLIC KEY ----|ssh-keygen -i",
                "Not Found|this is no public key"
            })
    void aRefusedKeyGetsItsOwnCause(String line, String cause) {
        assertThatThrownBy(() -> read(
                        "keys",
                        line.replace(
                                "KEY", line.contains("--") ? "KEY" : key("ann").toString())))
                .isInstanceOf(OperatorException.class)
                .hasMessageContaining(cause);
    }

    @Test
    void aFileAndOptionsWithTheSameContentHaveTheSamePin() throws IOException {
        PolicyVersion fromFile = version("""
                min-groups = 2
                [groups]
                security = ["bank/bea"]
                [people]
                "bank/ben" = ["BEN"]
                "bank/bea" = "BEA"
                "acme/ann" = "ann.pub"
                [requesters]
                "acme/ci" = "CI"
                """);
        PolicyDraft draft = new PolicyDraft();
        draft.addRequester("acme/ci", List.of(key("ci")));
        draft.addPerson("acme/ann", List.of(key("ann")));
        draft.addPerson("bank/bea", List.of(key("bea")));
        draft.addPerson("bank/ben", List.of(key("ben")));
        draft.group("security", List.of("bank/bea"));
        draft.minGroups(2);

        assertThat(fromFile.message().getGroupsList())
                .map(group -> group.getName() + " of " + group.getMember())
                .containsExactly("acme of acme", "bank of bank", "security of bank");
        assertThat(fromFile.pin().toHex())
                .as("compatibility.md: a file keeps its pin")
                .isEqualTo("c94fe3ad4a09d69ddc3c2d4cf62f12bb107fc6f9c225d1b8a8ecfcea7f925bf0");
        assertThat(draft.build(CHAIN, "acme/releases", Optional.empty()).pin()).isEqualTo(fromFile.pin());
        assertThat(PolicyDraft.of(fromFile)
                        .build(CHAIN, "acme/releases", Optional.empty())
                        .pin())
                .isEqualTo(fromFile.pin());
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            value = {
                "min-group = 2|did you mean \"min-groups\"",
                "min-groups = '2'|must be a whole number",
                "min-groups = 123456789012|min-groups is out of range",
                "min-groups = 3|1 to all of the 2 groups",
                "min-groups = 2;amendment-groups = 1|at least as many groups as a request",
                "per-group = 2|the smallest group",
                "groups = {both = ['acme/ann', 'bank/ben']}|a group belongs to one member",
                "groups = {x = ['acme/eve']}|none of the policy's people",
                "min-groups =|not valid TOML"
            })
    void aMistakeInTheFileIsNamed(String setting, String error) {
        assertThatThrownBy(() -> version(setting.replace(';', '\n')
                        + "\n[people]\n'acme/ann' = 'ann.pub'\n'bank/ben' = 'BEN'\n[requesters]\n'acme/ci' = 'CI'\n"))
                .isInstanceOf(OperatorException.class)
                .hasMessageContaining(error);
    }

    @Test
    void allWrongSettingsAndKeysAreNamedAtOnce() {
        assertThatThrownBy(() -> version("min-group = 2\nper-group = 'x'\n[people]\n'a/b' = 'b.pub'\n'a/c' = 'c.pub'"))
                .hasMessageContainingAll("4 problems", "min-group", "per-group", "b.pub", "c.pub");
    }
}
