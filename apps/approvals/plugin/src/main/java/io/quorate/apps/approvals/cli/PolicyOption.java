package io.quorate.apps.approvals.cli;

import io.quorate.api.text.Quoted;
import io.quorate.apps.approvals.client.PolicyReference;
import io.quorate.crypto.hash.Hash;
import io.quorate.node.errors.OperatorException;
import java.util.HexFormat;
import java.util.Optional;
import picocli.CommandLine.Option;

/** The option that names a policy by its pin: see approvals.md, Versions. */
final class PolicyOption {
    @Option(
            names = "--policy",
            paramLabel = "PIN",
            description = "The policy's pin: the hash of any of its versions, as quorate policy show prints it.")
    private Optional<String> text = Optional.empty();

    boolean isGiven() {
        return text.isPresent();
    }

    /** The pin, for a command that signs or verifies, and so cannot let a node choose the policy. */
    Hash pin() {
        return parsePin(required());
    }

    /**
     * Reads the value of {@code --policy}.
     *
     * @throws OperatorException if it is no pin
     */
    static Hash parsePin(String value) {
        if (!value.matches("[0-9a-fA-F]{64}")) {
            throw OperatorException.usage(
                    "--policy " + Quoted.of(value) + ": expected a pin, which has 64 hexadecimal digits:"
                            + " get it from the policy's publisher, or look it up with quorate policy show --policy MEMBER/NAME");
        }
        return Hash.of(HexFormat.of().parseHex(value));
    }

    /** A pin or a policy's name, for a command that takes the node's word. */
    PolicyReference reference() {
        String value = required();
        return OperatorException.check("--policy " + Quoted.of(value) + ": ", () -> new PolicyReference(value));
    }

    private String required() {
        return text.orElseThrow(() ->
                OperatorException.usage("name the policy with --policy PIN, or save it with quorate profile set"));
    }
}
