package io.quorate.sdk;

import io.quorate.apps.log.client.AppendConditions;
import io.quorate.apps.log.client.LogAnswers;
import io.quorate.apps.log.client.NewEntry;
import io.quorate.chain.module.Operation;
import java.util.List;
import java.util.Optional;
import tools.jackson.databind.node.ObjectNode;

/** Has writes signed and finalized, and proves their outcomes. Every method throws {@link QuorateException} otherwise. Thread-safe. */
interface Signing {
    /** The proven result of an operation, and the height of its block. */
    @SuppressWarnings("ArrayRecordComponent") // it is decoded at once
    record Executed(long height, byte[] result) {}

    /**
     * Executes an operation at most once.
     *
     * @param method makes a node sign this very operation if it gets these parameters
     */
    Executed execute(Operation operation, String method, ObjectNode parameters);

    Appender appender(String log, AppendConditions conditions);

    /** Appends to one log, one call after another. Not thread-safe. */
    interface Appender {
        /**
         * Appends the first of these entries, and perhaps more.
         *
         * @param ifIndex the index that the only entry must get
         * @return the outcomes of the first entries, at least one
         */
        List<LogAnswers.Appended> appendFirst(List<NewEntry> entries, Optional<Long> ifIndex);
    }
}
