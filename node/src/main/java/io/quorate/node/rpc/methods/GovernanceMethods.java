package io.quorate.node.rpc.methods;

import com.google.protobuf.ByteString;
import io.quorate.api.governance.ProposalText;
import io.quorate.api.json.Doc;
import io.quorate.api.json.Values;
import io.quorate.api.module.ProtoJson;
import io.quorate.api.rpc.AsOf;
import io.quorate.api.rpc.ErrorCode;
import io.quorate.api.rpc.GovernanceAnswers.ChainParameters;
import io.quorate.api.rpc.GovernanceAnswers.ModuleLine;
import io.quorate.api.rpc.GovernanceAnswers.ParameterSet;
import io.quorate.api.rpc.GovernanceAnswers.ProposalCheck;
import io.quorate.api.rpc.GovernanceAnswers.ProposalDetails;
import io.quorate.api.rpc.GovernanceAnswers.ProposalLine;
import io.quorate.api.rpc.GovernanceAnswers.ProposalList;
import io.quorate.api.rpc.GovernanceAnswers.Upgrades;
import io.quorate.chain.ModuleSchemas;
import io.quorate.chain.governance.Configuration;
import io.quorate.chain.governance.Proposals;
import io.quorate.chain.module.Encoding;
import io.quorate.chain.proto.GovernanceProto;
import io.quorate.chain.proto.GovernanceProto.Approval;
import io.quorate.chain.proto.GovernanceProto.ProposalState;
import io.quorate.chain.store.TableReader;
import io.quorate.crypto.hash.Hash;
import io.quorate.node.health.Governors;
import io.quorate.node.health.UpgradeStatus;
import io.quorate.node.rpc.Arguments;
import io.quorate.node.rpc.RpcAnswer;
import io.quorate.node.rpc.RpcException;
import io.quorate.node.rpc.RpcFunction;
import io.quorate.node.rpc.access.Scope;
import io.quorate.node.runtime.NodeService;
import io.quorate.protocol.port.ReadableState;
import io.quorate.protocol.types.Bytes;
import io.quorate.protocol.types.ModuleSpec;
import io.quorate.protocol.types.Parameters;
import io.quorate.protocol.types.ValidatorSet;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** The methods that read proposals, and the parameters and the upgrade that they have set. */
record GovernanceMethods(NodeService node, StateReads reads) {
    @RpcFunction(value = "proposal.list", scope = Scope.READ, errors = ErrorCode.STALE)
    @Doc("The proposals. A closed one is listed until the end of the epoch in which it expires.")
    CompletableFuture<RpcAnswer<ProposalList>> list(
            @Doc("number of proposals to skip") @Values(min = 0, max = Integer.MAX_VALUE, fallback = "0") int offset,
            @Doc("maximum number of proposals") @Values(min = 0, max = 50, fallback = "20") int limit,
            ReadOptions options,
            Arguments call) {
        return reads.read(options, call.caller(), (state, asOf) -> {
            ProposalReader reader = reader(state, asOf);
            List<Map.Entry<String, ProposalState>> all =
                    new TableReader(state).scan(Proposals.STATES, "", Integer.MAX_VALUE);
            Comparator<ProposalState> order = Comparator.comparing(reader::isOpen)
                    .thenComparingLong(ProposalState::getExpiry)
                    .reversed();
            List<ProposalLine> page = all.stream()
                    .sorted(Map.Entry.comparingByValue(order))
                    .skip(offset)
                    .limit(limit)
                    .map(entry -> reader.line(Hash.fromHex(entry.getKey()), entry.getValue()))
                    .toList();
            return new ProposalList(page, all.size(), asOf);
        });
    }

    @RpcFunction(
            value = "proposal.get",
            scope = Scope.READ,
            errors = {ErrorCode.NOT_FOUND, ErrorCode.STALE})
    @Doc("A proposal with its content and approvals.")
    CompletableFuture<RpcAnswer<ProposalDetails>> get(
            @Doc("the proposal's id") Hash id, ReadOptions options, Arguments call) {
        return reads.read(options, call.caller(), (state, asOf) -> {
            Proposals proposals = new Proposals(state);
            ProposalState found = proposals
                    .find(id)
                    .orElseThrow(() -> RpcException.notFound(
                            "there is no proposal " + id + ": no owner approves it, or it has expired"));
            GovernanceProto.Proposal content = proposals.content(id).orElseThrow();
            return new ProposalDetails(
                    reader(state, asOf).line(id, found),
                    Bytes.of(Encoding.encode(content)),
                    asOf,
                    ProposalText.lines(content));
        });
    }

    @RpcFunction(value = "proposal.check", scope = Scope.READ, errors = ErrorCode.STALE)
    @Doc("Tries a new or open proposal, and compares it with other changes. member.submit makes the same check.")
    CompletableFuture<RpcAnswer<ProposalCheck>> check(
            @Doc("an encoded quorate.governance.Proposal") @Values(max = Proposals.MAX_BYTES) Bytes content,
            ReadOptions options,
            Arguments call)
            throws RpcException {
        GovernanceProto.Proposal proposal = Arguments.valid("content", () -> {
            GovernanceProto.Proposal decoded = Encoding.decodeStrictly(
                    GovernanceProto.Proposal.getDefaultInstance(), ByteString.copyFrom(content.toBytes()));
            Proposals.checkForm(decoded);
            return decoded;
        });
        return reads.read(
                options, call.caller(), (state, asOf) -> ProposalObjections.check(node.chain(), state, asOf, proposal));
    }

    private ProposalReader reader(ReadableState state, AsOf asOf) throws RpcException {
        ValidatorSet set = reads.setAfter(asOf);
        return new ProposalReader(
                new Proposals(state),
                set,
                Governors.of(state, set),
                asOf.timeMillis().millis());
    }

    private record ProposalReader(Proposals proposals, ValidatorSet set, Governors electorate, long nowMillis) {
        boolean isOpen(ProposalState state) {
            return status(state).equals(ProposalLine.OPEN);
        }

        private String status(ProposalState state) {
            return switch (state.getStatus()) {
                case EXECUTED -> ProposalLine.EXECUTED;
                case FAILED -> ProposalLine.FAILED;
                default -> state.getExpiry() < nowMillis ? ProposalLine.EXPIRED : ProposalLine.OPEN;
            };
        }

        ProposalLine line(Hash id, ProposalState state) {
            return new ProposalLine(
                    id,
                    status(state),
                    state.getExpiry(),
                    ProposalText.summaries(proposals.content(id).orElseThrow()),
                    state.getApprovalsList().stream().map(Approval::getMember).toList(),
                    isOpen(state) ? Optional.of(electorate.tally(counted(state))) : Optional.empty(),
                    state.hasFailure() ? Optional.of(describe(state.getFailure())) : Optional.empty());
        }

        private List<String> counted(ProposalState state) {
            return state.getApprovalsList().stream()
                    .filter(approval -> proposals.power(approval, set) > 0)
                    .map(Approval::getMember)
                    .toList();
        }

        private static String describe(GovernanceProto.Failure failure) {
            return "action " + (failure.getAction() + 1) + " failed with " + failure.getCode() + ": "
                    + Proposals.message(failure);
        }
    }

    @RpcFunction(value = "chain.parameters", scope = Scope.READ, errors = ErrorCode.STALE)
    @Doc("The parameters and modules in force, and those of the next epoch if a proposal has changed them.")
    CompletableFuture<RpcAnswer<ChainParameters>> parameters(ReadOptions options, Arguments call) {
        return reads.read(options, call.caller(), (state, asOf) -> {
            Configuration configuration = node.chain().configuration(state);
            GovernanceProto.Pending pending = configuration.pending();
            List<ModuleSpec> modules = configuration.modules();
            ModuleSchemas schemas = node.chain().schemas().forModules(modules);
            return new ChainParameters(
                    configuration.protocolVersion(),
                    set(
                            configuration.parameters(),
                            modules.stream()
                                    .map(spec -> module(schemas, spec, spec.settings()))
                                    .toList()),
                    Optional.of(pending)
                            .filter(GovernanceProto.Pending::hasParameters)
                            .map(changes -> set(configuration.nextParameters(), nextModules(configuration, schemas))),
                    asOf);
        });
    }

    /** The modules with the settings that they will have in the next epoch. */
    static List<ModuleLine> nextModules(Configuration configuration, ModuleSchemas schemas) {
        GovernanceProto.Pending pending = configuration.pending();
        return configuration.modules().stream()
                .map(spec -> module(schemas, spec, nextSettings(spec, pending)))
                .toList();
    }

    private static ByteString nextSettings(ModuleSpec spec, GovernanceProto.Pending pending) {
        return pending.getModulesList().stream()
                .filter(module -> module.getName().equals(spec.name()))
                .map(GovernanceProto.Module::getSettings)
                .findFirst()
                .orElse(spec.settings());
    }

    private static ModuleLine module(ModuleSchemas schemas, ModuleSpec spec, ByteString settings) {
        return new ModuleLine(
                spec.name(),
                spec.version(),
                spec.jar().map(ModuleSpec.Jar::hash),
                schemas.find(spec.name()).map(schema -> ProtoJson.bounded(schema.decodeSettings(settings))));
    }

    private static ParameterSet set(Parameters parameters, List<ModuleLine> modules) {
        GovernanceProto.Parameters all = Configuration.message(parameters);
        return new ParameterSet(
                all.getDeltaMillis(),
                all.getBlockIntervalMillis(),
                all.getEpochDurationMillis(),
                all.getMaxBlockBytes(),
                all.getMaxBlockTransactions(),
                all.getMaxBlockOperations(),
                all.getEquivocationPenalty(),
                all.getInvalidProposalPenalty(),
                all.getStorageBudgetBytes(),
                all.getStorageBudgetPeriodMillis(),
                modules);
    }

    @RpcFunction(value = "chain.upgrade", scope = Scope.READ, forLogTokens = true, errors = ErrorCode.STALE)
    @Doc("The scheduled upgrade, and which members are ready.")
    CompletableFuture<RpcAnswer<Upgrades>> upgrade(ReadOptions options, Arguments call) {
        return reads.read(
                options,
                call.caller(),
                (state, asOf) -> new Upgrades(UpgradeStatus.of(node.chain(), state, reads.setAfter(asOf)), asOf));
    }
}
