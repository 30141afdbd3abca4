package io.quorate.cli.genesis;

import io.quorate.api.text.Durations;
import io.quorate.cli.options.SchemeOption;
import io.quorate.crypto.signature.SignatureScheme;
import io.quorate.node.errors.OperatorException;
import io.quorate.protocol.types.BlockLimits;
import io.quorate.protocol.types.Parameters;
import io.quorate.protocol.types.Staking;
import io.quorate.protocol.types.StorageBudget;
import java.time.Duration;
import java.util.Optional;
import picocli.CommandLine.Option;

/** The options that choose the parameters of a genesis. */
public final class ParameterOptions {
    private static final BlockLimits LIMITS = new BlockLimits(1 << 20, 5_000, BlockLimits.DEFAULT_OPERATIONS);

    @Option(
            names = "--delta",
            paramLabel = "DURATION",
            description = "Assumed bound on message delay. Default for a new chain: 250ms.")
    private Optional<String> delta = Optional.empty();

    @Option(
            names = "--block-interval",
            paramLabel = "DURATION",
            description =
                    "How long a leader without transactions waits before it proposes an empty block. Default for a new chain: 5s; 1s for development.")
    private Optional<String> interval = Optional.empty();

    @Option(
            names = "--epoch-duration",
            paramLabel = "DURATION",
            description = "Epoch length; the validator set changes only between epochs. Default for a new chain: 1h;"
                    + " 20s for development.")
    private Optional<String> epoch = Optional.empty();

    @Option(
            names = "--max-block-bytes",
            paramLabel = "N",
            description = "Maximum block size. Default for a new chain: 1048576, or more if the scheme needs it.")
    private Optional<Integer> bytes = Optional.empty();

    @Option(
            names = "--max-block-transactions",
            paramLabel = "N",
            description = "Maximum transactions per block. Default for a new chain: 5000.")
    private Optional<Integer> transactions = Optional.empty();

    @Option(
            names = "--max-block-operations",
            paramLabel = "N",
            description =
                    "Maximum operations per block. Default for a new chain: " + BlockLimits.DEFAULT_OPERATIONS + ".")
    private Optional<Integer> operations = Optional.empty();

    @Option(
            names = "--storage-budget-bytes",
            paramLabel = "N",
            description =
                    "What each member may make the nodes store in one period. Default for a new chain: 4294967296;"
                            + " for development " + StorageBudget.MAX_BYTES + ", which means no limit.")
    private Optional<Long> budgetBytes = Optional.empty();

    @Option(
            names = "--storage-budget-period",
            paramLabel = "DURATION",
            description =
                    "The time in which a member's balance refills from empty to full. Default for a new chain: 24h.")
    private Optional<String> budgetPeriod = Optional.empty();

    /** The parameters of a new chain. */
    Parameters forNewChain(SignatureScheme votes, boolean development) {
        return applyTo(new Parameters(
                Duration.ofMillis(250),
                Duration.ofSeconds(development ? 1 : 5),
                development ? Duration.ofSeconds(20) : Duration.ofHours(1),
                SchemeOption.widened(LIMITS, votes),
                Staking.DEFAULT.equivocationPenalty(),
                Staking.DEFAULT.invalidProposalPenalty(),
                StorageBudget.defaultFor(development)));
    }

    /** Replaces the parameters that were given. Their ranges are checked with the genesis file. */
    public Parameters applyTo(Parameters base) {
        BlockLimits limits = OperatorException.check(
                "invalid block limits: ",
                () -> new BlockLimits(
                        bytes.orElse(base.limits().bytes()),
                        transactions.orElse(base.limits().transactions()),
                        operations.orElse(base.limits().operations())));
        return new Parameters(
                duration("--delta", delta).orElse(base.delta()),
                duration("--block-interval", interval).orElse(base.blockInterval()),
                duration("--epoch-duration", epoch).orElse(base.epochDuration()),
                limits,
                base.equivocationPenalty(),
                base.invalidProposalPenalty(),
                new StorageBudget(
                        budgetBytes.orElse(base.storageBudget().bytes()),
                        duration("--storage-budget-period", budgetPeriod)
                                .orElse(base.storageBudget().period())));
    }

    private static Optional<Duration> duration(String option, Optional<String> given) {
        return given.map(text -> OperatorException.check(option + ": \"" + text + "\" ", () -> Durations.parse(text)));
    }
}
