package io.quorate.sdk;

import io.quorate.apps.log.client.LogClient;
import io.quorate.client.QuorateClient;
import io.quorate.client.VerifyingReader;
import io.quorate.protocol.types.Genesis;
import java.util.Optional;
import java.util.function.Function;

/**
 * The means by which all parts of one client reach its chain. Thread-safe.
 *
 * @param readers makes the reader for a view of the client
 */
record ChainAccess(
        Genesis genesis,
        QuorateClient client,
        VerifyingReader reader,
        Function<QuorateClient, VerifyingReader> readers,
        Retries retries) {
    LogClient logs() {
        return new LogClient(client, Optional.of(reader));
    }
}
