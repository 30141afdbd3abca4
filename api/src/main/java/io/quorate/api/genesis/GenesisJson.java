package io.quorate.api.genesis;

import io.quorate.api.json.Doc;
import io.quorate.api.json.Values;
import io.quorate.chain.Chain;
import io.quorate.chain.members.MemberFiles;
import io.quorate.crypto.hash.Hash;
import io.quorate.protocol.codec.Limits;
import io.quorate.protocol.types.BlockId;
import io.quorate.protocol.types.Bytes;
import io.quorate.protocol.types.ChainId;
import io.quorate.protocol.types.Genesis;
import io.quorate.protocol.types.Height;
import io.quorate.protocol.types.ModuleSpec;
import io.quorate.protocol.types.Staking;
import io.quorate.protocol.types.StorageBudget;
import io.quorate.protocol.types.Transaction;
import io.quorate.protocol.types.ValidatorSet;
import io.quorate.protocol.types.VotingPower;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import tools.jackson.databind.JsonNode;

/** The content of a genesis file. Keys stay text here, so that {@link GenesisReader} can say what is wrong with one. */
record GenesisJson(
        @Doc("the format of the file") @Values(oneOf = GenesisJson.FORMAT)
        String format,

        @Doc("1 to 64 of A-Z a-z 0-9 . _ -") String name,

        @Doc("whether public development keys and unencrypted keystores are allowed")
        boolean development,

        @Doc("block time of genesis, as 2025-01-01T00:00:00Z")
        String time,

        @Doc("signature scheme of consensus votes") String scheme,
        @Doc("assumed bound on message delay, 10ms to 10s") String delta,

        @Doc("how long a leader without transactions waits, 10ms to 1m")
        String blockInterval,

        @Doc("1s to 24h") String epochDuration,

        @Doc("at least the longest transaction with evidence") @Values(min = 1, max = Limits.MAX_BODY_BYTES)
        int maxBlockBytes,

        @Doc("in one block") @Values(min = 1, max = 20_000) int maxBlockTransactions,

        @Doc("in one block; default 10,000") @Values(min = Transaction.MAX_OPERATIONS, max = 1_000_000)
        Optional<Integer> maxBlockOperations,

        @Doc("what each member may make the nodes store; default 1 GiB in 24h, and no limit for development")
        Optional<Budget> storageBudget,

        @Doc("in set order") @Values(min = 1, max = ValidatorSet.LIMIT)
        List<Member> validators,

        @Doc("penalties and leader weights") Optional<Stake> staking,

        @Doc("in the order of their upkeep; default: quorum, kv and approvals")
        @Values(min = 0, max = Chain.MAX_MODULES)
        Optional<List<ModuleEntry>> modules,

        @Doc("for a chain that begins with the state of another")
        Optional<Restart> restart) {
    static final String FORMAT = "quorate-genesis-1";

    record Member(
            @Doc("unique") String name,
            @Doc("in hex, of the scheme") String consensusKey,
            @Doc("in hex, an Ed25519 key or an address") String account,

            @Doc("at most 2^61 in all") @Values(min = 1, max = VotingPower.LIMIT)
            VotingPower stake,

            @Doc("its member file; optional only for development, and for a member that a restart inherits")
            Optional<MemberFileJson> file) {}

    record Budget(
            @Doc("the refill in one period, and the most that is saved up; the maximum means no limit")
            @Values(min = StorageBudget.MIN_BYTES, max = StorageBudget.MAX_BYTES)
            long bytes,

            @Doc("1s to 24h") String period) {}

    record Stake(
            @Doc("in basis points; default 500") @Values(min = 0, max = Staking.WHOLE)
            Optional<Integer> equivocationPenalty,

            @Doc("in basis points; default 100") @Values(min = 0, max = Staking.WHOLE)
            Optional<Integer> invalidProposalPenalty,

            @Doc("whether it affects how often a validator leads; default true")
            Optional<Boolean> reputation,

            @Doc("likewise") Optional<Boolean> age) {}

    record ModuleEntry(
            @Doc("unique") String name,
            @Doc("of its rules") @Values(min = 1) int version,

            @Doc("its settings message; omitted fields have their defaults")
            Optional<JsonNode> settings,

            @Doc("of a third party's module") Optional<Jar> jar) {}

    record Jar(
            @Doc("of the file") Hash sha256,
            @Doc("an encoded quorate.chain.Schema") Bytes schema) {}

    record Restart(
            @Doc("the old chain") ChainId chain,
            @Doc("of its last block") @Values(min = 1) Height height,
            @Doc("that block") BlockId block,
            @Doc("of the new chain's first state") Hash stateRoot) {}

    /**
     * The content with every default spelled out, except for the unlimited storage budget of a development chain.
     *
     * @param duration writes a duration
     * @param settings writes the settings of a module
     */
    static GenesisJson of(
            Genesis genesis, Function<Duration, String> duration, Function<ModuleSpec, JsonNode> settings) {
        Staking staking = genesis.staking();
        List<Member> members = genesis.members().stream()
                .map(member -> new Member(
                        member.name(),
                        member.consensusKey().toHex(),
                        member.account().toHex(),
                        member.stake(),
                        MemberFiles.of(member).map(MemberFileJson::of)))
                .toList();
        List<ModuleEntry> modules = genesis.modules().stream()
                .map(spec -> new ModuleEntry(
                        spec.name(),
                        spec.version(),
                        Optional.of(settings.apply(spec)),
                        spec.jar()
                                .map(jar -> new Jar(
                                        jar.hash(), Bytes.of(jar.schema().toByteArray())))))
                .toList();
        return new GenesisJson(
                FORMAT,
                genesis.name(),
                genesis.development(),
                Instant.ofEpochMilli(genesis.time().millis()).toString(),
                genesis.scheme(),
                duration.apply(genesis.delta()),
                duration.apply(genesis.blockInterval()),
                duration.apply(genesis.epochDuration()),
                genesis.limits().bytes(),
                genesis.limits().transactions(),
                Optional.of(genesis.limits().operations()),
                Optional.of(genesis.storageBudget())
                        .filter(budget -> !genesis.development() || !budget.equals(GenesisDefaults.DEVELOPMENT_BUDGET))
                        .map(budget -> new Budget(budget.bytes(), duration.apply(budget.period()))),
                members,
                Optional.of(new Stake(
                        Optional.of(staking.equivocationPenalty()),
                        Optional.of(staking.invalidProposalPenalty()),
                        Optional.of(staking.reputation()),
                        Optional.of(staking.age()))),
                Optional.of(modules),
                genesis.restart().map(old -> new Restart(old.chain(), old.height(), old.block(), old.stateRoot())));
    }
}
