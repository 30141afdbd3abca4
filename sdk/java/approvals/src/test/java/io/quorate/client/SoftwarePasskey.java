package io.quorate.client;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.quorate.crypto.hash.Sha256;
import io.quorate.crypto.ssh.SshPublicKey;
import io.quorate.crypto.ssh.SshSignature;
import io.quorate.modules.statements.StatementText;
import io.quorate.modules.statements.VoteSignature;
import io.quorate.modules.statements.VoterKey;
import java.io.ByteArrayOutputStream;
import java.math.BigInteger;
import java.nio.ByteBuffer;
import java.util.Base64;
import java.util.stream.Stream;
import org.bouncycastle.crypto.digests.SHA256Digest;
import org.bouncycastle.crypto.digests.SHA512Digest;
import org.bouncycastle.crypto.ec.CustomNamedCurves;
import org.bouncycastle.crypto.params.ECDomainParameters;
import org.bouncycastle.crypto.params.ECPrivateKeyParameters;
import org.bouncycastle.crypto.signers.ECDSASigner;
import org.bouncycastle.crypto.signers.HMacDSAKCalculator;

/**
 * Signs as a browser does with a passkey (encodings.md, Passkeys), but deterministically. The secret follows from the
 * name.
 */
public record SoftwarePasskey(String name, String host) {
    private static final String TYPE = "sk-ecdsa-sha2-nistp256@openssh.com";
    private static final ECDomainParameters CURVE = new ECDomainParameters(CustomNamedCurves.getByName("secp256r1"));

    public VoterKey key() {
        return new VoterKey.Ssh(SshPublicKey.decode(blob()));
    }

    public VoteSignature sign(StatementText statement) {
        byte[] text = statement.toBytes();
        byte[] digest = new byte[64];
        SHA512Digest sha512 = new SHA512Digest();
        sha512.update(text, 0, text.length);
        sha512.doFinal(digest, 0);
        byte[] purpose = join(string(VoteSignature.NAMESPACE), string(""), string("sha512"));
        byte[] data = join("SSHSIG".getBytes(UTF_8), purpose, string(digest));
        String origin = "https://" + host;
        String clientData = "{\"type\":\"webauthn.get\",\"challenge\":\""
                + Base64.getUrlEncoder().withoutPadding().encodeToString(data) + "\",\"origin\":\"" + origin
                + "\",\"crossOrigin\":false}";
        byte[] flagsAndCounter = {0x05, 0, 0, 0, 0};
        ECDSASigner signer = new ECDSASigner(new HMacDSAKCalculator(new SHA256Digest()));
        signer.init(true, new ECPrivateKeyParameters(secret(), CURVE));
        BigInteger[] value = signer.generateSignature(
                hash(join(hash(host.getBytes(UTF_8)), flagsAndCounter, hash(clientData.getBytes(UTF_8)))));
        byte[] signature = join(
                string("webauthn-" + TYPE),
                string(join(string(value[0].toByteArray()), string(value[1].toByteArray()))),
                flagsAndCounter,
                string(origin),
                string(clientData),
                string(""));
        return new VoteSignature.Ssh(SshSignature.decode(
                join("SSHSIG".getBytes(UTF_8), new byte[] {0, 0, 0, 1}, string(blob()), purpose, string(signature))));
    }

    private BigInteger secret() {
        return new BigInteger(1, hash(name.getBytes(UTF_8))).mod(CURVE.getN());
    }

    private byte[] blob() {
        return join(
                string(TYPE),
                string("nistp256"),
                string(CURVE.getG().multiply(secret()).getEncoded(false)),
                string(host));
    }

    private static byte[] hash(byte[] bytes) {
        return Sha256.hash(bytes).toBytes();
    }

    private static byte[] string(String text) {
        return string(text.getBytes(UTF_8));
    }

    private static byte[] string(byte[] bytes) {
        return ByteBuffer.allocate(4 + bytes.length)
                .putInt(bytes.length)
                .put(bytes)
                .array();
    }

    private static byte[] join(byte[]... parts) {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        Stream.of(parts).forEach(out::writeBytes);
        return out.toByteArray();
    }
}
