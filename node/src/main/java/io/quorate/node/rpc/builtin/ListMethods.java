package io.quorate.node.rpc.builtin;

import io.quorate.api.json.Doc;
import io.quorate.api.json.Values;
import io.quorate.api.rpc.DecisionJson;
import io.quorate.api.rpc.ErrorCode;
import io.quorate.api.rpc.LedgerAnswers;
import io.quorate.chain.members.Members;
import io.quorate.chain.module.Identifiers;
import io.quorate.chain.module.Names;
import io.quorate.chain.module.StateReader;
import io.quorate.chain.store.TableReader;
import io.quorate.modules.LedgerQueries.DecisionSummary;
import io.quorate.modules.decisions.Decision;
import io.quorate.modules.decisions.Decisions;
import io.quorate.modules.decisions.QuorumTables;
import io.quorate.modules.decisions.SignedDecisions;
import io.quorate.node.rpc.Arguments;
import io.quorate.node.rpc.RpcAnswer;
import io.quorate.node.rpc.RpcException;
import io.quorate.node.rpc.RpcFunction;
import io.quorate.node.rpc.access.Scope;
import io.quorate.node.rpc.methods.ReadOptions;
import io.quorate.node.rpc.methods.StateReads;
import io.quorate.protocol.types.BlockTime;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/** The methods that list decisions and instances. Each call reads a bounded number of entries, and says where to continue. */
record ListMethods(StateReads reads) {
    private static final int PAGE = DecisionJson.PAGE;

    /** Maximum number of decisions that one call compares with its filters. */
    private static final int MAX_EXAMINED = 1_000;

    private static final String AFTER = "the value of next in the previous answer, to continue from there";

    private record Filter(
            @Doc(
                    "only open signed decisions that lack a vote of this instance (MEMBER/NAME), or of any instance of this"
                            + " member (MEMBER); they are listed by their opener, the oldest first, once for each missing vote")
            @Values(min = 1, max = CommonFields.MAX_INSTANCE)
            Optional<String> waitingFor,

            @Doc("only decisions with this status") Optional<Decision.Status> status,

            @Doc("true for only signed decisions, false for only others")
            Optional<Boolean> signed,

            @Doc("only topics that begin with this text, such as MEMBER/") @Values(max = 128)
            Optional<String> prefix,

            @Doc(AFTER) @Values(max = 256) Optional<String> after,

            @Doc("how many decisions to list, at most " + PAGE) @Values(min = 1, max = PAGE, fallback = "" + PAGE)
            int limit) {
        boolean matches(Candidate candidate, BlockTime now) {
            Decision decision = candidate.decision();
            Decision.Status current = decision.status(now);
            return status.orElse(current) == current
                    && signed.orElse(decision.isSigned()) == decision.isSigned()
                    && decision.topic().startsWith(prefix.orElse(""))
                    && (waitingFor.isEmpty()
                            || (!current.isClosed()
                                    && isFor(candidate.waitingFor().orElseThrow())));
        }

        private boolean isFor(String instance) {
            return waitingFor.equals(Optional.of(instance)) || waitingFor.equals(Names.member(instance));
        }
    }

    /** A decision to compare with the filter, and the position from which a list continues after it. */
    private record Candidate(Decision decision, Optional<String> waitingFor, String position) {}

    @RpcFunction(value = "system.quorum.list", errors = ErrorCode.STALE, scope = Scope.READ)
    @Doc("Decisions that match all given filters, the latest first. One call examines at most " + MAX_EXAMINED
            + " decisions, so continue while the answer has next, even if its list is empty.")
    CompletableFuture<RpcAnswer<LedgerAnswers.DecisionList>> decisions(
            Filter filter, ReadOptions options, Arguments call) {
        return reads.read(options, call.caller(), (state, asOf) -> {
            StateReader tables = new TableReader(state);
            Iterator<Candidate> candidates = filter.waitingFor().isPresent()
                    ? waiting(tables, filter.waitingFor().get(), filter)
                    : latest(tables, filter.after());
            List<LedgerAnswers.ListedDecision> page = new ArrayList<>();
            String position = "";
            for (int examined = 0;
                    examined < MAX_EXAMINED && page.size() < filter.limit() && candidates.hasNext();
                    examined++) {
                Candidate next = candidates.next();
                position = next.position();
                if (filter.matches(next, asOf.timeMillis())) {
                    page.add(listed(tables, next, asOf.timeMillis()));
                }
            }
            return new LedgerAnswers.DecisionList(
                    page, candidates.hasNext() ? Optional.of(position) : Optional.empty(), asOf);
        });
    }

    /** A prefix that names the opener leads straight to its decisions, however many the others have opened. */
    private static Iterator<Candidate> waiting(StateReader tables, String voter, Filter filter) {
        String member = Names.member(voter).orElse(voter);
        String first = filter.prefix()
                .flatMap(Names::member)
                .map(SignedDecisions::before)
                .orElse("");
        return Stream.iterate(
                        SignedDecisions.waiting(tables, member, filter.after().orElse(first), PAGE),
                        batch -> !batch.isEmpty(),
                        batch -> SignedDecisions.waiting(
                                tables, member, batch.get(batch.size() - 1).position(), PAGE))
                .flatMap(List::stream)
                .takeWhile(each -> each.position().startsWith(first))
                .map(each -> new Candidate(each.decision(), Optional.of(each.instance()), each.position()))
                .iterator();
    }

    private static Iterator<Candidate> latest(StateReader tables, Optional<String> after) throws RpcException {
        long end = tables.getOrDefault(QuorumTables.TOTALS, "").getDecisions();
        if (after.isPresent()) {
            if (!after.get().matches("[0-9]{1,18}")) {
                throw Arguments.invalid("after", "must be the value of next in an answer with the same filters");
            }
            end = Math.min(end, Long.parseLong(after.get()));
        }
        return LongStream.iterate(end - 1, number -> number >= 0, number -> number - 1)
                .mapToObj(number -> new Candidate(
                        Decisions.at(tables, number).orElseThrow(), Optional.empty(), Long.toString(number)))
                .iterator();
    }

    private static LedgerAnswers.ListedDecision listed(StateReader tables, Candidate candidate, BlockTime now) {
        Decision decision = candidate.decision();
        return new LedgerAnswers.ListedDecision(
                DecisionJson.Line.of(DecisionSummary.of(decision, now)),
                decision.opening().member(),
                decision.opening().time(),
                decision.rules().ballot().end(),
                decision.isSigned(),
                SignedDecisions.request(tables, decision)
                        .flatMap(request -> request.description().lines().findFirst()),
                candidate.waitingFor());
    }

    @RpcFunction(value = "system.instances", errors = ErrorCode.STALE, scope = Scope.READ)
    @Doc("The instances that members have registered, also revoked ones, in the order of their names.")
    CompletableFuture<RpcAnswer<LedgerAnswers.Instances>> instances(
            @Doc("only those of this member") @Values(min = 1, max = Identifiers.MAX_LENGTH) Optional<String> member,
            @Doc(AFTER) @Values(max = CommonFields.MAX_INSTANCE) Optional<String> after,
            ReadOptions options,
            Arguments call) {
        String prefix = member.map(name -> name + "/").orElse("");
        String from = after.filter(name -> name.startsWith(prefix))
                .map(name -> name + "\0")
                .orElse(prefix);
        return reads.read(options, call.caller(), (state, asOf) -> {
            List<String> found = new TableReader(state)
                    .scan(Members.INSTANCES, from, PAGE + 1).stream()
                            .map(Map.Entry::getKey)
                            .filter(name -> name.startsWith(prefix))
                            .toList();
            return new LedgerAnswers.Instances(
                    found.stream()
                            .limit(PAGE)
                            .map(name -> MemberInstance.find(state, name)
                                    .orElseThrow()
                                    .toJson(name, Optional.empty()))
                            .toList(),
                    found.size() > PAGE ? Optional.of(found.get(PAGE - 1)) : Optional.empty(),
                    asOf);
        });
    }
}
