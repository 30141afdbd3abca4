package io.quorate.cli.blocks;

import io.quorate.cli.options.TrustedOption;
import io.quorate.cli.rpc.ClientCommand;
import io.quorate.cli.rpc.RpcClient;
import io.quorate.cli.terminal.Terminal;
import io.quorate.node.errors.OperatorException;
import io.quorate.protocol.types.Height;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code quorate block}: a final block with its certificate. */
@Command(
        name = "block",
        header = "Show a final block, and verify its certificate.",
        sortOptions = false,
        footer = {"", "Examples:", "  quorate block", "  quorate block 42 --chain genesis.json"})
public final class BlockCommand extends ClientCommand<BlockReport> {

    @Parameters(arity = "0..1", paramLabel = "HEIGHT", description = "The block's height. Default: the node's newest.")
    private Optional<Long> height = Optional.empty();

    @Option(
            names = "--chain",
            paramLabel = "NAME|FILE",
            description = "The chain or genesis file to verify against; the command fails unless the block is proven."
                    + " Without it, only blocks of the built-in development chains are verified.")
    private Optional<String> chain = Optional.empty();

    @Mixin
    private final TrustedOption trusted = new TrustedOption();

    public BlockCommand(Terminal terminal) {
        super(terminal);
    }

    @Override
    protected BlockReport execute(RpcClient client, Terminal terminal) throws InterruptedException {
        return new BlockReader(client).read(height.map(number -> height("HEIGHT", number)), trusted.receipts(chain));
    }

    static Height height(String option, long number) {
        if (number < 0) {
            throw OperatorException.usage(option + " " + number + ": a height is at least 0");
        }
        return new Height(number);
    }

    @Override
    protected void show(BlockReport report, Terminal terminal) {
        BlockText.lines(report).forEach(terminal::print);
    }
}
