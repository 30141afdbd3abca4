package io.quorate.apps.abci.store;

/** Where a transaction was executed. The first one of a block has the index 0. */
public record TxPosition(long height, int index) {}
