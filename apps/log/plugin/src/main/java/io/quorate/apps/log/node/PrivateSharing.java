package io.quorate.apps.log.node;

import io.quorate.api.rpc.ErrorCode;
import io.quorate.apps.log.client.LogAnswers.Shared;
import io.quorate.apps.log.secrets.GenerationSecret;
import io.quorate.chain.module.Identifiers;
import io.quorate.chain.module.Names;
import io.quorate.chain.module.StateReader;
import io.quorate.chain.store.TableReader;
import io.quorate.crypto.signature.Signer;
import io.quorate.modules.log.LogFailuresV3;
import io.quorate.modules.log.PrivacyCalls;
import io.quorate.modules.log.PrivacyTables;
import io.quorate.modules.proto.LogV2Proto.Share;
import io.quorate.modules.proto.LogV3Proto.Privacy;
import io.quorate.modules.proto.LogV3Proto.Reader;
import io.quorate.modules.proto.LogV3Proto.SharePrivate;
import io.quorate.modules.proto.LogV3Proto.Wrap;
import io.quorate.node.rpc.Arguments;
import io.quorate.node.rpc.Caller;
import io.quorate.node.rpc.RpcAnswer;
import io.quorate.node.rpc.RpcError;
import io.quorate.node.rpc.RpcException;
import io.quorate.node.rpc.methods.RpcRegistry;
import io.quorate.node.rpc.methods.SignedCalls;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;

/**
 * One call of {@code log.share} for a private log (private-logs.md, What a node does).
 *
 * @param named the readers, if the caller has named them
 */
record PrivateSharing(RpcRegistry rpc, Keyring keys, Caller caller, Share terms, Optional<List<String>> named) {

    /** A node looks for a request once a second. */
    private static final Duration WAIT_FOR_KEYS = Duration.ofSeconds(6);

    CompletableFuture<RpcAnswer<Shared>> send() throws RpcException {
        rpc.calls().requireCurrent();
        SortedSet<String> readers = readers(privacy());
        for (String reader : readers) {
            LogLookup.requireMember(rpc.node().blocks().state(), reader);
        }
        List<String> missing = withoutKeys(readers);
        if (missing.isEmpty()) {
            return share();
        }
        Steps steps = new Steps(rpc.reads(), caller);
        return steps.after(
                rpc.calls().send(caller, signer(), PrivacyCalls.requestKeys(missing), SignedCalls.Executed::height),
                () -> steps.when(() -> withoutKeys(readers).isEmpty(), WAIT_FOR_KEYS, this::share));
    }

    private Signer signer() {
        return rpc.keys().operatorFor(terms.getLog());
    }

    private StateReader state() {
        return new TableReader(rpc.node().blocks().state());
    }

    private Privacy privacy() {
        return state().getOrDefault(PrivacyTables.PRIVACY, terms.getLog());
    }

    private SortedSet<String> readers(Privacy before) throws RpcException {
        SortedSet<String> readers = new TreeSet<>(named.orElseGet(() -> PrivacyTables.readers(before)));
        readers.addAll(terms.getWritersList());
        readers.add(Names.member(terms.getLog()).orElseThrow());
        return Arguments.valid("readers", () -> {
            PrivacyCalls.checkReaderCount(readers.size());
            readers.forEach(reader -> Identifiers.require("the name of a member", reader));
            return readers;
        });
    }

    private List<String> withoutKeys(SortedSet<String> readers) {
        return readers.stream()
                .filter(reader -> PrivacyTables.publishedKey(state(), reader).isEmpty())
                .toList();
    }

    private CompletableFuture<RpcAnswer<Shared>> share() throws RpcException {
        Privacy before = privacy();
        SortedSet<String> readers = readers(before);
        List<String> missing = withoutKeys(readers);
        if (!missing.isEmpty()) {
            throw RpcError.of(
                            ErrorCode.NOT_FOUND,
                            "nothing was changed, because there is no reader key of " + String.join(", ", missing)
                                    + " yet: repeat the call once the member's node runs, or ask its operator to run quorate log key")
                    .with("code", LogReason.NO_READER_KEY.name())
                    .asException();
        }
        List<String> rekeyed = before.getReadersList().stream()
                .filter(reader -> !PrivacyTables.publishedKey(state(), reader.getMember())
                        .map(PrivacyTables::hashOf)
                        .equals(Optional.of(reader.getKeyHash())))
                .map(Reader::getMember)
                .toList();
        boolean hasSameMembers = readers.equals(new TreeSet<>(PrivacyTables.readers(before)));
        SharePrivate.Builder share = SharePrivate.newBuilder().setTerms(terms).setGeneration(before.getGeneration());
        if (!hasSameMembers || (named.isPresent() && !rekeyed.isEmpty())) {
            if (named.isEmpty() && !rekeyed.isEmpty()) {
                throw SignedCalls.refused(
                        LogFailuresV3.READER_KEY_CHANGED.code(),
                        String.join(", ", rekeyed)
                                + " has published another reader key: check that with its operator, and then name all readers with --readers");
            }
            beginGeneration(share, readers);
        }
        return rpc.calls()
                .send(
                        caller,
                        signer(),
                        LogWriteMethods.valid(() -> PrivacyCalls.share(share.build())),
                        done -> LogWriteMethods.shared(terms.getLog(), done));
    }

    private void beginGeneration(SharePrivate.Builder share, SortedSet<String> readers) throws RpcException {
        GenerationSecret secret = GenerationSecret.generate(terms.getLog(), share.getGeneration() + 1, keys.random());
        share.setGeneration(secret.generation()).setCheck(secret.check());
        for (String reader : readers) {
            share.addWraps(wrap(state(), secret, reader));
        }
    }

    /** Wraps a secret for a member that has published a key. */
    static Wrap wrap(StateReader state, GenerationSecret secret, String reader) throws RpcException {
        try {
            return secret.wrap(reader, PrivacyTables.publishedKey(state, reader).orElseThrow());
        } catch (IllegalArgumentException e) {
            throw RpcError.of(
                            ErrorCode.NOT_FOUND,
                            reader
                                    + " has published an invalid reader key: leave it out, or ask its operator to run quorate log key --replace")
                    .with("code", LogReason.NO_READER_KEY.name())
                    .asException();
        }
    }
}
