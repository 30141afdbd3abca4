package io.quorate.cli.members;

import io.quorate.api.json.Json;
import io.quorate.api.rpc.ConsensusAnswers.Validators;
import io.quorate.api.rpc.ErrorCode;
import io.quorate.api.rpc.GovernanceAnswers.ChainParameters;
import io.quorate.api.rpc.GovernanceAnswers.Objections;
import io.quorate.api.rpc.GovernanceAnswers.ParameterSet;
import io.quorate.api.rpc.GovernanceAnswers.ProposalCheck;
import io.quorate.api.rpc.GovernanceAnswers.ProposalDetails;
import io.quorate.api.rpc.GovernanceAnswers.ProposalList;
import io.quorate.api.rpc.InstanceAnswers.Identity;
import io.quorate.api.rpc.MemberAnswers.Executed;
import io.quorate.api.rpc.MemberAnswers.MemberDetails;
import io.quorate.chain.module.Encoding;
import io.quorate.chain.proto.GovernanceProto.Proposal;
import io.quorate.cli.genesis.ShortEpochs;
import io.quorate.cli.genesis.ShortEpochs.Figures;
import io.quorate.cli.rpc.RpcClient;
import io.quorate.cli.rpc.ShortIds;
import io.quorate.client.Consistency;
import io.quorate.client.RpcErrorException;
import io.quorate.crypto.hash.Hash;
import io.quorate.crypto.signature.PublicKey;
import io.quorate.node.errors.OperatorException;
import io.quorate.protocol.types.IdPrefix;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import tools.jackson.databind.node.ObjectNode;

/** Reads members and proposals from a node, and submits owner requests through it. */
public record GovernanceClient(RpcClient client) {
    private static final int PAGE = 50;
    private static final int MAX_LISTED = 1_000;

    /** A member, without its keys. */
    MemberDetails member(String name) throws InterruptedException {
        return require("member.get", Json.object().put("name", name).put("limit", 0), MemberDetails.class);
    }

    /** The member of an active key, without its keys. */
    MemberDetails member(PublicKey key) throws InterruptedException {
        return require("member.get", byKey(key), MemberDetails.class);
    }

    /** As {@link #member(PublicKey)}; empty for a key of no member, and for a revoked one. */
    public Optional<MemberDetails> findMember(PublicKey key) throws InterruptedException {
        return find("member.get", byKey(key), MemberDetails.class);
    }

    private static ObjectNode byKey(PublicKey key) {
        return Json.object().put("key", key.address().toHex()).put("limit", 0);
    }

    VerifiedProposal proposal(Hash id) throws InterruptedException {
        return VerifiedProposal.of(id, require("proposal.get", byId(id), ProposalDetails.class));
    }

    /** Completes the id of one of the first {@value #MAX_LISTED} proposals. A faulty node could list them without end. */
    Hash proposalId(IdPrefix prefix) throws InterruptedException {
        if (prefix.isWhole()) {
            return Hash.fromHex(prefix.digits());
        }
        List<Hash> ids = new ArrayList<>();
        for (int offset = 0; ids.size() == offset && offset < MAX_LISTED; offset += PAGE) {
            client.call("proposal.list", Json.object().put("offset", offset).put("limit", PAGE), ProposalList.class)
                    .proposals()
                    .forEach(line -> ids.add(line.id()));
        }
        return ShortIds.only("proposal", prefix, ids, id -> id);
    }

    Optional<VerifiedProposal> findProposal(Hash id) throws InterruptedException {
        return find("proposal.get", byId(id), ProposalDetails.class).map(details -> VerifiedProposal.of(id, details));
    }

    private static ObjectNode byId(Hash id) {
        return Json.object().put("id", id.toHex());
    }

    /** Empty if the node is too old to check a proposal. */
    Optional<Objections> objections(Proposal proposal) throws InterruptedException {
        return client.typed("proposal.check", _ -> {
            try {
                return Optional.of(check(client, proposal));
            } catch (RpcErrorException e) {
                if (e.code() == ErrorCode.METHOD_NOT_FOUND.number()) {
                    return Optional.empty();
                }
                throw e;
            }
        });
    }

    /** A proposal may build on one that has just passed at another node, so a failure is confirmed. */
    Optional<Objections> confirmedObjections(Proposal proposal) throws InterruptedException {
        Optional<Objections> found = objections(proposal);
        if (found.flatMap(Objections::failure).isEmpty()) {
            return found;
        }
        return client.typed("proposal.check", _ -> {
            try {
                return Optional.of(check(client.with(Consistency.LINEARIZABLE), proposal));
            } catch (RpcErrorException unconfirmed) {
                return found;
            }
        });
    }

    private static Objections check(RpcClient node, Proposal proposal)
            throws RpcErrorException, IOException, InterruptedException {
        ObjectNode parameters = Json.object().put("content", HexFormat.of().formatHex(Encoding.encode(proposal)));
        return node.tryCall("proposal.check", parameters, ProposalCheck.class).objections();
    }

    ChainParameters parameters() throws InterruptedException {
        return client.call("chain.parameters", ChainParameters.class);
    }

    Validators validators() throws InterruptedException {
        return client.call("consensus.validators", Validators.class);
    }

    boolean isDevelopmentChain() throws InterruptedException {
        return client.call("system.identity", Identity.class).development();
    }

    /**
     * Says whether a change would make the epochs of a production chain too short. The changes that wait for the next
     * epoch count as made.
     *
     * @param validators the size of the set before the change
     */
    public List<String> harmToEpochs(int validators, UnaryOperator<Figures> change) throws InterruptedException {
        if (isDevelopmentChain()) {
            return List.of();
        }
        ChainParameters known = parameters();
        ParameterSet next = known.next().orElse(known.current());
        Figures before = new Figures(
                Duration.ofMillis(next.epochDurationMillis()),
                Duration.ofMillis(next.blockIntervalMillis()),
                validators);
        return ShortEpochs.harmOf(before, change.apply(before));
    }

    /** Returns when the request is final. Later reads reflect it. */
    Executed submit(RequestFile signed, boolean force) throws InterruptedException {
        ObjectNode parameters = Json.of(signed);
        return client.call("member.submit", force ? parameters.put("force", true) : parameters, Executed.class);
    }

    private <T extends Record> T require(String method, ObjectNode parameters, Class<T> type)
            throws InterruptedException {
        return client.typed(method, _ -> {
            try {
                return read(method, parameters, type);
            } catch (RpcErrorException e) {
                if (isNotFound(e)) {
                    throw OperatorException.failure(RpcClient.describe(e), e);
                }
                throw e;
            }
        });
    }

    private <T extends Record> Optional<T> find(String method, ObjectNode parameters, Class<T> type)
            throws InterruptedException {
        return client.typed(method, _ -> {
            try {
                return Optional.of(read(method, parameters, type));
            } catch (RpcErrorException e) {
                if (isNotFound(e)) {
                    return Optional.empty();
                }
                throw e;
            }
        });
    }

    /** What another member has just written at its own node may not have arrived here, so an absence is confirmed. */
    private <T extends Record> T read(String method, ObjectNode parameters, Class<T> type)
            throws RpcErrorException, IOException, InterruptedException {
        try {
            return client.tryCall(method, parameters, type);
        } catch (RpcErrorException absent) {
            if (!isNotFound(absent)) {
                throw absent;
            }
            try {
                return client.with(Consistency.LINEARIZABLE).tryCall(method, parameters, type);
            } catch (RpcErrorException unconfirmed) {
                throw absent;
            }
        }
    }

    private static boolean isNotFound(RpcErrorException e) {
        return e.code() == ErrorCode.NOT_FOUND.number();
    }
}
