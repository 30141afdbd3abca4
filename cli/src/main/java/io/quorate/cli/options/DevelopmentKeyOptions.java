package io.quorate.cli.options;

import io.quorate.crypto.keystore.DevelopmentKeys;
import io.quorate.node.errors.OperatorException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Option;

/** The options {@code --alice} to {@code --ferdie}, which choose public development keys. */
public final class DevelopmentKeyOptions {
    private final List<DevelopmentKeys> chosen = new ArrayList<>();

    @Option(
            names = "--alice",
            description =
                    "Use the public development keys of alice. Likewise --bob, --charlie, --dave, --eve, --ferdie.")
    void alice(boolean given) {
        choose(DevelopmentKeys.ALICE, given);
    }

    @Option(names = "--bob", hidden = true)
    void bob(boolean given) {
        choose(DevelopmentKeys.BOB, given);
    }

    @Option(names = "--charlie", hidden = true)
    void charlie(boolean given) {
        choose(DevelopmentKeys.CHARLIE, given);
    }

    @Option(names = "--dave", hidden = true)
    void dave(boolean given) {
        choose(DevelopmentKeys.DAVE, given);
    }

    @Option(names = "--eve", hidden = true)
    void eve(boolean given) {
        choose(DevelopmentKeys.EVE, given);
    }

    @Option(names = "--ferdie", hidden = true)
    void ferdie(boolean given) {
        choose(DevelopmentKeys.FERDIE, given);
    }

    private void choose(DevelopmentKeys keys, boolean given) {
        if (given) {
            chosen.add(keys);
        }
    }

    /** The chosen keys in the order of the options, for a command that accepts several. */
    public List<DevelopmentKeys> all() {
        return List.copyOf(chosen);
    }

    /**
     * The chosen keys, if any.
     *
     * @throws OperatorException if several options were given
     */
    public Optional<DevelopmentKeys> get() {
        if (chosen.size() > 1) {
            throw OperatorException.usage(
                    "--" + chosen.get(0).id() + " and --" + chosen.get(1).id() + " are mutually exclusive");
        }
        return chosen.stream().findFirst();
    }
}
