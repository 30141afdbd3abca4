package io.quorate.cli.genesis;

import io.quorate.cli.options.NewModuleOptions;
import io.quorate.cli.options.SchemeOption;
import io.quorate.crypto.hash.Hash;
import io.quorate.crypto.signature.SignatureScheme;
import io.quorate.protocol.types.BlockTime;
import io.quorate.protocol.types.ChainId;
import io.quorate.protocol.types.Genesis;
import io.quorate.protocol.types.Parameters;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import picocli.CommandLine.Mixin;

/** The options that {@code genesis new} and {@code testnet} share: scheme, modules and parameters. */
final class NewChainOptions {
    @Mixin
    private final SchemeOption votes = new SchemeOption();

    @Mixin
    private final NewModuleOptions modules = new NewModuleOptions();

    @Mixin
    private final ParameterOptions parameters = new ParameterOptions();

    SignatureScheme scheme() {
        return votes.scheme();
    }

    NewModuleOptions modules() {
        return modules;
    }

    static BlockTime now() {
        return new BlockTime(Instant.now().truncatedTo(ChronoUnit.SECONDS).toEpochMilli());
    }

    /** The content of the genesis file, not yet checked and without its chain id. */
    Genesis draft(String name, boolean development, BlockTime time, List<Genesis.Member> founders) {
        Parameters first = parameters.forNewChain(scheme(), development);
        return new Genesis(
                        new ChainId(Hash.ZERO),
                        name,
                        development,
                        time,
                        scheme().id(),
                        first.delta(),
                        first.blockInterval(),
                        first.epochDuration(),
                        first.limits(),
                        founders)
                .withStorageBudget(first.storageBudget())
                .withModules(development ? modules.developmentSpecs(founders) : modules.specs());
    }
}
