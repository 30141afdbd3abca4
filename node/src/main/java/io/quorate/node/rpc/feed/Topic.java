package io.quorate.node.rpc.feed;

import io.quorate.api.json.Json;
import io.quorate.api.module.ProtoJson;
import io.quorate.chain.ModuleSchemas;
import io.quorate.chain.module.Encoding;
import io.quorate.chain.module.ModuleSchema;
import io.quorate.chain.module.Operation;
import io.quorate.chain.slashing.EvidenceRules;
import io.quorate.node.runtime.clients.FinalBlock;
import io.quorate.protocol.port.Application.Event;
import io.quorate.protocol.types.BlockHeader;
import io.quorate.protocol.types.Signers;
import io.quorate.protocol.types.Transaction;
import io.quorate.protocol.types.TransactionResult;
import java.math.BigInteger;
import java.util.AbstractList;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/** Selects what subscribers are sent of each final block. Immutable. */
sealed interface Topic extends FeedSource {
    /** The events to send for a block, in order. */
    List<ObjectNode> of(FinalBlock block);

    /** The header of each block. */
    record Blocks() implements Topic {
        @Override
        public String label() {
            return "blocks";
        }

        @Override
        public List<ObjectNode> of(FinalBlock block) {
            BlockHeader header = block.block().header();
            return List.of(Json.object()
                    .put("id", block.block().id().toString())
                    .put("parentId", header.parent().toString())
                    .put("epoch", header.epoch().number())
                    .put("proposer", header.proposer().number())
                    .put("timeMillis", header.time().millis())
                    .put("transactionCount", header.transactionCount())
                    .put("stateRoot", header.stateRoot().toHex()));
        }
    }

    /** Each block with its own finalization certificate, which makes all blocks before it final too. */
    record Finality() implements Topic {
        @Override
        public String label() {
            return "finality";
        }

        @Override
        public List<ObjectNode> of(FinalBlock block) {
            return block.finalization()
                    .map(certificate -> {
                        ObjectNode json = Json.object()
                                .put("id", block.block().id().toString())
                                .put("epoch", certificate.round().epoch().number())
                                .put("view", certificate.view().number());
                        ArrayNode signers = json.putArray("signers");
                        Signers indexes = certificate.signers();
                        for (int i = indexes.nextAfter(-1); i >= 0; i = indexes.nextAfter(i)) {
                            signers.add(i);
                        }
                        return List.of(json);
                    })
                    .orElse(List.of());
        }
    }

    /**
     * The events of an application's topic.
     *
     * @param only the value of the topic's filter; empty for all events
     */
    record OfApplication(EventTopic topic, Optional<String> only) implements Topic {
        @Override
        public String label() {
            return topic.label();
        }

        @Override
        public List<ObjectNode> of(FinalBlock block) {
            List<ObjectNode> json = new ArrayList<>();
            for (Event event : block.events()) {
                boolean wanted = event.name().startsWith(topic.module() + ".")
                        && only.map(value -> value.equals(
                                        event.fields().get(topic.filter().name())))
                                .orElse(true);
                if (wanted) {
                    json.add(toJson(event, topic.numbers()));
                }
            }
            return json;
        }
    }

    /** The events that one module emits. */
    record Events(String module) implements Topic {
        @Override
        public String label() {
            return "events";
        }

        @Override
        public List<ObjectNode> of(FinalBlock block) {
            List<ObjectNode> selected = new ArrayList<>();
            for (Event event : block.events()) {
                if (event.name().startsWith(module + ".")) {
                    ObjectNode json = Json.object().put("name", event.name());
                    event.fields().forEach(json.putObject("fields")::put);
                    selected.add(json);
                }
            }
            return selected;
        }
    }

    /** The successful calls of one module, with their results. */
    record Calls(ModuleSchema<?, ?, ?, ?> module, ModuleSchemas schemas) implements Topic {
        @Override
        public String label() {
            return "calls";
        }

        @Override
        public List<ObjectNode> of(FinalBlock block) {
            List<Supplier<ObjectNode>> selected = new ArrayList<>();
            for (int i = 0; i < block.results().size(); i++) {
                if (block.results().get(i) instanceof TransactionResult.Ok ok) {
                    add(block.block().transactions().get(i), ok, selected);
                }
            }
            // The JSON of all calls of a block may not fit into memory, so each is converted when it is sent.
            return new AbstractList<>() {
                @Override
                public ObjectNode get(int index) {
                    return selected.get(index).get();
                }

                @Override
                public int size() {
                    return selected.size();
                }
            };
        }

        private void add(Transaction transaction, TransactionResult.Ok ok, List<Supplier<ObjectNode>> selected) {
            List<byte[]> operations = transaction.operations();
            for (int i = 0; i < operations.size(); i++) {
                byte[] operation = operations.get(i);
                byte[] result = ok.results().get(i);
                if (Operation.isFor(module.name(), operation)) {
                    selected.add(() -> describe(transaction, operation, result));
                }
            }
        }

        private ObjectNode describe(Transaction transaction, byte[] operation, byte[] result) {
            ObjectNode json = Json.object()
                    .put("txId", transaction.id().toString())
                    .put("sender", transaction.sender().toHex());
            json.set(
                    "call",
                    ProtoJson.bounded(Encoding.decodeStrictly(
                            module.call(), Operation.envelope(operation).getCall())));
            return json.set("result", ProtoJson.ofResult(schemas, result));
        }
    }

    /** Penalties of validators. */
    record Evidence() implements Topic {
        private static final Set<String> NUMBERS = Set.of("penalty", "stake", "epoch", "view", "height", "time");

        @Override
        public String label() {
            return "evidence";
        }

        @Override
        public List<ObjectNode> of(FinalBlock block) {
            return block.events().stream()
                    .filter(event -> event.name().equals(EvidenceRules.VALIDATOR_SLASHED))
                    .map(event -> toJson(event, NUMBERS))
                    .toList();
        }
    }

    /** The outcomes of one sender's transactions. */
    record Transactions(String sender, ModuleSchemas schemas) implements Topic {
        @Override
        public String label() {
            return "transactions";
        }

        @Override
        public List<ObjectNode> of(FinalBlock block) {
            List<ObjectNode> json = new ArrayList<>();
            List<Transaction> transactions = block.block().transactions();
            for (int i = 0; i < transactions.size(); i++) {
                Transaction transaction = transactions.get(i);
                if (transaction.sender().toHex().equals(sender)) {
                    ObjectNode one = Json.object()
                            .put("txId", transaction.id().toString())
                            .put("txIndex", i);
                    if (i < block.results().size()) {
                        result(block.results().get(i), one);
                    }
                    json.add(one);
                }
            }
            return json;
        }

        private void result(TransactionResult result, ObjectNode json) {
            json.put("ok", result instanceof TransactionResult.Ok);
            if (result instanceof TransactionResult.Failed failed) {
                json.put("operation", failed.operation())
                        .put("module", failed.module())
                        .put("code", failed.code())
                        .put("message", schemas.message(failed));
            }
        }
    }

    private static ObjectNode toJson(Event event, Set<String> numbers) {
        ObjectNode json = Json.object().put("name", event.name());
        event.fields().forEach((field, value) -> {
            // The key "name" is taken by the event's own name, so the validator's name gets another.
            String name = field.equals("name") ? "validator" : field;
            if (numbers.contains(name) && value.matches("[0-9]{1,40}")) {
                json.put(name, new BigInteger(value));
            } else {
                json.put(name, value);
            }
        });
        return json;
    }
}
