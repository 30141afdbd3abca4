package io.quorate.node.rpc.methods;

import io.quorate.api.json.Doc;
import io.quorate.api.rpc.ErrorCode;
import io.quorate.api.rpc.NodeAnswers.Rotated;
import io.quorate.chain.ChainQueries;
import io.quorate.chain.module.FailureReason;
import io.quorate.chain.staking.KeyProofs;
import io.quorate.chain.staking.StakingFailures;
import io.quorate.chain.staking.StakingOperation;
import io.quorate.chain.staking.ValidatorAccount;
import io.quorate.crypto.signature.PublicKey;
import io.quorate.crypto.signature.Signer;
import io.quorate.node.rpc.RpcAnswer;
import io.quorate.node.rpc.RpcError;
import io.quorate.node.rpc.RpcException;
import io.quorate.node.rpc.RpcFunction;
import io.quorate.node.rpc.access.Scope;
import io.quorate.node.runtime.NodeService;
import io.quorate.protocol.types.Epoch;
import io.quorate.protocol.types.Height;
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

    @RpcFunction(value = "node.rotateKey", signed = true, scope = Scope.ADMIN)
    @Doc("Rotates this validator's consensus key, effective from the next epoch. The node generates and"
            + " stores the new key.")
    CompletableFuture<RpcAnswer<Rotated>> rotateKey() throws RpcException {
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
        Signer old = node.votingKeys().held().stream()
                .filter(key -> key.publicKey().equals(keys.current()))
                .findFirst()
                .orElseThrow(() -> refused(
                        StakingFailures.NOT_A_VALIDATOR,
                        "this node does not vote with the validator's key " + keys.current()));
        // Stored and held before the chain learns of it, so that no vote is missed.
        Signer next = node.votingKeys()
                .next()
                .orElseThrow(() ->
                        refused(StakingFailures.INVALID_KEY, "development keys are public and cannot be rotated"));
        byte[] statement = KeyProofs.rotation(node.genesis().chain(), stakeAccount, old.publicKey(), next.publicKey());
        return calls.send(
                account,
                new StakingOperation.RotateKey(next.publicKey(), old.sign(statement), next.sign(statement)),
                done -> new Rotated(next.publicKey(), epochAfter(done.height()), done.height(), done.id()));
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
