package io.quorate.cli.rpc;

import io.quorate.node.config.Chains;
import io.quorate.protocol.types.Genesis;
import java.util.Optional;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;

/**
 * The option {@code --chain} of a command that changes something. The command only has to declare it: the client of
 * {@link NodeOptions} then names that chain in every call.
 */
public final class ExpectedChain {
    @Option(
            names = "--chain",
            paramLabel = "GENESIS|NAME",
            description = "Act only on this chain. Default: whichever the node or the request is for.")
    private Optional<String> name = Optional.empty();

    /** The file may be a pipe, which can be read only once. */
    private Optional<Genesis> loaded = Optional.empty();

    /** The option of a command, wherever among its mixins it is. */
    public static Optional<ExpectedChain> of(CommandSpec command) {
        if (command.userObject() instanceof ExpectedChain own) {
            return Optional.of(own);
        }
        return command.mixins().values().stream()
                .flatMap(mixin -> of(mixin).stream())
                .findFirst();
    }

    /** The name or path that was given. */
    public Optional<String> name() {
        return name;
    }

    public Optional<Genesis> genesis() {
        loaded = loaded.or(() -> name.map(Chains::load));
        return loaded;
    }
}
