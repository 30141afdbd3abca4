package io.quorate.benchmarks.system;

import io.quorate.crypto.keystore.DevelopmentKeys;
import io.quorate.node.config.Chains;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;

/** The chain of a {@link MeasuredCluster}: it gives each validator its keys and settings. */
interface ClusterChain {
    default String validatorName(int index) {
        return "validator-" + (index + 1);
    }

    /** Fills the validators' directories, which are in {@code root}. That directory does not exist yet. */
    void write(Path root, List<ValidatorHome> homes, Quorate quorate) throws IOException, InterruptedException;

    /** Runs a command of {@code quorate} to its end. */
    interface Quorate {
        void run(String... arguments) throws IOException, InterruptedException;
    }

    /** A chain of alice, bob, charlie and dave, by its name or its genesis file. */
    record Development(String chain) implements ClusterChain {
        private static final List<DevelopmentKeys> KEYS = List.of(DevelopmentKeys.values());

        @Override
        public String validatorName(int index) {
            return KEYS.get(index).id();
        }

        @Override
        public void write(Path root, List<ValidatorHome> homes, Quorate quorate) throws IOException {
            String genesis = Chains.NAMES.contains(chain)
                    ? chain
                    : Path.of(chain).toAbsolutePath().toString();
            List<String> earlier = new ArrayList<>();
            for (int index = 0; index < homes.size(); index++) {
                DevelopmentKeys keys = KEYS.get(index);
                homes.get(index).writeSettings(earlier, Map.of("chain", genesis, "development-key", keys.id()));
                earlier.add(homes.get(index).asBootnode(keys.node().publicKey()));
            }
        }
    }

    /** A network of {@code quorate testnet}, with encrypted keys. Only its members may write to it. */
    record Testnet() implements ClusterChain {
        @Override
        public void write(Path root, List<ValidatorHome> homes, Quorate quorate)
                throws IOException, InterruptedException {
            quorate.run(
                    "testnet",
                    "--validators=" + homes.size(),
                    "--out=" + root,
                    "--hosts=127.0.0.1",
                    "--ports=" + ports(homes, ValidatorHome::port),
                    "--rpc-ports=" + ports(homes, ValidatorHome::rpcPort),
                    "--prometheus-ports=" + ports(homes, ValidatorHome::metricsPort));
        }

        private static String ports(List<ValidatorHome> homes, Function<ValidatorHome, Integer> port) {
            return homes.stream().map(port).map(Object::toString).collect(Collectors.joining(","));
        }
    }
}
