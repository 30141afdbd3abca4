package io.quorate.cli.options;

import io.quorate.client.Policy;
import io.quorate.client.PolicyVerifier;
import io.quorate.crypto.file.TextFile;
import io.quorate.node.config.FileErrors;
import io.quorate.node.config.OperatorException;
import io.quorate.protocol.receipt.Pin;
import io.quorate.protocol.types.Genesis;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import picocli.CommandLine.Option;

/** The option of the commands that open or check a decision by a policy: see verifying.md, Policies. */
public final class PolicyOption {
    @Option(
            names = "--policy",
            paramLabel = "FILE",
            description =
                    "A JSON file with the approvers, their public keys, and how many must sign: see quorate policy create.")
    private Optional<Path> file = Optional.empty();

    public boolean isGiven() {
        return file.isPresent();
    }

    /** The policy, if the option was given. */
    public Optional<Policy> read() {
        return file.map(path -> read("--policy", path));
    }

    /** Reads the policy in the file that an option names. */
    public static Policy read(String option, Path path) {
        byte[] content = bytes(option, path);
        if (content.length == 0) {
            throw OperatorException.usage(
                    option + " " + path + ": the file is empty: write it with quorate policy create");
        }
        return OperatorException.check(option + " " + path + ": ", () -> Policy.parse(content));
    }

    /** The same, with the block of {@code --trusted} if that was given. */
    public Optional<Policy> read(TrustedOption trusted) {
        return read().map(policy ->
                trusted.pin().map(pin -> trusting(policy, pin)).orElse(policy));
    }

    private static Policy trusting(Policy policy, Pin pin) {
        if (policy.trusted().filter(own -> !own.equals(pin)).isPresent()) {
            throw OperatorException.usage("--trusted differs from the policy's trusted block: give only one of them");
        }
        return policy.trusting(pin);
    }

    /** The verifier of a policy, or a usage error if the policy does not fit the chain. */
    public static PolicyVerifier verifier(Policy policy, Genesis genesis) {
        return OperatorException.check("--policy: ", () -> new PolicyVerifier(genesis, policy));
    }

    private static byte[] bytes(String option, Path path) {
        try {
            return TextFile.read(path, Policy.MAX_BYTES);
        } catch (IOException e) {
            throw OperatorException.usage(option + ": cannot read " + path + ": " + FileErrors.reason(e));
        }
    }
}
