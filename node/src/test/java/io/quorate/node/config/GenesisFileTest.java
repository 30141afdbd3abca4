package io.quorate.node.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.api.genesis.DevelopmentChains;
import io.quorate.api.genesis.GenesisFormat;
import io.quorate.chain.members.MemberFiles;
import io.quorate.chain.proto.MembersProto.MemberFile;
import io.quorate.chain.proto.MembersProto.Role;
import io.quorate.crypto.keystore.DevelopmentKeys;
import io.quorate.node.errors.OperatorException;
import io.quorate.protocol.types.Genesis;
import io.quorate.protocol.types.Staking;
import io.quorate.protocol.types.StorageBudget;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Test;

class GenesisFileTest extends GenesisFileFixture {
    @Test
    void theBuiltInChainsHaveOneToFourValidators() {
        assertThat(DevelopmentChains.NAMES.stream()
                        .map(Chains::load)
                        .map(genesis -> genesis.members().stream()
                                .map(Genesis.Member::name)
                                .toList()))
                .containsExactly(
                        List.of("alice"),
                        List.of("alice", "bob", "charlie"),
                        List.of("alice", "bob", "charlie", "dave"),
                        List.of("alice", "bob", "charlie", "dave"));
        assertThat(DevelopmentChains.NAMES.stream().map(Chains::load).map(Genesis::scheme))
                .containsExactly("ed25519", "ed25519", "ed25519", "ed25519+ml-dsa-65");
        assertThat(DevelopmentChains.NAMES.stream().map(Chains::load)).allSatisfy(genesis -> {
            assertThat(genesis.development()).isTrue();
            assertThat(genesis.delta()).isEqualTo(Duration.ofMillis(250));
            assertThat(genesis.blockInterval()).isEqualTo(Duration.ofSeconds(1));
            assertThat(genesis.epochDuration()).isEqualTo(Duration.ofSeconds(20));
        });
    }

    @Test
    void onlyADevelopmentChainHasNoStorageBudgetByDefault() {
        String production = new String(TestFounders.genesis(TestFounders.file("acme")), StandardCharsets.UTF_8);
        String silent = production.replaceAll("\"storageBudget\" : \\{[^}]*},", "");

        assertThat(parse(LOCAL).storageBudget().isUnlimited()).isTrue();
        assertThat(silent).isNotEqualTo(production);
        assertThat(parse(production).storageBudget()).isEqualTo(StorageBudget.DEFAULT);
        assertThat(parse(silent)).isEqualTo(parse(production.replace("4294967296,", "1073741824,")));
        assertThat(parse(silent).storageBudget()).isEqualTo(new StorageBudget(1L << 30, Duration.ofDays(1)));
        assertThat(parse(production.replace("4294967296,", "4294967297,")).chain())
                .isNotEqualTo(parse(production).chain());
    }

    @Test
    void aFileOfAnotherFormatIsRefused() {
        refuses(LOCAL.replace("\"quorate-genesis-1\"", "1"), "it: unsupported format, expected \"quorate-genesis-1\"");
    }

    @Test
    void aWrittenGenesisReadsTheSame() {
        Genesis local = parse(LOCAL);

        assertThat(GenesisFile.parse(GenesisFile.write(local), "it")).isEqualTo(local);
    }

    @Test
    void missingStakingKeysHaveTheirDefaults() {
        assertThat(parse(LOCAL).staking()).isEqualTo(Staking.DEFAULT);
        assertThat(parse(withStaking("{}")).staking()).isEqualTo(Staking.DEFAULT);
        assertThat(parse(withStaking("{ \"age\" : false }")).staking()).isEqualTo(new Staking(500, 100, true, false));
    }

    @Test
    void stakingIsWrittenAndReadTheSame() {
        Genesis genesis = parse(withStaking("{ \"equivocationPenalty\" : 1000 }"));

        assertThat(genesis.staking().equivocationPenalty()).isEqualTo(1_000);
        assertThat(GenesisFile.parse(GenesisFile.write(genesis), "it").staking())
                .isEqualTo(genesis.staking());
    }

    @Test
    void stakingErrorsNameTheKeyAndTheProblem() {
        refuses(
                withStaking("{ \"equivocationPenalty\" : 10001, \"agee\" : true }"),
                "staking.agee: unknown key; did you mean \"age\"?",
                "staking.equivocationPenalty: must be between 0 and 10000");
        refuses(LOCAL.replace("\"stake\" : 100", "\"stake\" : 2305843009213693952"), "the total stake exceeds 2^61");
    }

    @Test
    void anUnknownKeyIsAnErrorThatSuggestsTheNearestOne() {
        refuses(
                LOCAL.replace("\"delta\"", "\"detla\""),
                "detla: unknown key; did you mean \"delta\"?",
                "delta: is missing");
        refuses(
                LOCAL.replaceFirst("\"stake\"", "\"steak\""),
                "validators[0].steak: unknown key; did you mean \"stake\"?");
    }

    @Test
    void allProblemsAreReportedAtOnce() {
        refuses(
                LOCAL.replace("\"250ms\"", "\"1 fortnight\"")
                        .replace("1048576", "12")
                        .replace("\"ed25519\"", "\"rot13\""),
                "delta: \"1 fortnight\" is not a valid duration: expected a value such as 250ms, 20s, 5m or 1h",
                "maxBlockBytes: must be at least 141312",
                "scheme: unknown scheme \"rot13\"; expected one of ed25519, ml-dsa-65, falcon-1024-round3,"
                        + " ed25519+ml-dsa-65, ed25519+falcon-1024-round3");
    }

    @Test
    void anInvalidPublicKeyIsRefused() {
        refuses(
                LOCAL.replaceFirst(
                        "\"consensusKey\" : \"[0-9a-f]{64}\"", "\"consensusKey\" : \"" + "0".repeat(64) + "\""),
                "validators[0].consensusKey: is not a valid ed25519 key");
        refuses(
                LOCAL.replaceFirst("\"account\" : \"[0-9a-f]{64}\"", "\"account\" : \"abc\""),
                "validators[0].account: has 3 characters; a key of ed25519 has 64 hexadecimal digits");
    }

    @Test
    void twoValidatorsMustNotShareANameOrAKey() {
        String bobsKey = parse(LOCAL).members().get(1).consensusKey().toHex();
        String alicesKey = parse(LOCAL).members().get(0).consensusKey().toHex();

        String bobsAccount = parse(LOCAL).members().get(1).account().toHex();
        String alicesAccount = parse(LOCAL).members().get(0).account().toHex();

        refuses(LOCAL.replace(bobsAccount, alicesAccount), "validators[1].account: is a duplicate");
        refuses(LOCAL.replace(bobsKey, alicesKey), "validators[1].consensusKey: is a duplicate");
        refuses(LOCAL.replace("\"bob\"", "\"alice\""), "validators[1].name: is a duplicate");
    }

    @Test
    void theSumOfStakesIsLimited() {
        refuses(LOCAL.replace("\"stake\" : 100", "\"stake\" : " + (1L << 61)), "the total stake exceeds 2^61");
        refuses(LOCAL.replaceFirst("\"stake\" : 100", "\"stake\" : 0"), "validators[0].stake: must be between 1");
    }

    @Test
    void aBlockMustFitTheLongestTransaction() {
        assertThat(parse(LOCAL.replace("1048576", "141312")).limits().bytes()).isEqualTo(141_312);
        for (String bytes : List.of("0", "141311", "8388609", "99999999999999999999", "-1", "1e6", "\"141312\"")) {
            refuses(LOCAL.replace("1048576", bytes), "maxBlockBytes: ");
        }
        for (String count : List.of("0", "65536")) {
            refuses(LOCAL.replace("5000", count), "maxBlockTransactions: must be between 1 and 20000");
        }
    }

    @Test
    void anEpochLastsAtMostADay() {
        assertThat(parse(LOCAL.replace("\"20s\"", "\"24h\"")).epochDuration()).hasHours(24);
        refuses(LOCAL.replace("\"20s\"", "\"25h\""), "epochDuration: \"25h\" must be between 1s and 24h");
    }

    private static String founded(MemberFile... files) {
        return new String(TestFounders.genesis(files), StandardCharsets.UTF_8);
    }

    @Test
    void memberFilesAreWrittenAndReadTheSameAndArePartOfTheChainId() {
        MemberFile file = TestFounders.file("a");
        Genesis genesis = parse(founded(file));

        assertThat(MemberFiles.of(genesis.members().get(0))).contains(file);
        assertThat(GenesisFile.parse(GenesisFile.write(genesis), "it")).isEqualTo(genesis);
        assertThat(parse(founded(TestFounders.file("a", Map.of(Role.NODE, TestFounders.key("x", Role.NODE)))))
                        .chain())
                .isNotEqualTo(genesis.chain());
    }

    @Test
    void eachKeyOfAMemberFileIsSecretAndHasOneMember() {
        refuses(
                founded(
                        TestFounders.file("a"),
                        TestFounders.file("b", Map.of(Role.NODE, TestFounders.key("a", Role.OPERATOR)))),
                "validators[1].file: its node key is also another founder's");
        refuses(
                founded(TestFounders.file(
                        "a",
                        Map.of(Role.OPERATOR, DevelopmentKeys.EVE.operator().signer()))),
                "validators[0].file: its operator key is a public development key");
        refuses(founded(TestFounders.file("a")).replaceFirst("\"a\"", "\"b\""), "is the file of another member, a");
    }

    @Test
    void developmentKeysAreRefusedOnOtherChains() {
        refuses(
                LOCAL.replace("\"development\" : true", "\"development\" : false"),
                "validators[0].consensusKey: is a public development key");
    }

    @Test
    void badJsonIsReportedInOneLineWithItsPosition() {
        refuses("{\n  \"format\" : 1,,\n}", "it: invalid JSON: ", "(line 2, column ");
        refuses("", "it must be an object");
        refuses("[]", "it must be an object");
        refuses(LOCAL + LOCAL, "it: invalid JSON: ");
        refuses(LOCAL.replace("\"name\" : \"local\"", "\"name\" : \"a\", \"name\" : \"b\""), "it: invalid JSON: ");
    }

    @Test
    void randomBytesGiveAGenesisOrAnOperatorException() {
        long seed = 20_250_101L;
        Random random = new Random(seed);
        for (int round = 0; round < 5_000; round++) {
            byte[] bytes = LOCAL.getBytes(StandardCharsets.UTF_8);
            for (int change = random.nextInt(4); change >= 0; change--) {
                bytes[random.nextInt(bytes.length)] = (byte) random.nextInt(256);
            }
            if (random.nextInt(4) == 0) {
                bytes = java.util.Arrays.copyOf(bytes, random.nextInt(bytes.length));
            }
            try {
                assertThat(GenesisFile.parse(bytes, "it").members()).isNotEmpty();
            } catch (OperatorException e) {
                assertThat(e.exitStatus()).isEqualTo(2);
            } catch (RuntimeException e) {
                throw new AssertionError("seed " + seed + ", round " + round, e);
            }
        }
    }

    @Test
    void anAddressMustBeOfTheChainsSchemeAndNotPubliclyKnown() {
        String text = new String(DevelopmentChains.bytes("local4-pq"), StandardCharsets.UTF_8);
        String address = Chains.load("local4-pq").members().get(0).account().toHex();

        assertThatThrownBy(() -> GenesisFormat.parse(
                        text.replace(address, "0701" + address.substring(4)).getBytes(StandardCharsets.UTF_8),
                        "changed"))
                .hasMessageContaining("is not a valid ed25519+ml-dsa-65 address");
        assertThatThrownBy(() -> GenesisFormat.parse(
                        text.replace(": true", ": false").getBytes(StandardCharsets.UTF_8), "changed"))
                .hasMessageFindingMatch("account.{0,3}is a public development key");
    }
}
