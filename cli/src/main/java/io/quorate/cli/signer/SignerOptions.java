package io.quorate.cli.signer;

import io.quorate.cli.options.ChainOption;
import io.quorate.protocol.types.ChainId;
import io.quorate.protocol.types.Genesis;
import java.nio.file.Path;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The options that name a signer and its chain. */
final class SignerOptions {
    @Option(names = "--base-path", required = true, paramLabel = "DIR", description = "The signer's base path.")
    private Path basePath = Path.of("");

    @Mixin
    private final ChainOption chain = new ChainOption();

    Path basePath() {
        return basePath;
    }

    Genesis genesis() {
        return chain.genesis();
    }

    ChainId chain() {
        return genesis().chain();
    }
}
