package io.quorate.apps.log.node;

import com.google.protobuf.ByteString;
import io.quorate.api.json.Doc;
import io.quorate.api.json.Values;
import io.quorate.api.rpc.ErrorCode;
import io.quorate.api.text.QuotedName;
import io.quorate.apps.log.client.LogAnswers.Granted;
import io.quorate.apps.log.client.LogAnswers.PublishedKey;
import io.quorate.apps.log.secrets.GenerationSecret;
import io.quorate.apps.log.secrets.ReaderSecret;
import io.quorate.chain.module.Identifiers;
import io.quorate.chain.store.TableReader;
import io.quorate.modules.log.LogFailuresV3;
import io.quorate.modules.log.LogNames;
import io.quorate.modules.log.LogTables;
import io.quorate.modules.log.PrivacyCalls;
import io.quorate.modules.log.PrivacyTables;
import io.quorate.modules.proto.LogV3Proto.Wrap;
import io.quorate.node.rpc.Arguments;
import io.quorate.node.rpc.RpcAnswer;
import io.quorate.node.rpc.RpcError;
import io.quorate.node.rpc.RpcException;
import io.quorate.node.rpc.RpcFunction;
import io.quorate.node.rpc.access.Scope;
import io.quorate.node.rpc.methods.RpcRegistry;
import io.quorate.node.rpc.methods.SignedCalls;
import io.quorate.protocol.port.ReadableState;
import io.quorate.protocol.types.Bytes;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** The methods that publish the node's reader key, and give another reader the past of a private log. The node signs them. */
record ReaderMethods(RpcRegistry rpc, LogLookup logs) {

    @RpcFunction(
            value = "log.grant",
            errors = {ErrorCode.NOT_FOUND, ErrorCode.NO_INSTANCE_KEY},
            signed = true,
            scope = Scope.ADMIN)
    @Doc(
            "Lets a reader of a private log decrypt all entries that this node can, with the reader key that it has published by now. This node's operator key signs. Call it again while more is true.")
    CompletableFuture<RpcAnswer<Granted>> grant(
            @Doc(LogLookup.NAME) @Values(min = 1, max = LogNames.MAX_LENGTH) String log,
            @Doc("one of its present readers") @Values(min = 1, max = Identifiers.MAX_LENGTH) String reader,
            Arguments call)
            throws RpcException {
        String name = logs.fullName(log);
        var _ = Arguments.valid("log", () -> PrivacyCalls.requirePrivate(name));
        rpc.calls().requireCurrent();
        ReadableState state = rpc.node().blocks().state();
        TableReader tables = new TableReader(state);
        PrivateLog known = logs.privateLog(state, name);
        known.requireReader();
        if (!known.hasReader(reader)) {
            throw SignedCalls.refused(
                    LogFailuresV3.NOT_A_READER.code(),
                    LogFailuresV3.NOT_A_READER.template().replace("{}", QuotedName.shown(reader)));
        }
        String granter = logs.names().member().orElseThrow();
        var _ = logs.keys().publishedKey(tables, granter);
        ByteString keyHash =
                PrivacyTables.hashOf(PrivacyTables.publishedKey(tables, reader).orElseThrow());
        long oldest = LogTables.head(tables, name).getOldest();
        List<GenerationSecret> due = new ArrayList<>();
        long unreadable = 0;
        for (long generation = 1; generation <= known.generation(); generation++) {
            if (known.hasEntries(generation, oldest)
                    && !PrivacyTables.hasWrap(
                            PrivacyTables.wraps(tables, name, generation, reader), granter, keyHash)) {
                known.secret(generation).ifPresent(due::add);
                unreadable += known.secret(generation).isEmpty() ? 1 : 0;
            }
        }
        List<Wrap> wraps = new ArrayList<>();
        for (GenerationSecret secret : due.subList(0, Math.min(due.size(), PrivacyCalls.MAX_READERS))) {
            wraps.add(PrivateSharing.wrap(tables, secret, reader));
        }
        Granted granted = new Granted(name, reader, wraps.size(), unreadable, due.size() > wraps.size());
        return wraps.isEmpty()
                ? CompletableFuture.completedFuture(new RpcAnswer.Result<>(granted))
                : rpc.calls().send(call.caller(), rpc.keys().operator(), PrivacyCalls.grant(name, wraps), _ -> granted);
    }

    @RpcFunction(
            value = "log.publishKey",
            errors = {ErrorCode.NOT_FOUND, ErrorCode.NO_INSTANCE_KEY},
            signed = true,
            scope = Scope.ADMIN)
    @Doc(
            "Publishes this node's reader key as that of its member, unless it is published. A node does that by itself when its member first becomes a reader. This node's operator key signs.")
    CompletableFuture<RpcAnswer<PublishedKey>> publishKey(
            @Doc("take the place of another key. The new one decrypts nothing until a reader grants it")
                    @Values(fallback = "false")
                    boolean replace,
            Arguments call)
            throws RpcException {
        rpc.calls().requireCurrent();
        logs.requireBatches();
        String member = logs.names()
                .member()
                .orElseThrow(() -> RpcError.of(
                                ErrorCode.NO_INSTANCE_KEY,
                                "this node has no member's operator key: use a node of your member")
                        .asException());
        TableReader state = new TableReader(rpc.node().blocks().state());
        Optional<ByteString> published = PrivacyTables.publishedKey(state, member);
        ReaderSecret key = published.isEmpty() || replace
                ? logs.keys().createdKey()
                : logs.keys().publishedKey(state, member);
        PublishedKey answer = new PublishedKey(
                member, Bytes.of(key.keyHash().toByteArray()), !published.equals(Optional.of(key.publicKey())));
        return answer.isNew()
                ? rpc.calls()
                        .send(
                                call.caller(),
                                rpc.keys().operator(),
                                PrivacyCalls.publishKey(key.publicKey(), replace),
                                _ -> answer)
                : CompletableFuture.completedFuture(new RpcAnswer.Result<>(answer));
    }
}
