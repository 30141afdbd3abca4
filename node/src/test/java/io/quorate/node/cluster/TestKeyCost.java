package io.quorate.node.cluster;

import io.quorate.crypto.keystore.ScryptCost;

/** What fixtures pass instead of the default cost, with which each use of a key file takes most of a second. */
public final class TestKeyCost {
    public static final ScryptCost CHEAP = new ScryptCost(2, 1, 1);

    private TestKeyCost() {}
}
