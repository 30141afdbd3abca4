package io.quorate.protocol.receipt;

import java.util.Locale;

/** The checks of a receipt, as in receipts.md, Verification. The first one that fails is reported. */
public enum Check {
    /** The bytes are a receipt within the limits, in canonical form. */
    FORM,
    /** Every header is of this chain and of the supported protocol version. */
    CHAIN,
    /** The receipt begins at genesis, or at the trusted block. */
    START,
    /** Each step is a higher block than the one before, and not of an earlier epoch. */
    ORDER,
    /** A step's certificate is a finalization of the step's header, voted in the header's epoch. */
    CERTIFICATE,
    /** The hash of a step's validator set is the one in its header. */
    SET,
    QUORUM,
    /** The previously trusted block names the step's set, or a quorum of the previously trusted set signed the step. */
    TRUST,
    /** Every signature of the certificate is valid. */
    SIGNATURES,
    /** The claim's header is the certified one, or the given headers show that it is an ancestor. */
    DESCENT,
    /** The trusted block is among the blocks of the receipt. */
    CHECKPOINT,
    /** The application has entries of this kind and name. */
    NAME,
    /** The Merkle path leads from the claim to the header's root. */
    PROOF,
    /** The claim comes with exactly the entries that it refers to, such as all votes of a decision. */
    PARTS,
    /** An unbroken chain of hashes leads from the last proven entry back through all its predecessors. */
    LINKS,

    /** Each opening decrypts its entry. */
    OPENING,
    /** A transaction that comes with its result has the result's id, is for this chain, and is signed by its sender. */
    CONTENT,
    /** The seal matches, so the receipt was not damaged. */
    SEAL;

    /** A stable name for programs: in lower case. */
    public String id() {
        return name().toLowerCase(Locale.ROOT);
    }
}
