package io.quorate.system.support;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

/** Builds a library for {@code LD_PRELOAD}, which replaces functions of the C library. It needs Linux and gcc. */
public final class PreloadedLibrary {
    private PreloadedLibrary() {}

    public static Path build(Path file, String source) throws IOException, InterruptedException {
        String gcc = Programs.require("gcc", "apt-get install gcc libc6-dev").toString();
        Programs.Ran built = Programs.run(
                file.getParent(), source, List.of(gcc, "-shared", "-fPIC", "-xc", "-o", file.toString(), "-"));
        assertThat(built.status()).as(built.toString()).isZero();
        return file;
    }
}
