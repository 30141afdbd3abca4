package io.quorate.cli.keys;

import io.quorate.api.json.Json;
import io.quorate.crypto.file.SmallFile;
import io.quorate.crypto.keystore.Passphrase;
import io.quorate.crypto.keystore.ScryptCost;
import io.quorate.crypto.keystore.SealedFile;
import io.quorate.node.errors.OperatorException;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;
import java.util.zip.ZipOutputStream;
import tools.jackson.databind.JsonNode;

/**
 * The content of a backup, which is stored as a ZIP archive that the node's passphrase encrypts (recovery.md). Every path is either
 * absolute, or relative to the directory of the settings file, as the settings have it.
 *
 * @param settings the name of the settings file
 */
record BackupArchive(Instant time, String settings, String basePath, SortedMap<String, byte[]> files) {
    /** A backup is held in memory, and has little besides module jars. */
    static final int MAX_BYTES = 64 << 20;

    private static final byte[] LABEL = "quorate backup 1\n".getBytes(StandardCharsets.US_ASCII);

    byte[] seal(Passphrase passphrase, ScryptCost cost) throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (ZipOutputStream zip = new ZipOutputStream(bytes)) {
            zip.putNextEntry(new ZipEntry("manifest.json"));
            zip.write(Json.object()
                    .put("time", time.toString())
                    .put("settings", settings)
                    .put("basePath", basePath)
                    .toString()
                    .getBytes(StandardCharsets.UTF_8));
            for (Map.Entry<String, byte[]> file : files.entrySet()) {
                zip.putNextEntry(new ZipEntry("files/" + file.getKey()));
                zip.write(file.getValue());
            }
        }
        return SealedFile.seal(LABEL, bytes.toByteArray(), passphrase, cost);
    }

    /** Only the holder of the passphrase can have written the content, so its paths are trusted. */
    static BackupArchive open(Path file, Passphrase passphrase) throws IOException {
        Optional<byte[]> content;
        try {
            content = SealedFile.open(LABEL, SmallFile.read(file, 2 * MAX_BYTES), passphrase);
        } catch (IllegalArgumentException e) {
            throw OperatorException.failure(file + " is not a file that quorate key backup has written", e);
        }
        byte[] archive = content.orElseThrow(() -> OperatorException.failure("cannot decrypt " + file
                + ": give the passphrase of the node's keys; if it is right, the file is damaged"));
        try (ZipInputStream zip = new ZipInputStream(new ByteArrayInputStream(archive))) {
            zip.getNextEntry();
            JsonNode manifest = Json.read(zip.readAllBytes());
            SortedMap<String, byte[]> files = new TreeMap<>();
            for (ZipEntry entry = zip.getNextEntry(); entry != null; entry = zip.getNextEntry()) {
                files.put(entry.getName().substring("files/".length()), zip.readAllBytes());
            }
            return new BackupArchive(
                    Instant.parse(manifest.required("time").asString()),
                    manifest.required("settings").asString(),
                    manifest.required("basePath").asString(),
                    files);
        }
    }
}
