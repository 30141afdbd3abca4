package io.quorate.apps.log.client;

import java.util.Optional;
import tools.jackson.databind.node.ObjectNode;

/**
 * What a writer demands of the log. If that does not hold, nothing is appended.
 *
 * @param ifRevision fails the call with the code {@code TERMS_CHANGED} unless the log's terms have this revision of {@link LogClient#get}
 * @param ifExists fails it with the code {@code NO_SUCH_LOG} instead of creating the log
 */
public record AppendConditions(Optional<Long> ifRevision, boolean ifExists) {
    public static final AppendConditions NONE = new AppendConditions(Optional.empty(), false);

    ObjectNode addTo(ObjectNode parameters) {
        ifRevision.ifPresent(revision -> parameters.put("ifRevision", revision));
        return ifExists ? parameters.put("ifExists", true) : parameters;
    }
}
