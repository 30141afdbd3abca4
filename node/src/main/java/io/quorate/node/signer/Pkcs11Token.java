package io.quorate.node.signer;

import io.quorate.crypto.signature.PublicKey;
import io.quorate.crypto.signature.Signature;
import io.quorate.crypto.signature.SignatureSchemes;
import io.quorate.crypto.signature.Signer;
import io.quorate.node.errors.OperatorException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.xipki.pkcs11.wrapper.AttributeVector;
import org.xipki.pkcs11.wrapper.KeyPairTemplate;
import org.xipki.pkcs11.wrapper.Mechanism;
import org.xipki.pkcs11.wrapper.PKCS11Constants;
import org.xipki.pkcs11.wrapper.PKCS11Exception;
import org.xipki.pkcs11.wrapper.PKCS11Module;
import org.xipki.pkcs11.wrapper.Session;
import org.xipki.pkcs11.wrapper.Slot;
import org.xipki.pkcs11.wrapper.StaticLogger;
import org.xipki.pkcs11.wrapper.Token;

/**
 * A session with a PKCS #11 token that holds Ed25519 keys. It lasts as long as the process. Every failure is an
 * {@link OperatorException}. Thread-safe.
 */
final class Pkcs11Token {
    /** The object identifier of Ed25519, 1.3.101.112, in DER (RFC 8410). */
    private static final byte[] ED25519 = {0x06, 0x03, 0x2b, 0x65, 0x70};

    private final String label;
    private final Session session;

    private Pkcs11Token(String label, Session session) {
        this.label = label;
        this.session = session;
    }

    static Pkcs11Token open(Path library, String label) {
        PKCS11Module module = load(library);
        try {
            List<Token> found = new ArrayList<>();
            for (Slot slot : module.getSlotList(true)) {
                if (slot.getToken().getTokenInfo().getLabel().strip().equals(label)) {
                    found.add(slot.getToken());
                }
            }
            if (found.size() != 1) {
                throw OperatorException.failure(
                        found.isEmpty()
                                ? "the PKCS #11 library " + library + " finds no token " + label
                                        + ": connect it, and check its label and this user's access to it"
                                : "several tokens have the label " + label + ": give each a label of its own");
            }
            return new Pkcs11Token(label, found.getFirst().openSession(true));
        } catch (PKCS11Exception e) {
            throw failed(label, "open a session", e);
        }
    }

    private static PKCS11Module load(Path library) {
        if (!Files.isRegularFile(library)) {
            throw OperatorException.failure(
                    "there is no PKCS #11 library " + library + ": install the token's driver, or correct the path");
        }
        StaticLogger.setLogger(new Pkcs11Log());
        PKCS11Module module;
        try {
            module = PKCS11Module.getInstance(library.toString());
        } catch (IOException e) {
            throw OperatorException.failure(
                    "cannot load the PKCS #11 library " + library + " (" + e.getMessage()
                            + "): name the token's driver for this machine",
                    e);
        }
        try {
            module.initialize();
        } catch (PKCS11Exception e) {
            if (e.getErrorCode() != PKCS11Constants.CKR_CRYPTOKI_ALREADY_INITIALIZED) {
                throw OperatorException.failure(
                        "the PKCS #11 library " + library + " does not start (" + e.getErrorName()
                                + "): check its configuration, and this user's access to it",
                        e);
            }
        }
        return module;
    }

    /** Tries a PIN once; false if it is wrong. */
    synchronized boolean login(char[] pin) {
        try {
            session.login(PKCS11Constants.CKU_USER, pin);
            return true;
        } catch (PKCS11Exception e) {
            long code = e.getErrorCode();
            if (code == PKCS11Constants.CKR_PIN_INCORRECT
                    || code == PKCS11Constants.CKR_PIN_INVALID
                    || code == PKCS11Constants.CKR_PIN_LEN_RANGE) {
                return false;
            }
            if (code == PKCS11Constants.CKR_USER_ALREADY_LOGGED_IN) {
                return true;
            }
            throw loginFailed(label, e);
        }
    }

    /** A PIN that the token no longer accepts needs the operator. After any other error the token may come back. */
    static OperatorException loginFailed(String label, PKCS11Exception e) {
        String problem = "cannot log in to token " + label + " (" + e.getErrorName() + "): ";
        long code = e.getErrorCode();
        if (code == PKCS11Constants.CKR_PIN_LOCKED
                || code == PKCS11Constants.CKR_PIN_EXPIRED
                || code == PKCS11Constants.CKR_USER_PIN_NOT_INITIALIZED) {
            return OperatorException.usage(problem + "set or unlock its PIN with the vendor's tools");
        }
        return OperatorException.failure(problem + "check that it is connected", e);
    }

    /** Generates a key that never leaves the token. */
    synchronized PublicKey generate(String name) {
        try {
            if (find(name).length > 0) {
                throw OperatorException.usage(
                        "token " + label + " has a key " + name + " already: choose another --key-name");
            }
            KeyPairTemplate template = new KeyPairTemplate(PKCS11Constants.CKK_EC_EDWARDS)
                    .token(true)
                    .labels(name)
                    .signVerify(true);
            template.publicKey().ecParams(ED25519);
            template.privateKey().private_(true).sensitive(true).extractable(false);
            long handle = session.generateKeyPair(new Mechanism(PKCS11Constants.CKM_EC_EDWARDS_KEY_PAIR_GEN), template)
                    .getPublicKey();
            return PublicKey.of(
                    session.getAttrValues(handle, PKCS11Constants.CKA_EC_PARAMS, PKCS11Constants.CKA_EC_POINT)
                            .ecPoint());
        } catch (PKCS11Exception e) {
            throw failed(label, "generate an Ed25519 key", e);
        }
    }

    /** The signer of a key, which must never have been extractable. */
    synchronized Signer signer(String name, PublicKey key) {
        try {
            long[] found = find(name);
            if (found.length != 1) {
                throw OperatorException.failure(
                        "token " + label + " has " + (found.length == 0 ? "no key " : "several keys ") + name
                                + ": connect the token on which it was made, or see docs/operate/recovery.md#a-key-is-lost");
            }
            AttributeVector attributes = session.getAttrValues(
                    found[0], PKCS11Constants.CKA_NEVER_EXTRACTABLE, PKCS11Constants.CKA_ALWAYS_SENSITIVE);
            if (!Boolean.TRUE.equals(attributes.neverExtractable())
                    || !Boolean.TRUE.equals(attributes.alwaysSensitive())) {
                throw OperatorException.failure(
                        "key " + name + " may have left token " + label + ": make one with quorate signer new-key");
            }
            return Signer.of(key, message -> sign(found[0], key, message));
        } catch (PKCS11Exception e) {
            throw failed(label, "read key " + name, e);
        }
    }

    private long[] find(String name) throws PKCS11Exception {
        return session.findObjectsSingle(AttributeVector.newPrivateKey().label(name), 2);
    }

    private synchronized Signature sign(long handle, PublicKey key, byte[] message) {
        try {
            Signature signature =
                    Signature.of(session.signSingle(new Mechanism(PKCS11Constants.CKM_EDDSA), handle, message));
            // A faulty Ed25519 signature can reveal the key, and the journal would hand it out for good.
            if (!SignatureSchemes.ed25519().verify(key, message, signature)) {
                throw OperatorException.failure("token " + label + " made a signature that is not of key " + key
                        + ": connect the token on which that key was made");
            }
            return signature;
        } catch (PKCS11Exception e) {
            throw failed(label, "sign", e);
        }
    }

    private static OperatorException failed(String label, String action, PKCS11Exception e) {
        return OperatorException.failure(
                "token " + label + " cannot " + action + " (" + e.getErrorName()
                        + "): check that it is connected and supports EdDSA",
                e);
    }
}
