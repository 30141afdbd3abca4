package io.quorate.cli.audit;

import io.quorate.api.json.Json;
import io.quorate.api.text.Durations;
import io.quorate.chain.slashing.RecordedEvidence;
import io.quorate.cli.options.TrustedOption;
import io.quorate.cli.rpc.CredentialOptions;
import io.quorate.cli.rpc.Credentials;
import io.quorate.cli.rpc.RpcClient;
import io.quorate.cli.terminal.Terminal;
import io.quorate.client.RpcConnection;
import io.quorate.crypto.signature.PublicKey;
import io.quorate.crypto.signature.SignatureSchemes;
import io.quorate.node.config.Chains;
import io.quorate.node.errors.OperatorException;
import io.quorate.protocol.codec.StoredForms;
import io.quorate.protocol.evidence.Forensics;
import io.quorate.protocol.evidence.Forensics.Finding;
import io.quorate.protocol.evidence.Forensics.Fork;
import io.quorate.protocol.evidence.Forensics.Report;
import io.quorate.protocol.evidence.Witness;
import io.quorate.protocol.ingress.Verifier;
import io.quorate.protocol.port.StorageException;
import io.quorate.protocol.receipt.TrustedBlock;
import io.quorate.protocol.types.Evidence;
import io.quorate.protocol.types.Genesis;
import io.quorate.storage.BasePath;
import io.quorate.storage.blocks.RocksBlockStore;
import io.quorate.storage.rocks.RocksLimits;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/** {@code quorate forensics}: compares the stores of several nodes, by reading their disks or calling their RPC. */
@Command(
        name = "forensics",
        header = "Find validators that signed conflicting votes by comparing several nodes.",
        description = {
            "",
            "Compares the nodes' chains and their certificates from the last 24 hours of block time, and"
                    + " reads the slashing evidence on chain. Each finding is proven by two of the validator's own"
                    + " signatures, so a forged disk or a Byzantine node cannot frame anyone. Validator sets and"
                    + " voting power are verified from --trusted, and from genesis before that block. A member"
                    + " is named only if the genesis file or a certified state proves that the key is its own.",
            "",
            "Specify stopped nodes by base path and running nodes by RPC URL.",
            "",
            "Exit status: 0 if nothing was found; 1 on a fork, a conflict with --trusted, or proven" + " misbehaviour.",
            ""
        },
        sortOptions = false,
        footer = {
            "",
            "Examples:",
            "  quorate forensics --chain mine.json /data/alice /data/bob /data/charlie",
            "  quorate forensics --chain mine.json --rpc http://alice:9944 --rpc http://bob:9944 /data/charlie"
        })
public final class ForensicsCommand implements Callable<Integer> {
    private static final int ID_CHARACTERS = 12;

    private final Terminal terminal;
    private final List<String> names = new ArrayList<>();

    /** The members of the guilty keys, as far as they are proven. */
    private final Map<PublicKey, String> members = new TreeMap<>();

    @Parameters(arity = "0..*", paramLabel = "DIR", description = "Base paths of stopped nodes, or copies of them.")
    private List<Path> basePaths = List.of();

    @Option(
            names = "--chain",
            required = true,
            paramLabel = "dev|local|local4|local4-pq|FILE",
            description = "The chain: a name, or the path of a genesis file.")
    private String chain = "";

    @Option(names = "--rpc", paramLabel = "URL", description = "RPC URL of a running node. May be repeated.")
    private List<String> peers = List.of();

    @Option(
            names = "--rpc-token-file",
            paramLabel = "FILE",
            description = "File with a node's bearer token on its first line. If used, pass one per --rpc, in"
                    + " the same order; each token is sent only to its node.")
    private List<Path> tokenFiles = List.of();

    @Option(names = "--rpc-ca-file", paramLabel = "FILE", description = CredentialOptions.CA_FILE)
    private Optional<Path> caFile = Optional.empty();

    @Option(
            names = "--timeout",
            paramLabel = "TIME",
            description = "Maximum time for reading each running node. Default: ${DEFAULT-VALUE}.")
    private String timeout = "30m";

    @Mixin
    private final TrustedOption trusted = new TrustedOption();

    @Option(names = "--json", description = "Print JSON, with the evidence in hexadecimal.")
    private boolean json;

    public ForensicsCommand(Terminal terminal) {
        this.terminal = terminal;
    }

    @Override
    public Integer call() throws Exception {
        if (basePaths.isEmpty() && peers.isEmpty()) {
            throw OperatorException.usage(
                    "no nodes specified: pass base paths of stopped nodes, or --rpc URL for running ones");
        }
        if (!tokenFiles.isEmpty() && tokenFiles.size() != peers.size()) {
            throw OperatorException.usage("--rpc-token-file: pass one per --rpc, in the same order");
        }
        Duration limit = OperatorException.check("--timeout: \"" + timeout + "\" ", () -> Durations.parse(timeout));
        Optional<TrustedBlock> trustedBlock = trusted.block();
        Genesis genesis = Chains.load(chain);
        Deque<AutoCloseable> open = new ArrayDeque<>();
        try {
            List<Witness> witnesses = new ArrayList<>();
            List<KeyOwners.Prover> provers = new ArrayList<>();
            for (Path path : basePaths) {
                RocksBlockStore store = open(path, genesis, open);
                witnesses.add(Witness.of(store, () -> RecordedEvidence.all(store)));
                provers.add(KeyOwners.proverOf(store, genesis));
                names.add(path.toString());
            }
            for (int i = 0; i < peers.size(); i++) {
                Optional<Path> token = tokenFiles.isEmpty() ? Optional.empty() : Optional.of(tokenFiles.get(i));
                // No token from the environment: these nodes are under suspicion, and each would get it.
                Credentials credentials = Credentials.of(token, caFile, Map.of());
                PeerWitness peer = new PeerWitness(RpcClient.at(peers.get(i), credentials), genesis.chain(), limit);
                witnesses.add(peer);
                provers.add(peer);
                names.add(RpcConnection.redacted(peers.get(i)));
            }
            Optional<Forensics.TrustedSet> start = trustedBlock.map(
                    block -> Forensics.TrustedSet.find(witnesses, block)
                            .orElseThrow(
                                    () -> OperatorException.failure(
                                            "none of these nodes has the trusted block and its validator set: check --trusted, or add a node that has it")));
            Report report = Forensics.examine(
                    witnesses,
                    genesis.validators(),
                    start,
                    Verifier.of(genesis, Chains.votes(genesis), SignatureSchemes.ed25519()));
            KeyOwners owners = new KeyOwners(genesis, trustedBlock, provers);
            for (Finding finding : report.findings()) {
                owners.name(finding.validator()).ifPresent(name -> members.put(finding.validator(), name));
            }
            Predicate<Finding> pinned = finding -> start.filter(
                            set -> set.covers(finding.evidence().round().epoch()))
                    .isPresent();
            List<String> conflicting =
                    trustedBlock.map(block -> conflicting(witnesses, block)).orElse(List.of());
            if (json) {
                ObjectNode answer = json(report, pinned);
                conflicting.forEach(answer.putArray("contradictTrusted")::add);
                terminal.print(answer.toPrettyString());
            } else {
                text(report).forEach(terminal::show);
                conflicting.forEach(name -> terminal.print(name + " has a different block at the trusted height."));
                if (!report.findings().stream().allMatch(pinned)) {
                    terminal.print("note: voting power is verified from genesis only; pass --trusted HEIGHT:ID"
                            + " with a block from before these votes");
                }
            }
            return report.forks().isEmpty() && report.findings().isEmpty() && conflicting.isEmpty() ? 0 : 1;
        } catch (StorageException e) {
            throw OperatorException.failure(String.valueOf(e.getMessage()), e);
        } finally {
            while (!open.isEmpty()) {
                open.pop().close();
            }
        }
    }

    private List<String> conflicting(List<Witness> witnesses, TrustedBlock trustedBlock) {
        return IntStream.range(0, witnesses.size())
                .filter(i -> witnesses
                        .get(i)
                        .header(trustedBlock.height())
                        .filter(header -> !trustedBlock.is(header))
                        .isPresent())
                .mapToObj(names::get)
                .toList();
    }

    private static RocksBlockStore open(Path path, Genesis genesis, Deque<AutoCloseable> open) {
        BasePath base = BasePath.openReadOnly(path);
        open.push(base);
        RocksBlockStore store = RocksBlockStore.openReadOnly(base, genesis.chain(), RocksLimits.DEFAULT);
        open.push(store);
        return store;
    }

    private List<String> text(Report report) {
        List<String> lines = new ArrayList<>();
        for (Fork fork : report.forks()) {
            lines.add("Fork at height " + fork.height() + ": " + names.get(fork.first()) + " has "
                    + shortId(fork.ofFirst()) + ", " + names.get(fork.second()) + " has " + shortId(fork.ofSecond())
                    + ".");
        }
        if (report.forks().isEmpty()) {
            lines.add(names.size() == 1 ? "Only one node was examined." : "The chains agree.");
        }
        for (Finding finding : report.findings()) {
            lines.add("Misbehaviour: " + name(finding.validator()) + ", power " + finding.power() + " of "
                    + finding.total() + ": " + describe(finding.evidence()) + ".");
        }
        if (report.findings().isEmpty()) {
            lines.add(
                    report.forks().isEmpty()
                            ? "No conflicting votes found in the stored data."
                            : "The stored data does not identify a faulty validator: include more nodes.");
        } else if (report.implicatesOneThird()) {
            // Any two quorums share at least a third of the power.
            lines.add("Together they hold at least a third of the voting power, enough to fork the chain.");
        }
        return lines;
    }

    private static String shortId(Object id) {
        String text = id.toString();
        return text.substring(0, Math.min(ID_CHARACTERS, text.length()));
    }

    private String name(PublicKey key) {
        return members.containsKey(key)
                ? members.get(key) + " (key " + shortId(key) + ")"
                : "key " + key + " (these nodes do not prove whose it is)";
    }

    private static String describe(Evidence evidence) {
        return "signed "
                + evidence.votes().stream()
                        .map(vote -> vote.subject().toString())
                        .distinct()
                        .collect(Collectors.joining(" and "));
    }

    private ObjectNode json(Report report, Predicate<Finding> pinned) {
        ObjectNode node = Json.object();
        ArrayNode forks = node.putArray("forks");
        for (Fork fork : report.forks()) {
            forks.addObject()
                    .put("height", fork.height().number())
                    .put("first", names.get(fork.first()))
                    .put("firstBlock", fork.ofFirst().toString())
                    .put("second", names.get(fork.second()))
                    .put("secondBlock", fork.ofSecond().toString());
        }
        @SuppressWarnings("HashKeys") // there is at most one finding for each validator
        List<Evidence> proofs =
                report.findings().stream().map(Finding::evidence).distinct().toList();
        ArrayNode guilty = node.putArray("guilty");
        for (Finding finding : report.findings()) {
            ObjectNode one = guilty.addObject();
            Optional.ofNullable(members.get(finding.validator())).ifPresent(name -> one.put("name", name));
            one.put("key", finding.validator().toString())
                    .put("round", finding.evidence().round().toString())
                    .put("power", finding.power().units())
                    .put("totalPower", finding.total().units())
                    .put("pinned", pinned.test(finding))
                    .put("evidence", proofs.indexOf(finding.evidence()));
        }
        // One piece of evidence can implicate several validators.
        ArrayNode evidence = node.putArray("evidence");
        proofs.forEach(proof -> evidence.add(HexFormat.of().formatHex(StoredForms.encode(proof))));
        return node.put("namesAThird", report.implicatesOneThird());
    }
}
