package io.quorate.apps.approvals.node.notify;

import com.fasterxml.jackson.annotation.Nulls;
import io.quorate.crypto.file.FilePresence;
import io.quorate.crypto.keystore.PrivateFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.json.JsonMapper;

/**
 * The file in the base path with what has been announced and what is still to be delivered. One atomic write changes
 * both, so a crash neither loses a message nor gives it a second id.
 */
final class NotificationFile {
    static final String NAME = "notifications.json";

    private static final JsonMapper MAPPER = JsonMapper.builder()
            .enable(DeserializationFeature.FAIL_ON_NULL_CREATOR_PROPERTIES)
            .changeDefaultNullHandling(nulls -> nulls.withContentNulls(Nulls.FAIL))
            .build();

    /**
     * The content of the file.
     *
     * @param queues by the name and format of their receivers
     */
    record Content(Map<String, Announcer.Stage> announced, Map<String, List<DeliveryQueue.Entry>> queues) {
        static final Content EMPTY = new Content(Map.of(), Map.of());
    }

    private final Path basePath;

    NotificationFile(Path basePath) {
        this.basePath = basePath;
    }

    Path path() {
        return basePath.resolve(NAME);
    }

    /** Accepts any mode, because the file holds no secret. */
    Content read() throws IOException {
        if (!FilePresence.exists(path())) {
            return Content.EMPTY;
        }
        try {
            return Optional.ofNullable(MAPPER.readValue(Files.readAllBytes(path()), Content.class))
                    .orElseThrow(() -> new IOException("it holds no JSON object"));
        } catch (JacksonException e) {
            throw new IOException(e);
        }
    }

    void write(Content content) throws IOException {
        PrivateFile.replace(path(), MAPPER.writeValueAsBytes(content));
    }
}
