package io.quorate.api.genesis;

import io.quorate.protocol.types.Staking;
import io.quorate.protocol.types.StorageBudget;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The values that an omitted key of a genesis file stands for (encodings.md, Genesis). They are part of the chain id,
 * so none may ever change, or be derived from what a release prefers for new chains. The default settings of a module
 * belong to its version in the same way.
 */
final class GenesisDefaults {
    static final int MAX_BLOCK_OPERATIONS = 10_000;
    static final Staking STAKING = new Staking(500, 100, true, true);
    static final StorageBudget BUDGET = new StorageBudget(1L << 30, Duration.ofHours(24));
    static final StorageBudget DEVELOPMENT_BUDGET = new StorageBudget(1_000_000_000_000_000L, Duration.ofHours(24));

    /** The modules of a file that names none. A program that lacks one of them cannot read such a file. */
    static final List<GenesisJson.ModuleEntry> MODULES = Stream.of("quorum", "kv", "approvals")
            .map(name -> withDefaultSettings(name, 1))
            .toList();

    private GenesisDefaults() {}

    static GenesisJson.ModuleEntry withDefaultSettings(String module, int version) {
        return new GenesisJson.ModuleEntry(module, version, Optional.empty(), Optional.empty());
    }
}
