package io.quorate.node.config;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.genesis.DevelopmentChains;
import io.quorate.api.genesis.GenesisFormat;
import io.quorate.api.json.Json;
import io.quorate.crypto.hash.Sha256;
import io.quorate.modules.decisions.execution.QuorumModule;
import io.quorate.modules.proto.QuorumProto;
import io.quorate.protocol.types.ChainId;
import io.quorate.protocol.types.Genesis;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.node.ObjectNode;

/** Genesis files with the modules of the standard distribution, and their chain ids. */
class StandardGenesisTest extends GenesisFileFixture {
    /** A file that names no modules, and so has those of release 0.3.0. */
    private static final String IMPLICIT = withoutModules(LOCAL);

    private static String withoutModules(String file) {
        ObjectNode tree = (ObjectNode) Json.read(file.getBytes(StandardCharsets.UTF_8));
        tree.remove("modules");
        return tree.toPrettyString();
    }

    @Test
    void theNameOfABuiltInChainMeansItsFile() throws IOException {
        for (String name : DevelopmentChains.NAMES) {
            assertThat(DevelopmentChains.bytes(name))
                    .asString(StandardCharsets.UTF_8)
                    .isEqualTo(Files.readString(Path.of("../../config/chains", name + ".json")));
        }
    }

    /** compatibility.md: these are the ids of release 0.6.0. No line may change. */
    @ParameterizedTest
    @CsvSource({
        "dev, 8f2caaf0a27e6cd317f46fb6a913c7fe6450542917360bd428a09f4ccb97a6dc",
        "local, 2e0aaa987532d603647daf84bf254bf6c6dfc175bcf515d5009f52276b2e1000",
        "local4, e9eeeea5ab36868a51315cdd1e58d74824cf3776b857cbcc80e66e7cd20a3b96",
        "local4-pq, 5ab9ba6b63a9133b85a813392b20229177b46d702bb1eafa5fb54556ea3ccc47"
    })
    void theNameOfABuiltInChainKeepsItsMeaning(String name, String id) {
        assertThat(Chains.load(name).chain())
                .as("base paths of %s would no longer open: give the new genesis a new name", name)
                .hasToString(id);
    }

    @Test
    void theChainIdIsTheTaggedHashOfTheCanonicalContent() {
        String canonical =
                ("{'format':'quorate-genesis-1','name':'dev','development':true,'time':'2025-01-01T00:00:00Z',"
                                + "'scheme':'ed25519','delta':'250ms','blockInterval':'1000ms','epochDuration':'20000ms',"
                                + "'maxBlockBytes':1048576,'maxBlockTransactions':5000,'maxBlockOperations':10000,"
                                + "'validators':[{'name':'alice',"
                                + "'consensusKey':'4ea33eb10e1aa6866b69a65bb705899bbc0ecd1afd2a34692183b69511292f9c',"
                                + "'account':'d3116cc183573c1518228552560cac6aca4b2b0e6d566b167a48bb503cd463e7','stake':100}],"
                                + "'staking':{'equivocationPenalty':500,'invalidProposalPenalty':100,'reputation':true,'age':true},"
                                + "'modules':["
                                + "{'name':'quorum','version':1,'settings':'08a08d06108080808004188088b2a002'},"
                                + "{'name':'kv','version':1,'settings':'08c0843d108080808004'},"
                                + "{'name':'approvals','version':1,'settings':'088080808004102018809a9e01'}]}")
                        .replace('\'', '"');
        Genesis dev = parse(withoutModules(withoutMemberFiles("dev")));

        assertThat(GenesisFormat.canonical(dev))
                .asString(StandardCharsets.US_ASCII)
                .isEqualTo(canonical);
        assertThat(dev.chain())
                .isEqualTo(new ChainId(
                        Sha256.hash(("quorate.genesis.v1" + canonical).getBytes(StandardCharsets.US_ASCII))));
    }

    @Test
    void anotherSpellingIsTheSameChain() {
        assertThat(List.of(
                        IMPLICIT.replaceAll("\\s", ""),
                        IMPLICIT.replace("\"name\" : \"local\",", "")
                                .replace("\"validators\"", "\"name\":\"loc\\u0061l\",\"validators\""),
                        IMPLICIT.replace("\"1s\"", "\"1000ms\"").replace("00:00:00Z", "01:00:00+01:00"),
                        IMPLICIT.replace("4ea33eb1", "4EA33EB1").replace("\"maxBlockOperations\" : 10000,", ""),
                        withoutModules(withStaking("{\"age\":true}")),
                        withQuorum("{'max_open_decisions':'100000'}")))
                .allSatisfy(text -> assertThat(parse(text)).isEqualTo(parse(IMPLICIT)));
    }

    @Test
    void otherContentIsAnotherChain() {
        assertThat(Stream.of(
                                IMPLICIT,
                                IMPLICIT.replace("250ms", "251ms"),
                                IMPLICIT.replace("bob", "rob"),
                                withoutModules(withStaking("{\"age\":false}")),
                                withQuorum("{'maxOpenDecisions':0}"),
                                withModules("[]"))
                        .map(text -> parse(text).chain()))
                .doesNotHaveDuplicates();
    }

    private static String withModules(String modules) {
        return IMPLICIT.stripTrailing().replaceFirst("\\}$", ", \"modules\" : " + modules.replace('\'', '"') + " }");
    }

    private static String withQuorum(String settings) {
        return withModules("[{'name':'quorum','version':1,'settings':" + settings
                + "},{'name':'kv','version':1},{'name':'approvals','version':1}]");
    }

    @Test
    void settingsAreWrittenAndReadTheSame() {
        Genesis genesis =
                parse(withQuorum("{'retentionMillis':0,'weights':[{'account':'" + account("x") + "','weight':7}]}"));
        QuorumProto.Settings settings =
                QuorumModule.SCHEMA.decodeSettings(genesis.modules().get(0).settings());

        assertThat(settings.getRetentionMillis()).isZero();
        assertThat(settings.getMaxOpenDecisions()).isEqualTo(100_000);
        assertThat(settings.getWeights(0).getWeight()).isEqualTo(7);
        assertThat(GenesisFile.parse(GenesisFile.write(genesis), "it")).isEqualTo(genesis);
    }

    @Test
    void moduleErrorsNameTheModuleAndTheProblem() {
        refuses(withQuorum("{'keyz':1}"), "modules[0]: Cannot find field: keyz", "expected {maxOpenDecisions, ");
        refuses(withQuorum("{'maxBytes':-1}"), "module quorum rejects its settings: a quota must not be negative");
        refuses(
                withQuorum("{'weights':[{'account':'ab','weight':1}]}"),
                "settings.weights[0].account: has 2 characters");
        refuses(
                withQuorum("{'weights':[{'account':'" + account("x") + "','weight':'1152921504606846977'}]}"),
                "at most 2^60");
        refuses(withModules("[{'name':'kv','version':2}]"), "this release has no version 2 of module kv");
        refuses(withModules("[{'name':'kv','version':1},{'name':'kv','version':1}]"), "modules[1]: is a duplicate");
        refuses(withModules("[{'name':'escrow','version':1}]"), "\"escrow\" is not built in, and has no jar");
        refuses(withModules("[{'name':'staking','version':1}]"), "the module name staking is taken");
    }
}
