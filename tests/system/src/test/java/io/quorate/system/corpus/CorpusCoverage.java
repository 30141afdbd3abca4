package io.quorate.system.corpus;

import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Message;
import io.quorate.chain.ChainFailures;
import io.quorate.chain.ModuleSchemas;
import io.quorate.chain.module.Encoding;
import io.quorate.chain.module.ModuleSchema;
import io.quorate.chain.module.Operation;
import io.quorate.chain.proto.ChainProto;
import io.quorate.chain.proto.GovernanceProto;
import io.quorate.chain.proto.StakingProto;
import io.quorate.protocol.codec.StoredForms;
import io.quorate.protocol.port.Application.Event;
import io.quorate.protocol.types.Evidence;
import io.quorate.protocol.types.Transaction;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/** Names the cases that this build has, and those that a block exercises. The schemas give operations and failures. */
final class CorpusCoverage {
    /** These modules share their failures, since governance acts on members and stakes. */
    private static final Set<String> SYSTEM = Set.of("governance", "members", "staking", "slashing");

    private CorpusCoverage() {}

    static Set<String> required(ModuleSchemas schemas) {
        Set<String> cases = new TreeSet<>();
        ChainFailures.all().forEach(reason -> cases.add(failure("", reason.code(), reason.variant())));
        for (ModuleSchema<?, ?, ?, ?> schema : schemas.all()) {
            schema.failures().forEach(reason -> cases.add(failure(schema.name(), reason.code(), reason.variant())));
            cases.add("module " + schema.name());
            addAlternatives(schema.call().getDescriptorForType(), new HashSet<>(), cases);
        }
        addAlternatives(GovernanceProto.OwnerRequest.getDescriptor(), new HashSet<>(), cases);
        addEvidence(Evidence.class, cases);
        Stream.of(
                        "BLOCK_WORK_EXCEEDED",
                        "TOO_MUCH_EVIDENCE",
                        "BUDGET_EXHAUSTED",
                        "ALREADY_EXECUTED",
                        "TOO_LONG",
                        "EXPIRED",
                        "EXPIRY_TOO_FAR",
                        "UNKNOWN_SENDER",
                        "KEY_REVOKED",
                        "NOT_PERMITTED")
                .forEach(code -> cases.add("invalid block " + code));
        Stream.of(
                        "validator.joined",
                        "validator.left",
                        "validator.changed",
                        "validator.kept",
                        "governance.parameters.changed",
                        "governance.upgrade.applied")
                .forEach(name -> cases.add("event " + name));
        return cases;
    }

    private static void addAlternatives(Descriptor type, Set<Descriptor> visited, Set<String> cases) {
        for (FieldDescriptor field : type.getFields()) {
            if (field.getRealContainingOneof() != null) {
                cases.add(field.getFullName());
            }
            if (field.getJavaType() == FieldDescriptor.JavaType.MESSAGE && visited.add(field.getMessageType())) {
                addAlternatives(field.getMessageType(), visited, cases);
            }
        }
    }

    private static void addEvidence(Class<?> type, Set<String> cases) {
        if (type.isSealed()) {
            Stream.of(type.getPermittedSubclasses()).forEach(kind -> addEvidence(kind, cases));
        } else {
            cases.add("evidence " + type.getSimpleName());
        }
    }

    /** The cases in the block that a chain has just executed. An operation counts only if it has succeeded. */
    static Set<String> exercised(CorpusChain chain, List<Transaction> transactions, JsonNode outcome) {
        if (outcome.has("invalid")) {
            return Set.of("invalid block " + outcome.get("invalid").asString());
        }
        Set<String> cases = new TreeSet<>();
        for (Event event : chain.events()) {
            cases.add("event " + event.name());
            if (event.name().equals("governance.upgrade.cancelled")) {
                cases.add(failure("governance", event.fields().get("reason"), 0));
            }
        }
        for (int index = 0; index < transactions.size(); index++) {
            String[] status =
                    outcome.get("status of transaction " + index).asString().split(" ", -1);
            if (status.length == 1) {
                cases.addAll(operations(chain, transactions.get(index)));
            } else {
                cases.add(failure(status[0], status[1], Integer.parseInt(status[2])));
            }
        }
        return cases;
    }

    /** The modules that a transaction calls, and the alternatives that its calls choose at any depth. */
    static Set<String> operations(CorpusChain chain, Transaction transaction) {
        Set<String> cases = new LinkedHashSet<>();
        for (byte[] encoded : transaction.operations()) {
            try {
                ChainProto.Operation operation = Operation.envelope(encoded);
                cases.add("module " + operation.getModule());
                chain.application()
                        .schemas()
                        .find(operation.getModule())
                        .ifPresent(schema ->
                                addChosen(Encoding.decodeStrictly(schema.call(), operation.getCall()), cases));
            } catch (IllegalArgumentException e) {
                cases.add("malformed operation");
            }
        }
        return cases;
    }

    private static void addChosen(Object value, Set<String> cases) {
        if (value instanceof List<?> repeated) {
            repeated.forEach(element -> addChosen(element, cases));
        } else if (value instanceof GovernanceProto.SignedOwnerRequest signed) {
            addChosen(
                    Encoding.decodeStrictly(GovernanceProto.OwnerRequest.getDefaultInstance(), signed.getRequest()),
                    cases);
        } else if (value instanceof StakingProto.SubmitEvidence call) {
            cases.add("evidence "
                    + StoredForms.evidence(call.getEvidence().toByteArray())
                            .getClass()
                            .getSimpleName());
        } else if (value instanceof Message message) {
            message.getAllFields().forEach((field, inner) -> {
                if (field.getRealContainingOneof() != null) {
                    cases.add(field.getFullName());
                }
                addChosen(inner, cases);
            });
        }
    }

    private static String failure(String module, String code, int variant) {
        boolean general =
                ChainFailures.all().stream().anyMatch(reason -> reason.code().equals(code));
        return (general || SYSTEM.contains(module) ? "system" : module) + " " + code + " " + variant;
    }
}
