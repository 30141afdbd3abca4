package io.quorate.apps.approvals.cli;

import io.quorate.api.text.Quoted;
import io.quorate.apps.approvals.client.PolicyJson;
import io.quorate.cli.terminal.Terminal;
import io.quorate.modules.statements.VoterKey;
import io.quorate.node.config.UserPath;
import io.quorate.node.errors.OperatorException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/** Finds the keys that an argument means: it is a holder's name, a fingerprint, or what {@link PublicKeys} reads. */
final class KeyChoice {
    private KeyChoice() {}

    /** A key that a policy assigns to a member. */
    record Chosen(VoterKey key, String member, Optional<String> holder) {
        String describe() {
            return "the key " + key.fingerprint()
                    + holder.map(name -> " of " + name).orElse("");
        }
    }

    static List<String> fingerprints(String argument, Terminal terminal) {
        return argument.startsWith("SHA256:")
                ? List.of(argument)
                : read(argument, terminal).stream().map(VoterKey::fingerprint).toList();
    }

    private static List<VoterKey> read(String argument, Terminal terminal) {
        return new PublicKeys(Path.of(""), DraftOptions.warnings(terminal)).read(argument);
    }

    /**
     * The keys of one member that an argument means. A whole key need not be in the versions that the policy's history
     * shows.
     *
     * @throws OperatorException if there are none
     */
    static List<Chosen> of(String argument, PolicyJson policy, String member, Terminal terminal) {
        List<PolicyJson.KeyJson> named = policy.keys().stream()
                .filter(key -> key.name().equals(argument) || key.fingerprint().equals(argument))
                .toList();
        if (named.isEmpty()) {
            if (!argument.contains(" ") && !argument.contains("#") && !Files.exists(UserPath.of(argument))) {
                throw OperatorException.usage(Quoted.of(argument) + " is no name or fingerprint in the policy "
                        + policy.name() + ", and no file: quorate policy show lists the keys");
            }
            return read(argument, terminal).stream()
                    .map(key -> new Chosen(key, member, Optional.empty()))
                    .toList();
        }
        @SuppressWarnings("HashKeys") // these are the keys of one name or fingerprint
        List<Chosen> own = named.stream()
                .filter(key -> key.member().equals(member))
                .map(key -> new Chosen(
                        OperatorException.check("the node's answer: ", () -> VoterKey.parse(key.key())),
                        member,
                        Optional.of(key.name())))
                .distinct()
                .toList();
        if (own.isEmpty()) {
            throw OperatorException.failure(Quoted.of(argument) + " belongs to member "
                    + named.getFirst().member() + ", not to " + member + ": only that member can do this");
        }
        return own;
    }
}
