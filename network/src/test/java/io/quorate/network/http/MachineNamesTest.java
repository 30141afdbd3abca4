package io.quorate.network.http;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class MachineNamesTest {
    private static final String HOSTS = """
            127.0.0.1 localhost

             127.0.1.1\tDB.example.org  db # primary
            127.0.0.1 db.evil.example # db
            192.0.2.7 web
            """;

    @Test
    void theMachineHasItsHostNameAndTheOtherNamesOnThatLine() {
        assertThat(MachineNames.in(HOSTS.lines(), "Db")).containsExactly("db.example.org", "db");
    }

    @Test
    void aHostNameThatOnlyANameServerKnowsCouldBeReboundAndIsLeftOut() {
        assertThat(MachineNames.in(HOSTS.lines(), "laptop")).isEmpty();
    }
}
