package io.quorate.chain.module;

import io.quorate.crypto.signature.PublicKey;
import io.quorate.crypto.signature.Signature;
import io.quorate.crypto.ssh.SshSignature;
import io.quorate.protocol.types.TransactionId;
import java.util.Optional;

/**
 * The context of a call. Its transaction has a valid signature of an active operator key or instance key, and is
 * executed at most once on the final chain.
 */
public interface CallContext extends WriteContext {
    /** The account that signed the transaction. {@link PublicKey#toHex} gives the form that commands print. */
    PublicKey sender();

    /** The name of the sender's member. It outlasts the member's keys, so record owners and count quotas by it. */
    String member();

    /** Whether the sender is an operator key of its member. Any other key that calls a module is an instance key. */
    boolean isOperator();

    /** The full name of the sender's instance, {@code member/name}; empty for an operator key. */
    Optional<String> instance();

    /**
     * Whether the sender may create or change what has this {@linkplain Names name}. An operator key may in its
     * member's namespace, and an instance key there under its prefixes.
     */
    boolean mayWrite(String name);

    /** The id of the transaction that holds the call. All its calls share it. */
    TransactionId transactionId();

    /**
     * Whether an SSH signature's key has signed this message in this namespace. Charges 400,000 units of work, whatever
     * the answer. The caller must still check whose key that is.
     *
     * @param namespace the signature's purpose: the value of the option {@code -n} of {@code ssh-keygen}
     */
    boolean verifies(SshSignature signature, String namespace, byte[] message);

    /**
     * Whether a key of Ed25519, or of a scheme that genesis names, has signed this message. Charges for two checks of a
     * signature (ledger.md, Work), whatever the answer. Begin the message with a tag of your own, so that it cannot be
     * mistaken for anything else that the key signs.
     */
    boolean verifies(PublicKey key, byte[] message, Signature signature);

    /**
     * Has the sender's member pay now for later {@linkplain ChainModule#prepaidCalls prepaid calls}, if this
     * transaction succeeds. It costs work too, and a transaction can afford about 200 MB.
     *
     * @param bytesEach the most that one of the calls takes together with its writes, events and result
     * @throws IllegalArgumentException if a number is negative
     */
    void prepay(int calls, int bytesEach);
}
