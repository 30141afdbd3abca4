package io.quorate.node.rpc.methods;

import io.quorate.api.json.Doc;
import io.quorate.api.rpc.ErrorCode;
import io.quorate.api.rpc.NodeAnswers.Rotated;
import io.quorate.chain.ChainQueries;
import io.quorate.chain.module.FailureReason;
import io.quorate.chain.staking.KeyProofs;
import io.quorate.chain.staking.StakingCalls;
import io.quorate.chain.staking.StakingFailures;
import io.quorate.chain.staking.ValidatorAccount;
import io.quorate.crypto.signature.PublicKey;
import io.quorate.crypto.signature.Signature;
import io.quorate.crypto.signature.Signer;
import io.quorate.node.config.Chains;
import io.quorate.node.config.ConsensusKeyring;
import io.quorate.node.rpc.Arguments;
import io.quorate.node.rpc.RpcAnswer;
import io.quorate.node.rpc.RpcError;
import io.quorate.node.rpc.RpcException;
import io.quorate.node.rpc.RpcFunction;
import io.quorate.node.rpc.access.Scope;
import io.quorate.node.runtime.NodeService;
import io.quorate.protocol.types.Epoch;
import io.quorate.protocol.types.Height;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** The method {@code node.rotateKey}: replaces the key of this node's validator while the node runs. */
final class RotationMethods {
    private final NodeService node;
    private final Signer account;
    private final SignedCalls calls;

    RotationMethods(NodeService node, Signer account, SignedCalls calls) {
        this.node = node;
        this.account = account;
        this.calls = calls;
    }

    @RpcFunction(value = "node.rotateKey", signed = true, scope = Scope.ADMIN, local = true)
    @Doc("Rotates this validator's consensus key, effective from the next epoch. The node generates and"
            + " stores the new key, unless one of its signer is given.")
    CompletableFuture<RpcAnswer<Rotated>> rotateKey(
            @Doc("a new key that this node's signer holds") Optional<PublicKey> key,
            @Doc("that key's signature of the rotation, from quorate signer prove --for rotation")
                    Optional<Signature> proof,
            @Doc("the old key's signature, if that key is at the signer too") Optional<Signature> oldProof,
            Arguments call)
            throws RpcException {
        ChainQueries queries = new ChainQueries(node.blocks().state());
        PublicKey stakeAccount = queries.accountOf(account.publicKey());
        ValidatorAccount.Keys keys = queries.validator(stakeAccount)
                .flatMap(ValidatorAccount::keys)
                .orElseThrow(() -> refused(
                        StakingFailures.NOT_A_VALIDATOR,
                        "this node's operator key belongs to no member with a validator"));
        if (keys.next().isPresent()) {
            throw refused(
                    StakingFailures.ROTATION_PENDING, "a key rotation is already pending until the end of the epoch");
        }
        ConsensusKeyring keyring = node.votingKeys();
        if (!keyring.holds(keys.current())) {
            throw refused(
                    StakingFailures.NOT_A_VALIDATOR,
                    "this node does not vote with the validator's key " + keys.current());
        }
        if (key.isEmpty() && keyring.local(keys.current()).isEmpty()) {
            throw needsProof(keys.current());
        }
        // Stored and held before the chain learns of it, so that no vote is missed.
        PublicKey next = key.or(() -> keyring.next().map(Signer::publicKey))
                .orElseThrow(() ->
                        refused(StakingFailures.INVALID_KEY, "development keys are public and cannot be rotated"));
        if (!keyring.holds(next)) {
            throw refused(
                    StakingFailures.INVALID_KEY,
                    "this node could not vote with key " + next.brief()
                            + ": restart the signer so that it loads the key, and start this node with --signer");
        }
        byte[] statement = KeyProofs.rotation(node.genesis().chain(), stakeAccount, keys.current(), next);
        if (proof.filter(given -> !Chains.votes(node.genesis()).verify(next, statement, given))
                .isPresent()) {
            throw refused(
                    StakingFailures.INVALID_KEY,
                    "the proof is for another rotation: make one with --account " + stakeAccount.address()
                            + " --old-key " + keys.current().brief());
        }
        return calls.send(
                call.caller(),
                account,
                StakingCalls.rotateKey(
                        next, signature(keys.current(), oldProof, statement), signature(next, proof, statement)),
                done -> new Rotated(next, epochAfter(done.height()), done.height(), done.id()));
    }

    private Signature signature(PublicKey key, Optional<Signature> given, byte[] statement) throws RpcException {
        return given.or(() -> node.votingKeys().local(key).map(signer -> signer.sign(statement)))
                .orElseThrow(() -> needsProof(key));
    }

    private static RpcException needsProof(PublicKey key) {
        return refused(
                StakingFailures.INVALID_KEY,
                "key " + key.brief()
                        + " is at a signer: run quorate signer prove --for rotation there, and pass its file to quorate key rotate --proof");
    }

    private Epoch epochAfter(Height height) {
        return node.blocks().header(height).orElseThrow().epoch().next();
    }

    private static RpcException refused(FailureReason failure, String reason) {
        return RpcError.of(ErrorCode.TRANSACTION_REFUSED, reason)
                .with("code", failure.code())
                .asException();
    }
}
