package io.quorate.node.health;

import io.quorate.crypto.signature.PublicKey;
import io.quorate.protocol.types.Epoch;
import io.quorate.protocol.types.ValidatorIndex;

/** Looks up the labels of validators. */
public interface ValidatorLabels {
    /** The label of the validator at an index of an epoch's set. */
    String of(Epoch epoch, ValidatorIndex index);

    /** The label of the validator with a key; the same as by its index. */
    String of(PublicKey key);
}
