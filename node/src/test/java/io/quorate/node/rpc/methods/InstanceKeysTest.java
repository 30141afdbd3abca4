package io.quorate.node.rpc.methods;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.crypto.keystore.DevelopmentKeys;
import io.quorate.crypto.keystore.Keystore;
import io.quorate.crypto.keystore.KeystoreException;
import io.quorate.crypto.signature.PublicKey;
import io.quorate.crypto.signature.SignatureSchemes;
import io.quorate.crypto.signature.Signer;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class InstanceKeysTest {
    @TempDir
    Path directory = Path.of("");

    private InstanceKeys keys(int limit) {
        return new InstanceKeys(
                Keystore.open(directory),
                Optional.empty(),
                DevelopmentKeys.ALICE.operator().signer(),
                SignatureSchemes.ed25519(),
                limit);
    }

    private static Optional<Signer> create(InstanceKeys keys, String instance) {
        return keys.unregistered(instance, key -> true);
    }

    @Test
    void aKeyIsCreatedOnceAndFoundAgain() {
        InstanceKeys keys = keys(10);
        PublicKey made = create(keys, "alice/a").orElseThrow().publicKey();

        assertThat(create(keys, "alice/a").map(Signer::publicKey)).contains(made);
        assertThat(keys(10).find("alice/a", made).map(Signer::publicKey)).contains(made);
        assertThat(keys(10).find("alice/b", made)).isEmpty();
    }

    @Test
    void theNumberOfKeysIsLimited() {
        InstanceKeys two = keys(2);
        assertThat(create(two, "alice/a")).isPresent();
        assertThat(create(two, "alice/b")).isPresent();

        assertThat(create(two, "alice/c")).isEmpty();
        assertThat(create(two, "alice/a")).isPresent();
        assertThat(create(keys(2), "alice/c")).as("existing files are counted").isEmpty();
    }

    /** Decrypting a key file is slow. A named pipe in its place blocks the reader until the test ends it. */
    @Test
    void readingOneKeyDoesNotBlockOthers() throws Exception {
        InstanceKeys keys = keys(10);
        Signer quick = create(keys, "alice/quick").orElseThrow();
        Path pipe = directory.resolve(InstanceKeys.fileName("alice/slow", quick.publicKey()) + ".json");
        Process mkfifo = new ProcessBuilder("mkfifo", "-m", "600", pipe.toString()).start();
        assertThat(mkfifo.waitFor()).isZero();
        ExecutorService threads = Executors.newFixedThreadPool(3);
        try {
            CompletableFuture<Optional<Signer>> slow =
                    CompletableFuture.supplyAsync(() -> keys.find("alice/slow", quick.publicKey()), threads);
            // Opening blocks until the other end is read.
            try (OutputStream out = Files.newOutputStream(pipe)) {
                CompletableFuture<Optional<Signer>> found =
                        CompletableFuture.supplyAsync(() -> keys.find("alice/quick", quick.publicKey()), threads);
                assertThat(found.get(1, TimeUnit.MINUTES).map(Signer::publicKey))
                        .contains(quick.publicKey());
                CompletableFuture<Optional<Signer>> made =
                        CompletableFuture.supplyAsync(() -> create(keys, "alice/new"), threads);
                assertThat(made.get(1, TimeUnit.MINUTES)).isPresent();
                assertThat(slow).isNotDone();
                out.write('{');
            }
            assertThatThrownBy(slow::get)
                    .isInstanceOf(ExecutionException.class)
                    .hasCauseInstanceOf(KeystoreException.class);
        } finally {
            threads.shutdownNow();
        }
    }
}
