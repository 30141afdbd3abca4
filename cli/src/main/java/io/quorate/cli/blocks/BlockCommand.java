package io.quorate.cli.blocks;

import io.quorate.api.rpc.ChainAnswers.Head;
import io.quorate.cli.options.ReceiptTrust;
import io.quorate.cli.options.TrustedOption;
import io.quorate.cli.rpc.ClientCommand;
import io.quorate.cli.rpc.RpcClient;
import io.quorate.cli.rpc.ShortIds;
import io.quorate.cli.terminal.Terminal;
import io.quorate.node.errors.OperatorException;
import io.quorate.protocol.types.Height;
import io.quorate.protocol.types.IdPrefix;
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

    @Parameters(
            arity = "0..1",
            paramLabel = "HEIGHT|ID",
            description = "The block's height, or at least the first 8 digits of its id. Default: the node's newest.")
    private Optional<String> block = Optional.empty();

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
        Optional<ReceiptTrust> trust = trusted.receipts(chain);
        if (block.isEmpty() || isHeight(block.get(), client)) {
            return new BlockReader(client).read(block.map(number -> height("HEIGHT", Long.parseLong(number))), trust);
        }
        String text = block.get();
        IdPrefix prefix = OperatorException.check(text + " is no height: ", () -> IdPrefix.parse(text));
        BlockReport report = new BlockReader(client)
                .read(Optional.of(new ShortIds(client).block(prefix).height()), trust);
        if (!prefix.matches(report.header().id().hash())) {
            throw OperatorException.failure(
                    "invalid response from the node: it sent a block with another id; try another node");
        }
        return report;
    }

    /** A shortened id may have only decimal digits. It is then far above the chain's height. */
    private static boolean isHeight(String text, RpcClient client) throws InterruptedException {
        return text.matches("-?[0-9]{1,7}")
                || (text.matches("[1-9][0-9]{7,17}")
                        && Long.parseLong(text)
                                <= client.call("chain.head", Head.class)
                                        .header()
                                        .height()
                                        .number());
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
