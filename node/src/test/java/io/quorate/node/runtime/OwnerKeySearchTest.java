package io.quorate.node.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.crypto.keystore.DevelopmentKeys;
import io.quorate.crypto.keystore.Keystore;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** findings.md, An owner key beside the node. */
class OwnerKeySearchTest {
    @ParameterizedTest
    @CsvSource({"owner, owner, rw-------", "., renamed, rw-r--r--", "keystore, old, r--------"})
    void aKeyIsFoundByItsContentUntilItIsMovedAway(String place, String name, String mode, @TempDir Path home)
            throws IOException {
        Keystore keystore = Keystore.open(home.resolve(place));
        keystore.store("node", DevelopmentKeys.ALICE.node(), Optional.empty());
        keystore.store(name, DevelopmentKeys.ALICE.owner(), Optional.empty());
        Files.setPosixFilePermissions(keystore.path(name), PosixFilePermissions.fromString(mode));
        Files.writeString(home.resolve("owner.json"), "{\"name\": \"a member named owner\"}");
        OwnerKeySearch owners = new OwnerKeySearch(List.of(home.resolve("missing"), home));

        owners.search();
        assertThat(owners.findings()).singleElement().asString().doesNotContain(home.toString());

        Files.delete(keystore.path(name));
        owners.search();
        assertThat(owners.findings()).isEmpty();
    }
}
