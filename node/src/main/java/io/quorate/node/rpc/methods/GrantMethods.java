package io.quorate.node.rpc.methods;

import io.quorate.api.json.Doc;
import io.quorate.api.json.Values;
import io.quorate.api.rpc.AsOf;
import io.quorate.api.rpc.ConsensusAnswers.GrantState;
import io.quorate.api.rpc.ConsensusAnswers.Voter;
import io.quorate.api.rpc.ErrorCode;
import io.quorate.chain.ChainQueries;
import io.quorate.chain.staking.Grant;
import io.quorate.chain.staking.ValidatorAccount;
import io.quorate.node.rpc.Arguments;
import io.quorate.node.rpc.RpcAnswer;
import io.quorate.node.rpc.RpcException;
import io.quorate.node.rpc.RpcFunction;
import io.quorate.node.runtime.NodeService;
import io.quorate.protocol.types.Bytes;
import io.quorate.protocol.types.Epoch;
import io.quorate.protocol.types.Height;
import io.quorate.protocol.types.Validator;
import io.quorate.protocol.types.ValidatorSet;
import io.quorate.protocol.types.VotingPower;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/** The method {@code consensus.grant}: who has signed a grant of stake, and whose signatures are missing. */
final class GrantMethods {
    private final NodeService node;
    private final StateReads reads;

    GrantMethods(NodeService node, StateReads reads) {
        this.node = node;
        this.reads = reads;
    }

    @RpcFunction(
            value = "consensus.grant",
            errors = {ErrorCode.NOT_FOUND, ErrorCode.STALE})
    @Doc("A grant of stake that at least one validator has signed, and who has signed it.")
    CompletableFuture<RpcAnswer<GrantState>> grant(
            @Doc("the grant's id: 16 bytes") @Values(min = Grant.ID_BYTES, max = Grant.ID_BYTES) Bytes id,
            ReadOptions options,
            Arguments call) {
        return reads.read(options, call.caller(), (state, asOf) -> describe(id, new ChainQueries(state), asOf));
    }

    /** The validators of the block after this one. */
    private ValidatorSet setAfter(Height height) {
        Epoch epoch = node.blocks().header(height).orElseThrow().epoch();
        return node.blocks()
                .epoch(epoch.next())
                .filter(next -> next.height().equals(height))
                .or(() -> node.blocks().epoch(epoch))
                .orElseThrow()
                .set();
    }

    private GrantState describe(Bytes id, ChainQueries queries, AsOf asOf) throws RpcException {
        ValidatorSet set = setAfter(asOf.height());
        Grant grant = queries.grant(id)
                .orElseThrow(() -> RpcException.notFound("no validator has signed a grant with the id " + id));
        List<Voter> signed = new ArrayList<>();
        List<Voter> missing = new ArrayList<>();
        if (!grant.executed()) {
            for (Validator validator : set.validators()) {
                ValidatorAccount account = queries.validatorOf(validator.key())
                        .orElseThrow(() -> new IllegalStateException("a validator of the set has no account"));
                (grant.signers().contains(account.account()) ? signed : missing).add(Voter.of(validator, account));
            }
        }
        return new GrantState(
                grant.account(),
                grant.amount(),
                grant.executed(),
                signed.stream().map(Voter::power).reduce(new VotingPower(0), VotingPower::plus),
                set.total().leastQuorum(),
                signed,
                missing,
                asOf);
    }
}
