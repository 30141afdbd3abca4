package io.quorate.cli.audit;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.quorate.api.json.Json;
import io.quorate.api.text.Durations;
import io.quorate.chain.slashing.RecordedEvidence;
import io.quorate.cli.options.TrustedOption;
import io.quorate.cli.rpc.RpcClient;
import io.quorate.cli.terminal.CliJson;
import io.quorate.cli.terminal.Terminal;
import io.quorate.crypto.signature.PublicKey;
import io.quorate.crypto.signature.SignatureSchemes;
import io.quorate.node.config.Chains;
import io.quorate.node.config.OperatorException;
import io.quorate.node.config.TokenFile;
import io.quorate.node.snapshot.Stores;
import io.quorate.protocol.codec.StoredForms;
import io.quorate.protocol.evidence.Forensics;
import io.quorate.protocol.evidence.Forensics.Finding;
import io.quorate.protocol.evidence.Forensics.Fork;
import io.quorate.protocol.evidence.Forensics.Report;
import io.quorate.protocol.evidence.Witness;
import io.quorate.protocol.ingress.Verifier;
import io.quorate.protocol.port.StorageException;
import io.quorate.protocol.receipt.Pin;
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
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code quorate forensics}: compares the stores of several nodes, by reading their disks or asking their RPC. */
@Command(
        name = "forensics",
        header = "Find who signed contradicting votes, in what several nodes have kept.",
        description = {
            "",
            "Compares the nodes' chains, and the certificates that each kept of the last 24 hours of block time, and"
                    + " reads the evidence for which the chain punished validators."
                    + " Whoever is named is proven guilty by two signatures of its own: a forged disk, or a node that lies, incriminates nobody else."
                    + " Validator sets and their powers are verified from --trusted, and before that block from genesis.",
            "",
            "Stopped nodes are given by their base paths, running ones by their RPC.",
            "",
            "Exit status 0 if nothing was found, 1 if chains part, one contradicts --trusted, or somebody is guilty.",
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

    @Parameters(arity = "0..*", paramLabel = "DIR", description = "Base paths of stopped nodes, or copies of them.")
    private List<Path> basePaths = List.of();

    @Option(
            names = "--chain",
            required = true,
            paramLabel = "dev|local|local4|local4-pq|FILE",
            description = "The chain: a name, or the path of a genesis file.")
    private String chain = "";

    @Option(names = "--rpc", paramLabel = "URL", description = "A running node's RPC; give it once for each.")
    private List<String> peers = List.of();

    @Option(
            names = "--rpc-token-file",
            paramLabel = "FILE",
            description =
                    "Its first line is the token that a running node demands. One for each --rpc, in their order, or"
                            + " none: no node is told another's.")
    private List<Path> tokenFiles = List.of();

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
            throw OperatorException.usage("name nodes: base paths of stopped ones, or --rpc URL of running ones");
        }
        if (!tokenFiles.isEmpty() && tokenFiles.size() != peers.size()) {
            throw OperatorException.usage("--rpc-token-file: give one for each --rpc, in their order");
        }
        Duration limit = OperatorException.check("--timeout: \"" + timeout + "\" ", () -> Durations.parse(timeout));
        Optional<Pin> pin = trusted.pin();
        Genesis genesis = Chains.load(chain);
        Deque<AutoCloseable> open = new ArrayDeque<>();
        try {
            List<Witness> witnesses = new ArrayList<>();
            for (Path path : basePaths) {
                RocksBlockStore store = open(path, genesis, open);
                witnesses.add(Witness.of(store, () -> RecordedEvidence.all(store)));
                names.add(path.toString());
            }
            for (int i = 0; i < peers.size(); i++) {
                Optional<String> token =
                        tokenFiles.isEmpty() ? Optional.empty() : Optional.of(TokenFile.read(tokenFiles.get(i)));
                witnesses.add(new PeerWitness(RpcClient.at(peers.get(i), token), genesis.chain(), limit));
                names.add(peers.get(i));
            }
            Optional<Forensics.TrustedSet> start = pin.map(
                    block -> Forensics.TrustedSet.find(witnesses, block)
                            .orElseThrow(
                                    () -> OperatorException.failure(
                                            "none of these nodes has the trusted block and its validator set: check --trusted, or add a node that has it")));
            Report report = Forensics.examine(
                    witnesses,
                    genesis.validators(),
                    start,
                    Verifier.of(genesis, Chains.votes(genesis), SignatureSchemes.ed25519()));
            Predicate<Finding> pinned = finding -> start.filter(
                            set -> set.covers(finding.evidence().round().epoch()))
                    .isPresent();
            List<String> conflicting =
                    pin.map(block -> conflicting(witnesses, block)).orElse(List.of());
            if (json) {
                ObjectNode answer = json(report, genesis, pinned);
                conflicting.forEach(answer.putArray("contradictTrusted")::add);
                terminal.print(CliJson.pretty(answer));
            } else {
                text(report, genesis).forEach(terminal::print);
                conflicting.forEach(name -> terminal.print(name + " holds another block at the trusted height."));
                if (!report.findings().stream().allMatch(pinned)) {
                    terminal.print(
                            "note: powers are verified from genesis only; give --trusted HEIGHT:ID with a block from before these votes");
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

    private List<String> conflicting(List<Witness> witnesses, Pin pin) {
        return IntStream.range(0, witnesses.size())
                .filter(i -> witnesses
                        .get(i)
                        .header(pin.height())
                        .filter(header -> !pin.is(header))
                        .isPresent())
                .mapToObj(names::get)
                .toList();
    }

    private static RocksBlockStore open(Path path, Genesis genesis, Deque<AutoCloseable> open) {
        BasePath base = BasePath.openReadOnly(path);
        open.push(base);
        RocksBlockStore store = Stores.openReadOnly(base, genesis, RocksLimits.DEFAULT);
        open.push(store);
        return store;
    }

    private List<String> text(Report report, Genesis genesis) {
        List<String> lines = new ArrayList<>();
        for (Fork fork : report.forks()) {
            lines.add("The chains part at height " + fork.height() + ": " + names.get(fork.first()) + " holds "
                    + shortId(fork.ofFirst()) + ", " + names.get(fork.second()) + " holds "
                    + shortId(fork.ofSecond()) + ".");
        }
        if (report.forks().isEmpty()) {
            lines.add(names.size() == 1 ? "One chain was given." : "The chains agree.");
        }
        for (Finding finding : report.findings()) {
            lines.add("Guilty: " + name(finding.validator(), genesis) + ", power " + finding.power() + " of "
                    + finding.total() + ": " + words(finding.evidence()) + ".");
        }
        if (report.findings().isEmpty()) {
            lines.add(
                    report.forks().isEmpty()
                            ? "Nobody signed contradicting votes in what was kept."
                            : "What was kept names nobody: ask more nodes.");
        } else if (report.implicatesOneThird()) {
            // Any two quorums share at least a third of the power.
            lines.add("Together they hold a third of the power or more: enough to part the chains.");
        }
        return lines;
    }

    private static String shortId(Object id) {
        String text = id.toString();
        return text.substring(0, Math.min(ID_CHARACTERS, text.length()));
    }

    private static String name(PublicKey key, Genesis genesis) {
        return genesis.members().stream()
                .filter(member -> member.consensusKey().equals(key))
                .map(member -> member.name() + " (key " + shortId(key) + ")")
                .findFirst()
                .orElseGet(() -> "key " + key);
    }

    private static String words(Evidence evidence) {
        return "signed "
                + evidence.votes().stream()
                        .map(vote -> vote.subject().toString())
                        .distinct()
                        .collect(Collectors.joining(" and "));
    }

    private ObjectNode json(Report report, Genesis genesis, Predicate<Finding> pinned) {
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
        List<Evidence> proofs =
                report.findings().stream().map(Finding::evidence).distinct().toList();
        ArrayNode guilty = node.putArray("guilty");
        for (Finding finding : report.findings()) {
            ObjectNode one = guilty.addObject();
            genesis.members().stream()
                    .filter(member -> member.consensusKey().equals(finding.validator()))
                    .findFirst()
                    .ifPresent(member -> one.put("name", member.name()));
            one.put("key", finding.validator().toString())
                    .put("round", finding.evidence().round().toString())
                    .put("power", finding.power().units())
                    .put("totalPower", finding.total().units())
                    .put("pinned", pinned.test(finding))
                    .put("evidence", proofs.indexOf(finding.evidence()));
        }
        // One piece of evidence can prove several validators guilty.
        ArrayNode evidence = node.putArray("evidence");
        proofs.forEach(proof -> evidence.add(HexFormat.of().formatHex(StoredForms.encode(proof))));
        return node.put("namesAThird", report.implicatesOneThird());
    }
}
