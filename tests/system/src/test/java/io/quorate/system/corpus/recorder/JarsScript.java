package io.quorate.system.corpus.recorder;

import static io.quorate.system.corpus.recorder.ChainRecording.OK;
import static io.quorate.system.corpus.recorder.ChainRecording.parse;

import com.google.protobuf.Message;
import com.google.protobuf.StringValue;
import io.quorate.api.module.ModuleJar;
import io.quorate.chain.governance.Governance;
import io.quorate.chain.module.Encoding;
import io.quorate.chain.module.ModuleSchema;
import io.quorate.chain.module.Operation;
import io.quorate.chain.proto.GovernanceProto;
import io.quorate.crypto.hash.Hash;
import io.quorate.modules.decisions.execution.QuorumCalls;
import io.quorate.protocol.types.ModuleSpec;
import io.quorate.protocol.types.Transaction;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Module jars, upgrades, and the limits of work. Genesis has the escrow example, and upgrades add probe.jar or metered.jar. */
record JarsScript(ChainRecording chain, ModuleJar probe) {
    private static final String UPGRADE = "schedule_upgrade { name: 'next' protocol_version: 1 modules %s }";

    static void record(ChainRecording chain) throws IOException {
        JarsScript script = afterEscrow(chain, "probe");
        script.scheduling();
        script.upgrades();
        script.limits();
    }

    /** Ordinary Java with its work, and each way to run out of work or depth, in a check, a call, upkeep and a migration. */
    static void recordMetered(ChainRecording chain) throws IOException {
        JarsScript script = afterEscrow(chain, "metered");
        script.upgrade("metered", 1);
        Stream.of("collect 5", "collect 2000", "match 17", "date 13", "allocate 1000000", "recurse 300")
                .forEach(each -> chain.send(OK, "a", metered(each)));
        Stream.of("check loop", "loop 0", "allocate 2000000000", "collect 1000000")
                .forEach(each -> chain.send("WORK_LIMIT_EXCEEDED", "a", metered(each)));
        Stream.of("recurse 600", "text 1").forEach(each -> chain.send("MODULE_ERROR", "a", metered(each)));
        for (String command : List.of("loop", "allocate", "recurse", "fill")) {
            chain.send(OK, "a", metered("upkeep " + command));
            chain.send(OK, "b", metered("date 1"));
        }
        script.upgrade("metered", 2);
    }

    private static JarsScript afterEscrow(ChainRecording chain, String probe) throws IOException {
        ModuleJar escrow = chain.jar("escrow");
        ModuleSchema<?, ?, ?, ?> schema = escrow.load().get(0).schema();
        Message balances = parse(schema.settings(), "balances { key: 'a' value: 100 }");
        List<ModuleSpec> modules = new ArrayList<>(chain.genesis().modules());
        modules.add(new ModuleSpec(
                "escrow", 1, Encoding.embed(balances), escrow.spec(schema).jar()));
        chain.start(chain.genesis().withModules(modules));
        JarsScript script = new JarsScript(chain, chain.jar(probe));
        script.escrow();
        return script;
    }

    /** A module stores the words of a failure, with characters that Unicode has added up to its version 16, and with some that it never prints. */
    static void recordText(ChainRecording chain) throws IOException {
        chain.start(chain.genesis());
        new JarsScript(chain, chain.jar("probe")).upgrade("probe", 1);
        Stream.of(
                        0xA, 0xE4, 0x200B, 0x2028, 0x20C0, 0xD800, 0xE000, 0x1F977, 0x1FAE0, 0x1FAE8, 0x1FAE9, 0x2EBF0,
                        0x10FFFF)
                .forEach(character -> chain.send(OK, "a", call("describe " + character)));
    }

    private void escrow() {
        chain.register("c/judge");
        String hold = "hold { id: 'a/%s' decision: 'a/%1$s' payee: 'b' amount: %d electors: 'c/judge' }";
        for (String result : List.of("pay", "refund")) {
            chain.call("NOT_AGREED", "a", "escrow", hold, result, 30);
            chain.call(
                    OK,
                    "a",
                    "quorum",
                    "open { decision: 'a/%s' listed { ids: 'c/judge' } quorum: SUPERMAJORITY }",
                    result);
            chain.call("MALFORMED_OPERATION", "a", "escrow", hold, result, 0);
            chain.call("NO_FUNDS", "a", "escrow", hold, result, 101);
            chain.call("FOREIGN_ID", "b", "escrow", hold, result, 30);
            chain.call(OK, "a", "escrow", hold, result, 30);
            chain.call("ID_TAKEN", "a", "escrow", hold, result, 30);
            chain.call("UNDECIDED", "b", "escrow", "settle: 'a/%s'", result);
            chain.send(OK, "c/judge", QuorumCalls.vote("c/judge", "a/" + result, result, Optional.empty()));
            chain.call(OK, "b", "escrow", "settle: 'a/%s'", result);
            chain.call("NOT_HELD", "b", "escrow", "settle: 'a/%s'", result);
        }
    }

    private void scheduling() {
        chain.decide("INVALID_UPGRADE", UPGRADE, "{ name: 'kv' version: 1 }");
        chain.decide("INVALID_UPGRADE", UPGRADE, "{ name: 'staking' version: 2 }");
        chain.decide("NO_SUCH_UPGRADE", "cancel_upgrade { name: 'next' }");
        Hash id = chain.decide(OK, UPGRADE, module("probe", 1));
        chain.decide("UPGRADE_PENDING", UPGRADE, module("probe", 1));
        chain.send(OK, "b", Governance.declareReady(id));
        chain.send("ALREADY_READY", "b", Governance.declareReady(id));
        chain.endEpoch();
        chain.send("UNKNOWN_MODULE", "a", call("scan"));
        chain.decide(OK, "cancel_upgrade { name: 'next' }");
        chain.send("NO_SUCH_UPGRADE", "a", Governance.declareReady(id));
    }

    private void upgrades() {
        // The upgrades to versions 3 and 4 fail, and version 2 stays in force.
        for (int version = 1; version <= 4; version++) {
            upgrade("probe", version);
            Stream.of("fill 300", "scan", "clear 280", "scan", "context")
                    .forEach(each -> chain.send(OK, "a", call(each)));
        }
        chain.send(OK, "c/judge", call("context"));
        chain.send("MODULE_ERROR", "a", call("fill 1"), call("throw"));
    }

    private void limits() {
        chain.send(
                "WORK_LIMIT_EXCEEDED",
                "a",
                Collections.nCopies(101, call("return 10000")).toArray(Operation[]::new));
        // Four transactions that use up their own limits fill a block exactly.
        Transaction[] full = Stream.generate(() -> chain.transaction("a", call("charge 50000000")))
                .limit(5)
                .toArray(Transaction[]::new);
        full[4] = chain.transaction("a");
        chain.block("invalid BLOCK_WORK_EXCEEDED", full);
        // The first evidence of a block is exempt from its limit.
        full[4] = chain.transaction("a", new StakingScript(chain).equivocation("d"));
        chain.block(OK, full);

        // The pending settings of three modules exceed the size of an entry.
        upgrade("second", 1);
        upgrade("third", 1);
        String settings = "value: '" + "s".repeat(44_000) + "'";
        chain.proposeSettings(OK, "probe", settings);
        chain.proposeSettings(OK, "second", settings);
        chain.proposeSettings("INVALID_SETTINGS", "third", settings);
        chain.endEpoch();
        chain.send(OK, "a", call("context"));
    }

    private void upgrade(String name, int version) {
        chain.send(OK, "a", Governance.declareReady(chain.decide(OK, UPGRADE, module(name, version))));
        chain.endEpoch();
        chain.send(OK, "a", Operation.of(name, StringValue.of("fill 1")));
    }

    private Message module(String name, int version) {
        ModuleSpec spec = probe.load().stream()
                .map(module -> probe.spec(module.schema()))
                .filter(each -> each.name().equals(name) && each.version() == version)
                .findFirst()
                .orElseThrow();
        return parse(
                GovernanceProto.Module.getDefaultInstance(),
                "name: '%s' version: %d jar_sha256: %s schema: %s",
                name,
                version,
                probe.hash(),
                spec.jar().orElseThrow().schema());
    }

    private static Operation metered(String command) {
        return Operation.of("metered", StringValue.of(command));
    }

    private static Operation call(String command) {
        return Operation.of("probe", StringValue.of(command));
    }
}
