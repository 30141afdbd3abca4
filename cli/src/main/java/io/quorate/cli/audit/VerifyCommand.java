package io.quorate.cli.audit;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.quorate.api.json.Json;
import io.quorate.api.receipt.ReceiptJson;
import io.quorate.chain.ModuleSchemas;
import io.quorate.cli.options.ModuleOption;
import io.quorate.cli.options.TrustedOption;
import io.quorate.cli.terminal.CliJson;
import io.quorate.cli.terminal.Terminal;
import io.quorate.client.OfflineVerifier;
import io.quorate.client.Statement;
import io.quorate.crypto.file.SmallFile;
import io.quorate.crypto.signature.SignatureSchemes;
import io.quorate.node.config.Chains;
import io.quorate.node.config.FileErrors;
import io.quorate.node.config.OperatorException;
import io.quorate.protocol.receipt.Outcome;
import io.quorate.protocol.receipt.Pin;
import io.quorate.protocol.types.Genesis;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code quorate verify}: checks a receipt, or a stopped node's disk, offline. */
@Command(
        name = "verify",
        header = "Verify a receipt offline against the genesis file, or a node's database and journal.",
        description = "%nPrints what is proven, or which check failed. Exit status 0 if it is proven, 1 if"
                + " not, 2 on a usage error.%n",
        sortOptions = false,
        footer = {
            "",
            "Examples:",
            "  quorate verify receipt.json --chain genesis.json",
            "  quorate verify --base-path /var/lib/quorate --chain genesis.json"
        })
public final class VerifyCommand implements Callable<Integer> {
    private final Terminal terminal;

    @Parameters(arity = "0..1", paramLabel = "FILE", description = "The receipt, in JSON or protobuf.")
    private Optional<Path> file = Optional.empty();

    @Option(
            names = "--base-path",
            paramLabel = "DIR",
            description =
                    "Instead of a receipt, check all blocks, certificates, the state and the signing journal of a stopped node.")
    private Optional<Path> basePath = Optional.empty();

    @Option(
            names = "--chain",
            required = true,
            paramLabel = "GENESIS|NAME",
            description = "The chain's genesis file, or the name of a development chain.")
    private String chain = "";

    @Mixin
    private final TrustedOption trusted = new TrustedOption();

    @Option(names = "--json", description = "Print JSON.")
    private boolean json;

    @Mixin
    private final ModuleOption modules = new ModuleOption();

    public VerifyCommand(Terminal terminal) {
        this.terminal = terminal;
    }

    @Override
    public Integer call() {
        if (file.isPresent() == basePath.isPresent()) {
            throw OperatorException.usage("verify: specify either a receipt file or --base-path DIR");
        }
        if (basePath.isPresent()) {
            return DiskCheck.run(terminal, basePath.get(), modules.load(Chains.load(chain)), trusted.pin()) ? 0 : 1;
        }
        Optional<Pin> pin = trusted.pin();
        Genesis genesis = Chains.load(chain);
        OfflineVerifier verifier = new OfflineVerifier(genesis);
        Outcome outcome = verifier.verify(bytes(file.orElseThrow()), pin);
        boolean proven = outcome instanceof Outcome.Proven;
        if (json) {
            terminal.print(CliJson.pretty(described(outcome, verifier.schemas())));
        } else if (outcome instanceof Outcome.Proven fact) {
            terminal.print("proven: " + Statement.of(fact, verifier.schemas()));
            if (!genesis.scheme().equals(SignatureSchemes.ed25519().id())) {
                terminal.print("signed with " + String.join(" and ", fact.schemes()));
            }
            TrustedOption.note(pin, terminal);
        } else if (outcome instanceof Outcome.Refused refused) {
            terminal.show("REFUSED at check " + refused.check().id() + ": " + refused.reason());
        }
        return proven ? 0 : 1;
    }

    private static byte[] bytes(Path file) {
        try {
            return SmallFile.read(file, ReceiptJson.MAX_BYTES);
        } catch (NoSuchFileException e) {
            throw OperatorException.usage("no such file: " + file);
        } catch (IOException e) {
            throw OperatorException.usage("cannot read " + file + ": " + FileErrors.reason(e));
        }
    }

    private static ObjectNode described(Outcome outcome, ModuleSchemas schemas) {
        if (outcome instanceof Outcome.Refused refused) {
            return Json.object()
                    .put("proven", false)
                    .put("check", refused.check().id())
                    .put("reason", refused.reason());
        }
        Outcome.Proven proven = (Outcome.Proven) outcome;
        ObjectNode result = Json.object().put("proven", true).put("statement", Statement.of(proven, schemas));
        result.setAll(Statement.members(proven, schemas));
        result.put("height", proven.under().height().number())
                .put("blockId", proven.under().id().toString())
                .put("timeMillis", proven.under().time().millis())
                .put("certifiedHeight", proven.certified().height().number())
                .put("certifiedBlockId", proven.certified().id().toString())
                .put("signedPower", proven.signed().toString())
                .put("totalPower", proven.total().toString())
                .put("scheme", String.join(",", proven.schemes()))
                .put("steps", proven.steps())
                .put("pinned", proven.pinned());
        if (!proven.pinned()) {
            result.put("note", OfflineVerifier.UNPINNED);
        }
        return result;
    }
}
