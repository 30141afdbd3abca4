package io.quorate.dist;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.genesis.DevelopmentChains;
import io.quorate.crypto.hash.Hash;
import io.quorate.node.config.Chains;
import io.quorate.protocol.types.ChainId;
import io.quorate.protocol.types.Genesis;
import org.junit.jupiter.api.Test;

class ChainIdsTest {
    @Test
    void eachBuiltInChainIsFoundByItsId() {
        for (String name : DevelopmentChains.NAMES) {
            Genesis genesis = Chains.load(name);
            assertThat(Chains.builtIn(genesis.chain()))
                    .as("write %s=%s into META-INF/quorate/chain-ids.properties", name, genesis.chain())
                    .contains(genesis);
        }
    }

    @Test
    void noOtherChainIsFound() {
        assertThat(Chains.builtIn(new ChainId(Hash.ZERO))).isEmpty();
    }
}
