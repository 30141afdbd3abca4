package io.quorate.network.http;

import io.quorate.crypto.hash.Sha256;
import io.quorate.crypto.keystore.PrivateFile;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.KeyStore;
import java.security.PublicKey;
import java.security.Signature;
import java.security.cert.Certificate;
import java.security.cert.CertificateFactory;
import java.security.spec.PKCS8EncodedKeySpec;
import java.time.Duration;
import java.time.Instant;
import java.util.Base64;
import java.util.Date;
import java.util.List;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import org.bouncycastle.asn1.ASN1Encodable;
import org.bouncycastle.asn1.ASN1Integer;
import org.bouncycastle.asn1.DERBitString;
import org.bouncycastle.asn1.DERSequence;
import org.bouncycastle.asn1.x500.X500Name;
import org.bouncycastle.asn1.x509.AlgorithmIdentifier;
import org.bouncycastle.asn1.x509.AuthorityKeyIdentifier;
import org.bouncycastle.asn1.x509.BasicConstraints;
import org.bouncycastle.asn1.x509.Extension;
import org.bouncycastle.asn1.x509.Extensions;
import org.bouncycastle.asn1.x509.GeneralName;
import org.bouncycastle.asn1.x509.GeneralNames;
import org.bouncycastle.asn1.x509.KeyUsage;
import org.bouncycastle.asn1.x509.SubjectKeyIdentifier;
import org.bouncycastle.asn1.x509.SubjectPublicKeyInfo;
import org.bouncycastle.asn1.x509.TBSCertificate;
import org.bouncycastle.asn1.x509.Time;
import org.bouncycastle.asn1.x509.V3TBSCertificateGenerator;
import org.bouncycastle.asn1.x9.X9ObjectIdentifiers;

/** A private certificate authority, which writes PEM files into a directory. They pass the strict checks of Python. */
public final class TestAuthority {
    private static final AlgorithmIdentifier ALGORITHM = new AlgorithmIdentifier(X9ObjectIdentifiers.ecdsa_with_SHA256);
    private static final Duration VALIDITY = Duration.ofDays(30);

    private final Path directory;
    private final String name;
    private final KeyPair keys = KeyPairGenerator.getInstance("EC").generateKeyPair();
    private long serial;

    public TestAuthority(Path directory, String name) throws GeneralSecurityException, IOException {
        this.directory = directory;
        this.name = name;
        Extension[] authority = {
            Extension.create(Extension.basicConstraints, true, new BasicConstraints(true)),
            Extension.create(Extension.keyUsage, true, new KeyUsage(KeyUsage.keyCertSign)),
            Extension.create(Extension.subjectKeyIdentifier, false, new SubjectKeyIdentifier(keyId()))
        };
        Files.writeString(
                file(),
                certificate(
                        name,
                        keys.getPublic(),
                        authority,
                        Instant.now().minus(VALIDITY),
                        Instant.now().plus(VALIDITY)));
    }

    private byte[] keyId() {
        return Sha256.hash(keys.getPublic().getEncoded()).toBytes();
    }

    /** The authority's own certificate. */
    public Path file() {
        return directory.resolve(name + ".pem");
    }

    /**
     * Writes, or replaces, {@code cert.pem} and {@code key.pem}, for {@code localhost} and {@code node.example.org}.
     *
     * @param algorithm of the server's key
     */
    public TlsPaths issue(String algorithm) throws GeneralSecurityException, IOException {
        return issue(algorithm, Instant.now().minus(VALIDITY), Instant.now().plus(VALIDITY));
    }

    /** Like {@link #issue(String)}, for another period. */
    public TlsPaths issue(String algorithm, Instant notBefore, Instant notAfter)
            throws GeneralSecurityException, IOException {
        return issue(
                algorithm,
                notBefore,
                notAfter,
                new GeneralName(GeneralName.dNSName, "localhost"),
                new GeneralName(GeneralName.dNSName, "node.example.org"));
    }

    /** Like {@link #issue(String)}, for IP addresses in place of the names. */
    public TlsPaths issueFor(List<String> addresses) throws GeneralSecurityException, IOException {
        return issue(
                "EC",
                Instant.now().minus(VALIDITY),
                Instant.now().plus(VALIDITY),
                addresses.stream()
                        .map(address -> new GeneralName(GeneralName.iPAddress, address))
                        .toArray(GeneralName[]::new));
    }

    private TlsPaths issue(String algorithm, Instant notBefore, Instant notAfter, GeneralName... subjects)
            throws GeneralSecurityException, IOException {
        KeyPairGenerator generator = KeyPairGenerator.getInstance(algorithm);
        generator.initialize(algorithm.equals("RSA") ? 2_048 : 256);
        KeyPair server = generator.generateKeyPair();
        Extension[] extensions = {
            Extension.create(Extension.subjectAlternativeName, false, new GeneralNames(subjects)),
            Extension.create(Extension.authorityKeyIdentifier, false, new AuthorityKeyIdentifier(keyId()))
        };
        TlsPaths files = new TlsPaths(directory.resolve("cert.pem"), directory.resolve("key.pem"));
        Files.writeString(
                files.certificate(), certificate("node", server.getPublic(), extensions, notBefore, notAfter));
        Files.deleteIfExists(files.key());
        PrivateFile.write(
                files.key(),
                pem("PRIVATE KEY", server.getPrivate().getEncoded()).getBytes(StandardCharsets.US_ASCII));
        return files;
    }

    /** Issues a certificate like {@link #issue(String)}, for a server of the JDK. */
    public SSLContext serverContext() throws GeneralSecurityException, IOException {
        TlsPaths files = issue("EC");
        byte[] key =
                Base64.getMimeDecoder().decode(Files.readString(files.key()).replaceAll("-----.*-----", ""));
        Certificate certificate = CertificateFactory.getInstance("X.509")
                .generateCertificate(new ByteArrayInputStream(Files.readAllBytes(files.certificate())));
        char[] password = "unused".toCharArray();
        KeyStore store = KeyStore.getInstance("PKCS12");
        store.load(null, null);
        store.setKeyEntry(
                "node",
                KeyFactory.getInstance("EC").generatePrivate(new PKCS8EncodedKeySpec(key)),
                password,
                new Certificate[] {certificate});
        KeyManagerFactory managers = KeyManagerFactory.getInstance("PKIX");
        managers.init(store, password);
        SSLContext context = SSLContext.getInstance("TLS");
        context.init(managers.getKeyManagers(), null, null);
        return context;
    }

    private String certificate(
            String subject, PublicKey key, Extension[] extensions, Instant notBefore, Instant notAfter)
            throws GeneralSecurityException, IOException {
        V3TBSCertificateGenerator generator = new V3TBSCertificateGenerator();
        generator.setSerialNumber(new ASN1Integer(++serial));
        generator.setSignature(ALGORITHM);
        generator.setIssuer(new X500Name("CN=" + name));
        generator.setSubject(new X500Name("CN=" + subject));
        generator.setStartDate(new Time(Date.from(notBefore)));
        generator.setEndDate(new Time(Date.from(notAfter)));
        generator.setSubjectPublicKeyInfo(SubjectPublicKeyInfo.getInstance(key.getEncoded()));
        generator.setExtensions(new Extensions(extensions));
        TBSCertificate body = generator.generateTBSCertificate();
        Signature signer = Signature.getInstance("SHA256withECDSA");
        signer.initSign(keys.getPrivate());
        signer.update(body.getEncoded());
        return pem(
                "CERTIFICATE",
                new DERSequence(new ASN1Encodable[] {body, ALGORITHM, new DERBitString(signer.sign())}).getEncoded());
    }

    private static String pem(String type, byte[] der) {
        String lines = Base64.getMimeEncoder(64, new byte[] {'\n'}).encodeToString(der);
        return "-----BEGIN " + type + "-----\n" + lines + "\n-----END " + type + "-----\n";
    }
}
