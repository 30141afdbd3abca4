package io.quorate.apps.decisions.cli;

import io.quorate.api.json.Doc;
import io.quorate.api.json.Json;
import io.quorate.api.json.Values;
import io.quorate.crypto.hash.Hash;
import io.quorate.crypto.hash.Sha256;
import io.quorate.crypto.keystore.PrivateFile;
import io.quorate.modules.ballots.Commitment;
import io.quorate.node.config.NodeConfig;
import io.quorate.node.errors.FileErrors;
import io.quorate.node.errors.OperatorException;
import io.quorate.protocol.types.BlockTime;
import io.quorate.protocol.types.Bytes;
import io.quorate.protocol.types.ChainId;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.Map;
import java.util.Optional;

/**
 * An instance's vote in a secret ballot, with the nonce that hides it. Stored in a file that only its owner can read.
 * The file is written before the commitment is sent, because a vote whose nonce is lost cannot be revealed.
 */
record BallotFile(
        @Doc("the chain's id") ChainId chain,
        @Doc("the topic") String decision,
        @Doc("the voter") String instance,
        @Doc("the vote") String value,

        @Doc("hides the vote in the commitment") @Values(min = Commitment.NONCE_BYTES, max = Commitment.NONCE_BYTES)
        Bytes nonce,

        @Doc("block time after which the vote may be revealed, as reported by the node at the time of the commitment")
        BlockTime commitDeadlineMillis) {
    private static final int MAX_BYTES = 64 * 1024;

    /** Creates a ballot with a random nonce. */
    static BallotFile of(ChainId chain, String decision, String instance, String value, BlockTime commitDeadline) {
        byte[] nonce = new byte[Commitment.NONCE_BYTES];
        new SecureRandom().nextBytes(nonce);
        return new BallotFile(chain, decision, instance, value, Bytes.of(nonce), commitDeadline);
    }

    /** The commitment: the only part of the ballot that is sent before the commit deadline. */
    Hash commitment() {
        return Commitment.of(chain, decision, instance, value, nonce);
    }

    static Path standardDirectory(Map<String, String> environment) {
        return NodeConfig.dataHome(environment).resolve("ballots");
    }

    /** The file of a ballot: one for each chain, decision and instance. */
    static Path file(Path directory, ChainId chain, String decision, String instance) {
        Hash name = Sha256.hash((chain + "\n" + instance + "\n" + decision).getBytes(StandardCharsets.UTF_8));
        return directory.resolve(instance.replace('/', '.') + "-" + name.toHex().substring(0, 16) + ".ballot.json");
    }

    /**
     * Writes the file durably.
     *
     * @throws OperatorException if the file exists or cannot be written
     */
    void store(Path directory) {
        Path file = file(directory, chain, decision, instance);
        try {
            PrivateFile.createDirectories(directory);
            PrivateFile.write(file, (Json.of(this).toPrettyString() + "\n").getBytes(StandardCharsets.UTF_8));
        } catch (IOException e) {
            throw OperatorException.failure(
                    "cannot save the ballot to " + file + ": " + e + "; nothing was sent: see --ballots", e);
        }
    }

    /**
     * Reads the ballot of an instance on a decision; empty if there is no file.
     *
     * @throws OperatorException if the file cannot be read, or other users can read it too
     */
    static Optional<BallotFile> find(Path directory, ChainId chain, String decision, String instance) {
        Path file = file(directory, chain, decision, instance);
        if (!FileErrors.exists(file)) {
            return Optional.empty();
        }
        try {
            BallotFile found = Json.parse(Json.read(PrivateFile.read(file, MAX_BYTES)), BallotFile.class);
            if (!found.chain.equals(chain) || !found.decision.equals(decision) || !found.instance.equals(instance)) {
                throw OperatorException.failure(
                        "ballot file " + file + " belongs to a different ballot: it was renamed or modified");
            }
            return Optional.of(found);
        } catch (IOException e) {
            throw OperatorException.failure("cannot read the ballot " + file + ": " + FileErrors.reason(e), e);
        } catch (IllegalArgumentException e) {
            throw OperatorException.failure("cannot read the ballot " + file + ": " + e.getMessage(), e);
        }
    }

    /** Leaves out the secret value and nonce. */
    @Override
    public String toString() {
        return "BallotFile[" + decision + ", " + instance + "]";
    }
}
