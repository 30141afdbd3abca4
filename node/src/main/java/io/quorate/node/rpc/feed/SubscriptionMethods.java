package io.quorate.node.rpc.feed;

import io.quorate.api.application.Applications;
import io.quorate.api.json.Doc;
import io.quorate.api.json.JsonSchema;
import io.quorate.api.json.Parameter;
import io.quorate.api.json.Values;
import io.quorate.api.module.ModuleNames;
import io.quorate.api.rpc.ErrorCode;
import io.quorate.chain.module.ModuleSchema;
import io.quorate.crypto.hash.Hash;
import io.quorate.crypto.signature.PublicKey;
import io.quorate.modules.values.KvModule;
import io.quorate.node.rpc.Arguments;
import io.quorate.node.rpc.Permissions;
import io.quorate.node.rpc.RpcAnswer;
import io.quorate.node.rpc.RpcError;
import io.quorate.node.rpc.RpcException;
import io.quorate.node.rpc.RpcFunction;
import io.quorate.node.rpc.RpcMethod;
import io.quorate.node.rpc.access.Scope;
import io.quorate.protocol.limits.Lease;
import io.quorate.protocol.types.Bytes;
import io.quorate.protocol.types.ChainId;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** The methods {@code subscribe} and {@code unsubscribe} (rpc.md). */
public final class SubscriptionMethods {
    private final Feed feed;
    private final List<EventTopic> added;
    private final List<RowTopic<?>> rowTopics;

    /** Serves the platform's topics, and these of the applications. */
    public SubscriptionMethods(Feed feed, List<EventTopic> added, List<RowTopic<?>> rowTopics) {
        this.rowTopics = List.copyOf(rowTopics);
        this.feed = feed;
        this.added = List.copyOf(added);
    }

    /** Adds the applications' topics and filters to {@code subscribe}. Callers may rely on the positions. */
    public RpcMethod extend(RpcMethod method) {
        if (!method.name().equals("subscribe")) {
            return method;
        }
        List<Parameter> parameters = new ArrayList<>(method.parameters());
        Parameter topic = parameters.getFirst();
        List<String> labels = new ArrayList<>(((JsonSchema.Choice) topic.jsonSchema()).words());
        for (EventTopic one : added) {
            labels.add(labels.indexOf("evidence"), one.label());
            // The first filter has always come before "module". Any further one must not move that.
            parameters.add(parameters.size() - (one.equals(added.getFirst()) ? 1 : 0), one.filter());
        }
        for (RowTopic<?> one : rowTopics) {
            labels.add(one.module());
            parameters.addAll(one.parameters());
        }
        parameters.set(
                0,
                new Parameter(
                        topic.name(), new JsonSchema.Choice(labels), true, topic.fallback(), topic.description()));
        return method.describedAs(method.description(), parameters, method.result());
    }

    private record Subscribed(
            @Doc("its id on this connection") String subscription,
            @Doc("the first block that is sent") long fromHeight,
            @Doc("the highest final block now") long height,

            @Doc("the chain; resume only at a node that names the same one")
            ChainId chainId) {}

    private record Unsubscribed(
            @Doc("false if there was no such subscription") boolean unsubscribed) {}

    @RpcFunction(
            value = "subscribe",
            errors = {ErrorCode.WEBSOCKET_REQUIRED, ErrorCode.TOO_MANY_SUBSCRIPTIONS, ErrorCode.NOT_FOUND},
            scope = Scope.READ,
            forLogTokens = true,
            local = true)
    @Doc("WebSocket only. Streams finalized data as notifications \"" + Subscription.METHOD
            + "\" {subscription, topic, height, index, event}, in order and without gaps. Notifications \""
            + Subscription.PROGRESS_METHOD
            + "\" {subscription, nextHeight, height, stale} say that all events below nextHeight were sent, and whether"
            + " the node is stale. To resume, subscribe from the height of the last event or from the last nextHeight,"
            + " whichever is greater.")
    CompletableFuture<RpcAnswer<Subscribed>> subscribe(
            @Doc("the kind of notifications")
                    @Values(oneOf = {"blocks", "finality", "evidence", "transactions", "events", "calls"})
                    String topic,
            @Doc("the first block to send; blocks that are final already are sent at once")
                    @Values(min = 0, max = Long.MAX_VALUE - 1, fallback = "the next block")
                    Optional<Long> fromHeight,
            @Doc("the address of the sender's key; required for the topic transactions")
                    @Values(min = Hash.SIZE, max = PublicKey.ADDRESS_BYTES)
                    Optional<Bytes> sender,
            @Doc("the module's name; required for the topics events and calls") Optional<String> module,
            Arguments call)
            throws RpcException {
        Subscriber.Message message = message(call);
        if (rowTopics.stream().noneMatch(one -> one.module().equals(topic))) {
            Permissions.requireUnlimited("subscribe to " + topic, message.rights());
        }
        Subscriber subscriber = message.subscriber();
        FeedSource selected = topic(topic, sender, module, call);
        long height = feed.durable().number();
        long from = firstBlock(selected, fromHeight, height + 1);
        Lease slot = feed.reserve(subscriber)
                .orElseThrow(() -> tooMany(
                        "the node's subscription limit of " + feed.limits().total() + " is reached"));
        Optional<Subscription> added = message.add(selected, from, slot);
        if (added.isEmpty()) {
            feed.release(subscriber, slot);
            throw tooMany("the limit of " + feed.limits().perConnection() + " subscriptions per connection is reached");
        }
        String id = added.get().id();
        // A client that does not get the id could not end the subscription, so it is ended here.
        return CompletableFuture.completedFuture(new RpcAnswer.Result<>(
                new Subscribed(id, from, height, feed.chain()), () -> end(subscriber, id), Map.of()));
    }

    private long firstBlock(FeedSource source, Optional<Long> given, long next) throws RpcException {
        if (source instanceof FeedSource.OfRows) {
            if (given.isPresent()) {
                throw Arguments.invalid(
                        "fromHeight", "is not valid for the topic " + source.label() + ", which begins at an index");
            }
            return 0;
        }
        long from = given.orElse(next);
        if (from < feed.oldest().number()) {
            throw Arguments.invalid(
                    "fromHeight", "must be at least " + feed.oldestKept() + ": older blocks were pruned on this node");
        }
        return from;
    }

    private Optional<FeedSource> rows(String label, Arguments call) throws RpcException {
        Optional<FeedSource> selected = Optional.empty();
        for (RowTopic<?> one : rowTopics) {
            if (label.equals(one.module())) {
                selected = Optional.of(new FeedSource.OfRows(label, one.select(call)));
                continue;
            }
            for (Parameter parameter : one.parameters()) {
                if (call.values().hasNonNull(parameter.name())) {
                    throw Arguments.invalid(parameter.name(), "is only valid for the topic " + one.module());
                }
            }
        }
        return selected;
    }

    /** Refuses a subscription that would stay silent. A module in a jar may have the name of a built-in one. */
    private void requireEvents(ModuleSchema<?, ?, ?, ?> module) throws RpcException {
        String name = module.name();
        if (name.equals(KvModule.NAME)) {
            throw Arguments.invalid(
                    "module", "is invalid: kv emits no events; use the method kv.watch, or the topic calls");
        }
        if (rowTopics.stream().anyMatch(one -> one.module().equals(name))
                && Applications.modules().schemas().all().contains(module)) {
            throw Arguments.invalid("module", "is invalid: " + name + " emits no events; use the topic " + name);
        }
    }

    private boolean end(Subscriber subscriber, String id) {
        Optional<Subscription> removed = subscriber.remove(id);
        removed.ifPresent(ended -> feed.release(subscriber, ended.slot()));
        return removed.isPresent();
    }

    private static RpcException tooMany(String message) {
        return RpcError.of(ErrorCode.TOO_MANY_SUBSCRIPTIONS, message).asException();
    }

    private FeedSource topic(String label, Optional<Bytes> sender, Optional<String> module, Arguments call)
            throws RpcException {
        if (sender.isPresent() != label.equals("transactions")) {
            throw Arguments.invalid(
                    "sender",
                    sender.isPresent()
                            ? "is only valid for the topic transactions"
                            : "is required for the topic transactions");
        }
        Optional<FeedSource> ofApplication = rows(label, call);
        for (EventTopic one : added) {
            Optional<String> only = call.values().path(one.filter().name()).stringValueOpt();
            if (label.equals(one.label())) {
                ofApplication = Optional.of(new Topic.OfApplication(one, only.map(one.fullName())));
            } else if (only.isPresent()) {
                throw Arguments.invalid(one.filter().name(), "is only valid for the topic " + one.label());
            }
        }
        if (module.isPresent() != (label.equals("events") || label.equals("calls"))) {
            throw Arguments.invalid(
                    "module", module.isPresent() ? "is only valid for the topics events and calls" : "is required");
        }
        if (module.isPresent()) {
            ModuleSchema<?, ?, ?, ?> schema =
                    Arguments.valid("module", () -> ModuleNames.require(feed.schemas(), module.get()));
            if (label.equals("calls")) {
                return new Topic.Calls(schema, feed.schemas());
            }
            requireEvents(schema);
            return new Topic.Events(schema.name());
        }
        return switch (label) {
            case "blocks" -> new Topic.Blocks();
            case "finality" -> new Topic.Finality();
            case "evidence" -> new Topic.Evidence();
            case "transactions" ->
                new Topic.Transactions(
                        HexFormat.of().formatHex(sender.orElseThrow().toBytes()), feed.schemas());
            default -> ofApplication.orElseThrow();
        };
    }

    @RpcFunction(
            value = "unsubscribe",
            errors = ErrorCode.WEBSOCKET_REQUIRED,
            scope = Scope.READ,
            forLogTokens = true,
            local = true)
    @Doc("WebSocket only. Cancels a subscription of this connection.")
    Unsubscribed unsubscribe(@Doc("its id") @Values(min = 1, max = 20) String subscription, Arguments call)
            throws RpcException {
        return new Unsubscribed(end(message(call).subscriber(), subscription));
    }

    private static Subscriber.Message message(Arguments arguments) throws RpcException {
        if (arguments.caller() instanceof Subscriber.Message message) {
            return message;
        }
        throw RpcError.of(
                        ErrorCode.WEBSOCKET_REQUIRED,
                        "subscriptions require a WebSocket: connect to ws:// at the same address")
                .asException();
    }
}
