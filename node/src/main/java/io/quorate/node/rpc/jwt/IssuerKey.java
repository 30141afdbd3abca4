package io.quorate.node.rpc.jwt;

import com.nimbusds.jose.JOSEException;
import com.nimbusds.jose.JWSAlgorithm;
import com.nimbusds.jose.JWSHeader;
import com.nimbusds.jose.JWSVerifier;
import com.nimbusds.jose.crypto.ECDSAVerifier;
import com.nimbusds.jose.crypto.RSASSAVerifier;
import com.nimbusds.jose.jwk.ECKey;
import com.nimbusds.jose.jwk.JWK;
import com.nimbusds.jose.jwk.KeyOperation;
import com.nimbusds.jose.jwk.RSAKey;
import com.nimbusds.jwt.SignedJWT;
import java.text.ParseException;
import java.util.List;
import java.util.Optional;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** A public key with which an issuer signs JWTs. */
record IssuerKey(JWK jwk, JWSVerifier verifier) {
    static final List<JWSAlgorithm> ALGORITHMS = List.of(
            JWSAlgorithm.RS256,
            JWSAlgorithm.RS384,
            JWSAlgorithm.RS512,
            JWSAlgorithm.PS256,
            JWSAlgorithm.PS384,
            JWSAlgorithm.PS512,
            JWSAlgorithm.ES256,
            JWSAlgorithm.ES384,
            JWSAlgorithm.ES512);

    /** The second is that of SPIFFE. */
    private static final List<String> USES = List.of("sig", "jwt-svid");

    private static final int MIN_RSA_BITS = 2_048;

    /** Empty if this member of a key set is damaged, weak, published with its private part, or for something else. */
    static Optional<IssuerKey> of(JsonNode json) {
        if (!(json instanceof ObjectNode members)
                || !USES.contains(json.path("use").stringValue("sig"))) {
            return Optional.empty();
        }
        try {
            // Nimbus would refuse the use of SPIFFE together with key_ops.
            JWK jwk = JWK.parse(members.deepCopy().without("use").toString());
            boolean verifies =
                    jwk.getKeyOperations() == null || jwk.getKeyOperations().contains(KeyOperation.VERIFY);
            if (jwk.isPrivate() || !verifies) {
                return Optional.empty();
            }
            return switch (jwk) {
                case RSAKey rsa
                when rsa.toRSAPublicKey().getModulus().bitLength() >= MIN_RSA_BITS ->
                    Optional.of(new IssuerKey(jwk, new RSASSAVerifier(rsa)));
                case ECKey ec -> Optional.of(new IssuerKey(jwk, new ECDSAVerifier(ec)));
                default -> Optional.empty();
            };
        } catch (ParseException | JOSEException e) {
            return Optional.empty();
        }
    }

    /** Whether the header names this key, or none. */
    boolean isNamedBy(JWSHeader header) {
        return header.getKeyID() == null || header.getKeyID().equals(jwk.getKeyID());
    }

    boolean hasSigned(SignedJWT jwt) {
        try {
            return (jwk.getAlgorithm() == null
                            || jwk.getAlgorithm().equals(jwt.getHeader().getAlgorithm()))
                    && jwt.verify(verifier);
        } catch (JOSEException e) {
            return false; // the algorithm is for another kind of key
        }
    }
}
