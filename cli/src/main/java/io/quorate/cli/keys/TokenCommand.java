package io.quorate.cli.keys;

import io.quorate.api.json.Json;
import io.quorate.api.rpc.TokenAnswers.Token;
import io.quorate.api.rpc.TokenAnswers.TokenList;
import io.quorate.cli.options.CommandGroup;
import io.quorate.cli.options.When;
import io.quorate.cli.rpc.CallerNamespace;
import io.quorate.cli.rpc.ClientOptions;
import io.quorate.cli.rpc.ExpectedChain;
import io.quorate.cli.rpc.Invitation;
import io.quorate.cli.rpc.RpcClient;
import io.quorate.cli.terminal.Columns;
import io.quorate.cli.terminal.Terminal;
import io.quorate.client.AccessException;
import io.quorate.client.RpcErrorException;
import io.quorate.node.config.TokenFile;
import io.quorate.node.errors.FileErrors;
import io.quorate.node.errors.OperatorException;
import io.quorate.node.rpc.access.Rights;
import io.quorate.node.rpc.access.Tokens;
import io.quorate.protocol.types.BlockTime;
import java.io.IOException;
import java.net.ConnectException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeSet;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import tools.jackson.databind.node.ObjectNode;

/** {@code quorate token}: creates, changes, lists and revokes the RPC tokens of a running node, and invites people. */
@Command(
        name = "token",
        addMethodSubcommands = false,
        header = "Create, change, list or revoke the RPC tokens of a running node.",
        description = "These commands need the scope admin. On the node's machine, the user that runs the node has"
                + " that scope automatically.",
        footer = {
            "",
            "Examples:",
            "  quorate token create ci --scope vote:org-a/ci --out ci.token",
            "  quorate token invite ann --url https://node.example.org",
            "  quorate token list",
            "  quorate token revoke ci"
        })
public final class TokenCommand implements Callable<Integer>, CommandGroup {
    private static final Columns TABLE = new Columns("%-20s %-20s  %-30s  %-12s %s");

    private final Terminal terminal;

    public TokenCommand(Terminal terminal) {
        this.terminal = terminal;
    }

    @Override
    public Integer call() {
        throw OperatorException.usage("token needs a subcommand: create, invite, list or revoke");
    }

    @Command(
            name = "create",
            header = "Create a token, and write its secret to a file; or change or confirm one.",
            description = "The node gets and stores only the secret's hash. The secret is printed only with --out -.",
            sortOptions = false,
            footer = {
                "",
                "Examples:",
                "  quorate token create monitor --scope read --out monitor.token",
                "  quorate token create shop --scope append:orders,append:acme/invoices --out shop.token",
                "  quorate token create audit --scope read:acme/+invoices --out audit.token",
                "  quorate token create till --scope write:till --prefix till- --out till.token",
                "  quorate token create payments --scope call:escrow --prefix order- --out payments.token",
                "  quorate token create ci --scope submit,vote:org-a/ci --expires 90d --out ci.token",
                "  quorate token create api --scope append:orders --issuer cluster --subject system:serviceaccount:shop:api",
                "  quorate token create shop --change --scope append:orders,append:returns",
                "  quorate token create shop --confirm"
            })
    int create(
            @Parameters(paramLabel = "NAME", arity = "0..1", description = "The token's name, such as ci.")
                    Optional<String> named,
            @Option(
                            names = "--scope",
                            split = ",",
                            paramLabel = "SCOPE",
                            description =
                                    "read (everything but the plain text of private logs); read:LOG (that log, in plain text); relay (signed requests and votes); submit (those, and transactions that the caller signs); vote:INSTANCE (with this"
                                            + " node's key for that instance); append:LOG (to exactly that log, as an instance with the token's name, which is registered for it); write:INSTANCE (all logs and keys within that instance's"
                                            + " prefixes); call:MODULE (calls of that module, as an instance like that of append); attest:@NAME (digests, with the operator key); or admin (everything). A token with only read:LOG and append:LOG reads only those logs, and every other scope includes read. A new token needs one.")
                    @Nullable
                    List<String> givenScopes,
            @Option(
                            names = "--prefix",
                            paramLabel = "PREFIX",
                            description =
                                    "Also register the instance of write:INSTANCE or call:MODULE, and let it write the names"
                                            + " that begin with MEMBER/PREFIX. May be repeated.")
                    @Nullable
                    List<String> givenPrefixes,
            @Option(
                            names = "--expires",
                            paramLabel = "WHEN",
                            description =
                                    "When the token expires: a duration such as 12h or 90d, or a timestamp such as"
                                            + " 2030-01-01T12:00:00Z. A new token never does by default.")
                    Optional<String> expires,
            @Option(
                            names = "--out",
                            paramLabel = "FILE",
                            description = "Write a new secret to this new file, or - for standard output.")
                    Optional<Path> out,
            @Option(
                            names = "--from",
                            paramLabel = "FILE",
                            description =
                                    "Use the secret in this file, so that one token works at several of your nodes.")
                    Optional<Path> from,
            @Option(
                            names = "--issuer",
                            paramLabel = "NAME",
                            description =
                                    "Give the token no secret: JWTs of this issuer in the node's --rpc-issuers-file select it. Needs --subject or --claim.")
                    Optional<String> issuer,
            @Option(names = "--subject", paramLabel = "SUBJECT", description = "The exact claim sub of those JWTs.")
                    Optional<String> subject,
            @Option(
                            names = "--claim",
                            paramLabel = "NAME=VALUE",
                            description =
                                    "A claim that those JWTs must have, or a list that must contain the value. A NAME such as /realm_access/roles is nested. May be repeated.")
                    @Nullable
                    List<String> givenClaims,
            @Option(
                            names = "--change",
                            description =
                                    "Change the existing token in place. --scope, --prefix and --expires each replace what it"
                                            + " has. The rest stays, and so does its secret.")
                    boolean change,
            @Option(names = "--confirm", description = "Enable the token, which quorate key restore has left disabled.")
                    boolean confirm,
            @Option(names = "--confirm-all", description = "Enable all disabled tokens. Give no NAME.")
                    boolean confirmAll,
            @Mixin ClientOptions node,
            @Mixin ExpectedChain chain)
            throws InterruptedException {
        List<String> scopes = Objects.requireNonNullElse(givenScopes, List.of());
        List<String> prefixes = Objects.requireNonNullElse(givenPrefixes, List.of());
        Optional<BlockTime> expiry = expires.map(when -> When.parse("--expires", when, wholeSecondsNow()));
        boolean hasRights = !scopes.isEmpty() || !prefixes.isEmpty() || expiry.isPresent();
        boolean hasSecret = out.isPresent() || from.isPresent();
        Optional<TokenSignIn> signIn =
                TokenSignIn.of(issuer, subject, Objects.requireNonNullElse(givenClaims, List.of()));
        if (signIn.isPresent() && (hasSecret || change || confirm || confirmAll)) {
            throw OperatorException.usage(
                    "--issuer is for a new token without a secret: leave out --out, --from, --change and --confirm;"
                            + " to change a token's claims, revoke it and create it again");
        }
        if (confirm || confirmAll) {
            if (hasRights || hasSecret || change || confirm == confirmAll || confirm != named.isPresent()) {
                throw OperatorException.usage("give only NAME --confirm, or only --confirm-all");
            }
            confirm(named, node);
            return 0;
        }
        String name = named.orElseThrow(() -> OperatorException.usage("token create needs the token's NAME"));
        if (change) {
            if (hasSecret || !hasRights) {
                throw OperatorException.usage(
                        "--change keeps the secret: give --scope, --prefix or --expires, and neither --out nor --from");
            }
            Token changed = new ExistingTokens(node.client(), terminal).change(name, scopes, prefixes, expiry);
            if (!node.printed(changed, terminal)) {
                terminal.show("changed " + described(changed, node.client()));
            }
            return 0;
        }
        if (scopes.isEmpty()) {
            throw OperatorException.usage("a new token needs --scope, such as --scope read");
        }
        if (signIn.isEmpty() && out.isPresent() == from.isPresent()) {
            throw OperatorException.usage(
                    "give either --out FILE for a new secret, or --from FILE for an existing one, or --issuer NAME for JWTs");
        }
        Optional<Path> newFile = out.filter(file -> !file.toString().equals("-"));
        boolean printsSecret = out.isPresent() && newFile.isEmpty();
        if (printsSecret && node.isJson()) {
            throw OperatorException.usage("--out - and --json both need standard output: give --out a file");
        }
        RpcClient client = node.client();
        String secret = from.map(TokenFile::read).orElseGet(TokenFile::random);
        Rights rights = rights(name, scopes, client);
        WritingInstance.checkPrefixes(rights, prefixes);
        ObjectNode parameters = Json.object().put("name", name);
        signIn.ifPresentOrElse(jwts -> jwts.addTo(parameters), () -> parameters.put("sha256", Tokens.hash(secret)));
        if (rights.writer().isPresent()) {
            new ExistingTokens(client, terminal).requireAbsent(name);
            new WritingInstance(client, rights.writer().get(), terminal).prepare(rights, prefixes);
        }
        // Written first, so that no token exists whose secret is lost.
        newFile.ifPresent(file -> TokenFile.create(file, secret));
        scopes.forEach(parameters.putArray("scopes")::add);
        expiry.ifPresent(time -> parameters.put("expiresMillis", time.millis()));
        Token token;
        try {
            token = client.call("token.create", parameters, Token.class);
        } catch (OperatorException e) {
            newFile.filter(file -> hadNoEffect(e))
                    .ifPresent(file -> FileErrors.explain("cannot delete " + file, () -> Files.deleteIfExists(file)));
            throw e;
        }
        String created = "created " + described(token, client);
        if (printsSecret) {
            terminal.messages().show(created);
            terminal.print(secret);
        } else if (!node.printed(token, terminal)) {
            terminal.show(created
                    + out.or(() -> from)
                            .map(file -> "; its secret is in " + file)
                            .orElse("")
                    + (out.isPresent() ? ": give that file to the caller, who names it in --rpc-token-file" : ""));
        }
        return 0;
    }

    private static String described(Token token, RpcClient client) {
        return "token " + token.name() + " (" + String.join(", ", token.scopes()) + ") at " + client.shown()
                + TokenSignIn.described(token)
                + token.expiry().map(time -> ", valid until " + time).orElse("");
    }

    /** @param name empty for all disabled tokens */
    private void confirm(Optional<String> name, ClientOptions node) throws InterruptedException {
        RpcClient client = node.client();
        ExistingTokens tokens = new ExistingTokens(client, terminal);
        List<Token> confirmed = new ArrayList<>();
        for (String each : name.isPresent()
                ? List.of(name.get())
                : tokens.list().disabled().orElse(List.of())) {
            Token token = tokens.confirm(each);
            confirmed.add(token);
            if (!node.isJson()) {
                terminal.show("confirmed " + described(token, client));
            }
        }
        if (!node.printed(new TokenList(confirmed, Optional.empty()), terminal) && confirmed.isEmpty()) {
            terminal.show("the node at " + client.shown() + " has no token to confirm");
        }
    }

    /** The instance and its prefixes depend on the member, so these names are completed as the node will do it. */
    private static Rights rights(String name, List<String> scopes, RpcClient client) throws InterruptedException {
        boolean registers = scopes.stream().anyMatch(Rights::namesTarget);
        CallerNamespace names = registers || scopes.stream().anyMatch(Rights::isForLog)
                ? CallerNamespace.ofNode(client)
                : CallerNamespace.NONE;
        if (registers && names.member().isEmpty()) {
            throw OperatorException.failure(
                    "this node has no member's operator key, so it cannot sign for this token: use a node of your member");
        }
        TreeSet<String> completed = new TreeSet<>();
        scopes.forEach(scope -> completed.add(Rights.completed(scope, name, names::complete)));
        return OperatorException.check("--scope: ", () -> new Rights(Optional.empty(), completed));
    }

    @Command(
            name = "invite",
            header = "Print a link that logs a person in to the dashboard.",
            description = "The link works once, within three days. It leaves a session in the browser: a token that may"
                    + " read, and relay signed votes. Send the link only to that person.",
            sortOptions = false,
            footer = {"", "Example:", "  quorate token invite ann --url https://node.example.org"})
    int invite(
            @Parameters(
                            paramLabel = "PERSON",
                            description = "The person's name, as MEMBER/NAME. By default, MEMBER is the node's.")
                    String person,
            @Option(
                            names = "--url",
                            required = true,
                            paramLabel = "URL",
                            description = "The address at which the person's browser reaches the node.")
                    String url,
            @Option(
                            names = "--expires",
                            paramLabel = "WHEN",
                            defaultValue = "90d",
                            description = "When the session expires: a duration or a timestamp. Default: 90d.")
                    String expires,
            @Mixin ClientOptions node,
            @Mixin ExpectedChain chain)
            throws InterruptedException {
        BlockTime expiry = When.parse("--expires", expires, wholeSecondsNow());
        Invitation invitation = Invitation.create(node.client(), url, person, expiry.millis());
        if (!node.printed(invitation, terminal)) {
            terminal.messages()
                    .show("created token " + invitation.token().name() + ", a session until "
                            + expiryOf(invitation.token()) + "; send this link, which works once, only to "
                            + invitation.token().person().orElse(person) + ":");
            terminal.show(invitation.link());
        }
        return 0;
    }

    private static BlockTime wholeSecondsNow() {
        return new BlockTime(Instant.now().truncatedTo(ChronoUnit.SECONDS).toEpochMilli());
    }

    private static boolean hadNoEffect(OperatorException failure) {
        Throwable cause = failure.getCause();
        return cause instanceof RpcErrorException
                || cause instanceof ConnectException
                || (cause instanceof IOException io && AccessException.isPermanent(io));
    }

    @Command(
            name = "list",
            header = "List the tokens, without their secrets.",
            footer = {"", "Example:", "  quorate token list"})
    int list(@Mixin ClientOptions node) throws InterruptedException {
        TokenList all = node.client().call("token.list", TokenList.class);
        if (node.printed(all, terminal)) {
            return 0;
        }
        terminal.show(
                all.tokens().isEmpty()
                        ? "no tokens: see quorate token create --help"
                        : TABLE.row("name", "created", "expires", "by", "scopes"));
        List<String> disabled = all.disabled().orElse(List.of());
        for (Token token : all.tokens()) {
            Instant created = Instant.ofEpochMilli(token.createdMillis()).truncatedTo(ChronoUnit.SECONDS);
            TABLE.print(
                    terminal,
                    token.name(),
                    created,
                    expiryOf(token),
                    token.createdBy(),
                    String.join(",", token.scopes())
                            + sessionOf(token)
                            + TokenSignIn.described(token)
                            + (disabled.contains(token.name()) ? " (disabled)" : ""));
        }
        if (!disabled.isEmpty()) {
            terminal.messages()
                    .show(
                            "The disabled tokens are from a backup. Revoke each, or enable it with quorate token create NAME"
                                    + " --confirm.");
        }
        return 0;
    }

    private static String sessionOf(Token token) {
        String state = token.invitationExpiresMillis()
                .map(end -> end > System.currentTimeMillis() ? "unused invitation" : "expired invitation")
                .orElse("session");
        return token.person()
                .map(person -> " (" + state + " of " + person + ")")
                .orElse("");
    }

    private static String expiryOf(Token token) {
        String time = token.expiry()
                .map(expiry -> expiry.truncatedTo(ChronoUnit.SECONDS).toString())
                .orElse("never");
        return token.isExpiredAt(Instant.now()) ? time + " (expired)" : time;
    }

    @Command(
            name = "revoke",
            header = "Revoke a token at once, and close its WebSockets.",
            footer = {"", "Example:", "  quorate token revoke ci"})
    int revoke(
            @Parameters(paramLabel = "NAME", description = "The token's name.") String name,
            @Mixin ClientOptions node,
            @Mixin ExpectedChain chain)
            throws InterruptedException {
        Token token = node.client().call("token.revoke", Json.object().put("name", name), Token.class);
        if (!node.printed(token, terminal)) {
            terminal.show("revoked token " + token.name());
        }
        return 0;
    }
}
