package io.quorate.modules.statements;

import java.util.Arrays;

/** Orders keys. {@link VoterKey} cannot become comparable itself, because module jars see it. Stateless. */
public final class VoterKeys {
    private VoterKeys() {}

    /** Compares two keys consistently with their {@code equals}. SSH keys come first. */
    public static int compare(VoterKey first, VoterKey second) {
        if (first instanceof VoterKey.Ssh ssh) {
            return second instanceof VoterKey.Ssh other
                    ? Arrays.compareUnsigned(ssh.key().toBytes(), other.key().toBytes())
                    : -1;
        }
        return second instanceof VoterKey.Ssh ? 1 : first.material().compareTo(second.material());
    }
}
