package io.quorate.system.remedies;

import static io.quorate.system.support.ProductionNetwork.AS_OPERATOR;
import static io.quorate.system.support.ProductionNetwork.AS_OWNER;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.quorate.apps.abci.cli.AdapterAccess;
import io.quorate.cli.CommandResult;
import io.quorate.cli.rpc.RpcClient;
import io.quorate.client.QuorateClient;
import io.quorate.client.RpcConnection;
import io.quorate.node.cluster.Await;
import io.quorate.system.support.Machine;
import io.quorate.system.support.ProductionNetwork;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/**
 * Causes errors on a production chain, and runs the commands that they advise, as they are printed. A test adds only what the
 * operator alone knows: key files, and values for the placeholders. PeopleChangeTest does the same for policies.
 */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class ErrorRemediesTest {
    private Path directory;

    @AutoClose
    private ProductionNetwork network;

    private Machine one;
    private Machine two;
    private Machine three;

    @BeforeAll
    void start(@TempDir Path shared) throws Exception {
        directory = shared;
        network = new ProductionNetwork(shared);
        one = network.machine(1);
        two = network.machine(2);
        three = network.machine(3);
    }

    @AfterEach
    void whatWorkedBeforeStillWorks() throws InterruptedException {
        network.assertWorks();
    }

    // ---- tokens and instances

    @Test
    void aCallerWithoutATokenOrWithoutItsScopeGetsOne() throws Exception {
        RpcClient anonymous = new RpcClient(new RpcConnection(
                List.of(new RpcConnection.Node(one.client().url().toString(), Optional.empty())),
                Duration.ofSeconds(20)));
        String refused = catchThrowable(() -> anonymous.typed("chain.head", QuorateClient::chain))
                .getMessage();

        String reader = createToken(one, advice(refused, "token create"), "reader", "read");
        String denied = error(one, "snapshot create --rpc " + one.client().url() + reader);
        String admin = createToken(one, "token create", "keeper", found(denied, "requires the scope (\\w+)"));

        one.succeed("log read @orders" + reader);
        one.succeed("snapshot create --rpc " + one.client().url() + admin);
    }

    @Test
    void aTokenWritesOnceItsInstanceIsRegisteredAndAgainWithANewKey() {
        String put = "kv put stock 7" + createToken(one, "token create", "depot", "write:depot");

        one.succeed(advice(error(one, put), "instance register"));
        one.succeed(put);

        one.succeed("instance revoke depot");
        one.succeed(advice(error(one, put), "instance register"));
        one.succeed(put);
    }

    @Test
    void anInstanceThatGetsAFurtherPrefixKeepsItsOthers() {
        String put = "kv put price 3 --rpc-token-file " + one.file("shop.token");
        one.succeed(advice(error(one, put), "instance register"));
        one.succeed(put);

        String create = "token create till --scope write:shop --out " + one.file("till.token");
        String refused = error(one, create + " --prefix sale-");
        one.succeed(advice(refused, "instance register"));
        assertThat(refused).contains("omit the prefixes");
        one.succeed(create);

        one.succeed("kv put sale-1 3 --rpc-token-file " + one.file("till.token"));
        one.succeed(put);
    }

    @Test
    void aNodeThatLacksTheKeyOfAnInstanceGetsADelegateAndTheKeyStaysValid() {
        String token = createToken(two, "token create", "remote", "write:remote");
        String ownKey = newKey(two, "remote");
        two.succeed("instance register remote --prefix far-" + ownKey);

        two.succeed(advice(error(two, "kv put far-1 a" + token), "instance register"));

        two.succeed("kv put far-1 a" + token);
        two.succeed("kv put far-2 b" + ownKey);
    }

    // ---- decisions

    @Test
    void anInstanceVotesOnceItIsRegisteredAndAgainWithANewKey() {
        String vote = "vote --instance ann --value soup --decision ";
        two.succeed(advice(error(two, vote + "lunch-1"), "instance register") + " ann --prefix lunch-");
        two.succeed(vote + "lunch-1");

        two.succeed("instance revoke ann");
        two.succeed(advice(error(two, vote + "lunch-2"), "instance register") + " ann");
        two.succeed(vote + "lunch-2");

        String ownKey = newKey(two, "ben");
        two.succeed("instance register ben" + ownKey);
        String other = vote.replace("ann", "ben") + "lunch-2";
        assertThat(error(two, other)).contains("--key-file");
        two.succeed(other + ownKey);
    }

    @Test
    void aCommittedVoteIsRevealed() throws InterruptedException {
        three.succeed("instance register cleo");
        three.succeed("decision open chair --instances cleo --secret --commits-until 8s --reveals-until 1h");

        String printed =
                three.succeed("decision commit --instance cleo --decision chair --value ann --ballots ballots");

        String reveal = advice(printed, "decision reveal");
        Await.until(
                "the reveal",
                () -> error(three, reveal),
                () -> three.run(reveal).status() == 0);
        assertThat(three.succeed("decision show chair")).contains("DECIDED");
    }

    // ---- logs

    @Test
    void aSharedLogIsOpenedAndGetsAMemberAndARetentionTime() throws Exception {
        network.pass(
                advice(error(one, "log append @audit a"), "log share").replace("NAME,NAME", "validator-1,validator-2"));
        network.awaitNextEpoch();
        one.succeed("log append @audit a");

        String addsThree = advice(error(three, "log append @audit c"), "log share");
        String addsTime = advice(error(one, "log trim @audit --before 2"), "log share");
        network.pass(addsThree);
        network.pass(addsTime.replace("TIME", "1ms"));
        network.awaitNextEpoch();

        assertThat(one.succeed("log trim @audit --before 2")).startsWith("deleted 1 entry");
        network.awaitBlocks();
        for (Machine member : List.of(one, two, three)) {
            member.succeed("log append @audit b");
        }
    }

    @Test
    void anOwnLogGetsOneWriterAfterTheOtherAndAWriterLearnsItsNewTerms() {
        String append = "log append validator-1/invoices a";
        one.succeed(advice(error(two, append), "log share").replace("TIME", "1d"));
        String bound = append + " --if-revision ";
        two.succeed(bound + 1);

        one.succeed(advice(error(three, append), "log share"));
        three.succeed(append);

        String terms = two.succeed(advice(error(two, bound + 1), "log show") + " validator-1/invoices");
        two.succeed(bound + found(terms, "revision +(\\d+)"));
        assertThat(terms).containsPattern("retention +1d");
    }

    @Test
    void anAdapterGetsItsLogAndItsToken() throws Exception {
        network.pass(
                advice(AdapterAccess.refusal(url(), "@new", Optional.empty()).orElseThrow(), "log share")
                        .replace("NAME,NAME", "validator-1"));
        network.pass("log share @plain --members validator-1,validator-2 --retention 7d");
        network.awaitNextEpoch();
        network.pass(
                advice(AdapterAccess.refusal(url(), "@plain", Optional.empty()).orElseThrow(), "log share"));
        Path token = one.file("adapter.token");
        String denied = AdapterAccess.refusal(url(), "@new", Optional.of(one.file("shop.token")))
                .orElseThrow();
        one.succeed(advice(denied, "token create").replace("FILE", token.toString()));
        network.awaitNextEpoch();

        assertThat(AdapterAccess.refusal(url(), "@new", Optional.of(token))).isEmpty();
        assertThat(AdapterAccess.refusal(url(), "@plain", Optional.empty())).isEmpty();
        one.succeed("log append @new a --rpc-token-file " + token);
        assertThat(one.succeed("log show @plain")).contains("validator-1, validator-2", "7d");
    }

    private String url() {
        return one.client().url().toString();
    }

    // ---- members and proposals

    @Test
    void anOwnerWhoWouldDuplicateAProposalApprovesItOffline() {
        String propose = "proposal new --set max-block-transactions=9000";
        String id = found(one.succeed(propose + AS_OWNER), "proposal (\\p{XDigit}{64})");
        String approve = advice(error(two, propose + AS_OWNER), "proposal approve");

        String unsigned = two.succeed(approve + " --member validator-2 --out request.json");
        String signed = two.succeed(advice(unsigned, "member sign").replace(" --owner-key FILE", AS_OWNER));
        String submitted = one.succeed(advice(signed, "member submit"));

        assertThat(three.succeed(advice(submitted, "proposal approve").replaceFirst(" --owner-key .*", AS_OWNER)))
                .contains(id, "status:   executed");
    }

    @Test
    void aNewcomerIsAdmittedGetsStakeAndJoins() throws Exception {
        Machine newcomer = new Machine(directory, "org-e");
        newcomer.succeed("member new --name org-e --dir " + newcomer.file("") + " --passphrase-file passphrase"
                + " --owner-passphrase-file owner-passphrase");
        String join = "validator join" + AS_OPERATOR + " --rpc " + url();

        // The members admit it without stake, which causes the second error.
        network.pass(advice(error(newcomer, join), "proposal new")
                .replace("FILE", newcomer.file("org-e.json").toString())
                .replace("--stake N", "--stake 0"));
        network.pass(advice(error(newcomer, join), "proposal new").replace("MEMBER=N", "org-e=1"));

        assertThat(newcomer.succeed(join)).contains("the validator is active from");
        network.pass("proposal new --expel org-e");
        network.awaitNextEpoch();
    }

    @Test
    void aNodeWithAnUnlistedKeyServesReadsOnceAnOwnerHasAddedIt() throws Exception {
        Machine four = network.machine(4);
        try (Machine reader = new Machine(directory, "reader")) {
            for (String file : List.of("node.toml", "genesis.json", "passphrase")) {
                Files.copy(four.file(file), reader.file(file), StandardCopyOption.COPY_ATTRIBUTES);
            }
            reader.succeed("key generate --purpose node" + AS_OPERATOR);
            // A validator accepts a key of no member only from a reserved node.
            String peer = found(reader.succeed("key inspect --base-path data"), "(12D3KooW\\w+)");
            three.restart(Map.of("doppelganger-check", "false", "reserved-nodes", reader.address() + "/p2p/" + peer));
            reader.start(Map.of("validator", "false"));
            reader.awaitBlockAbove(one.height());
            String read = "log read @orders --consistency linearizable";
            Await.until(
                    "the reader to catch up",
                    () -> error(reader, read),
                    () -> error(reader, read).contains("node key"));
            String refused = error(reader, read);

            String prove = advice(refused, "member prove-key")
                    + " --key-file data/keystore/node.json --passphrase-file passphrase --member validator-4 --out proof.json";
            String shown =
                    four.succeed(advice(error(reader, prove), "member show").replace(" prints it", ""));
            reader.succeed(prove + " --owner " + found(shown, "(?m)^owner +(\\S+)"));
            four.succeed(advice(refused, "member add-key") + " " + reader.file("proof.json") + AS_OWNER);

            reader.awaitBlockAbove(four.height());
            Await.until(
                    "a read", () -> error(reader, read), () -> reader.run(read).status() == 0);
        }
    }

    // ---- snapshots and receipts

    @Test
    void aRunningNodeExportsASnapshotOnceItHasTakenOne() {
        String export = "snapshot export --base-path data --chain genesis.json --out state.snapshot";
        String rpc = " --rpc " + two.client().url();
        String create = advice(error(two, export), "snapshot create");
        assertThat(advice(two.succeed("snapshot list" + rpc), "snapshot create"))
                .isEqualTo(create);

        two.succeed(create + rpc);

        two.succeed(export);
        assertThat(two.succeed("snapshot list" + rpc)).contains("the node offers the state");
    }

    @Test
    void aReceiptAndAnExportVerifyOnceTheyBeginAtTheTrustedBlock() {
        String trusted = " --trusted " + found(one.succeed("status"), "trusted +(\\S+)");
        // A proof as of the trusted block itself would verify without beginning there.
        one.succeed("log append @orders later");
        Map.of("receipt", " --log @orders --from 1 --out ", "log export", " @orders --out ")
                .forEach((command, what) -> {
                    Path file = one.file(command.replace(' ', '-'));
                    String verify =
                            advice(one.succeed(command + what + file), "verify").replace("GENESIS", "genesis.json")
                                    + trusted;

                    assertThat(error(one, verify)).contains("quorate " + command + " the same --trusted");

                    one.succeed(command + what + file + "-2" + trusted);
                    one.succeed(verify.replace(file.toString(), file + "-2"));
                });
    }

    /** Runs a command that must fail, and returns all that it has printed. */
    private static String error(Machine machine, String line) {
        CommandResult result = machine.run(line);
        assertThat(result.status()).as("%s: %s", line, result).isNotZero();
        return result.out() + result.err();
    }

    /** The advised command that begins with these words, up to the end of its clause, and without the word quorate. */
    private static String advice(String printed, String command) {
        return found(printed, "(?m)quorate (" + command + ".*?)(?:[,:] |[;)]|$)");
    }

    private static String found(String printed, String regex) {
        Matcher matcher = Pattern.compile(regex).matcher(printed);
        assertThat(matcher.find()).as("%s in: %s", regex, printed).isTrue();
        return matcher.group(1);
    }

    /** Returns the option with which a command uses the token. */
    private static String createToken(Machine machine, String command, String name, String scope) {
        Path file = machine.file(name + ".token");
        machine.succeed(command + " " + name + " --scope " + scope + " --out " + file);
        return " --rpc-token-file " + file;
    }

    /** Returns the options with which a command signs with the key. */
    private static String newKey(Machine machine, String name) {
        machine.succeed(
                "key generate --purpose instance --name " + name + " --base-path my-data --passphrase-file passphrase");
        return " --key-file my-data/keystore/" + name + ".json --passphrase-file passphrase";
    }
}
