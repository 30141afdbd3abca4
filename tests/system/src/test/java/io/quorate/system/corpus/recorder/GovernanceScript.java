package io.quorate.system.corpus.recorder;

import static io.quorate.system.corpus.recorder.ChainRecording.OK;

import com.google.protobuf.ByteString;
import io.quorate.chain.governance.Proposals;
import io.quorate.chain.module.Operation;
import io.quorate.chain.proto.GovernanceProto;
import io.quorate.chain.proto.MembersProto.Role;
import java.io.IOException;
import java.util.stream.Stream;

/** The keys of members, owner requests and proposals. */
record GovernanceScript(ChainRecording chain) {
    static void record(ChainRecording chain) throws IOException {
        chain.start(chain.genesis());
        GovernanceScript script = new GovernanceScript(chain);
        script.instances();
        script.requests();
        script.proposals();
        script.keys();
        script.members();
    }

    private void instances() {
        chain.register("b/app");
        chain.send("NOT_AN_OPERATOR", "b/app", chain.registration("b/other", "other", ""));
        chain.send("FOREIGN_NAME", "a", chain.registration("b/other", "other", ""));
        chain.send("KEY_TAKEN", "b", chain.registration("b/other", "b/app", ""));
        chain.block(
                "KEY_REVOKED",
                chain.transaction("b", chain.registration("b/app", "second", "")),
                chain.transaction("b/app"));
        chain.send("invalid KEY_REVOKED", "b/app");
        chain.call(OK, "b", "members", "revoke_instance { name: 'b/app' }");
        chain.call("UNKNOWN_INSTANCE", "b", "members", "revoke_instance { name: 'b/app' }");
    }

    private void requests() {
        GovernanceProto.OwnerRequest request = chain.request(
                        "b", "set_addresses { addresses: '/ip4/192.0.2.1/tcp/30333' }")
                .build();
        send("WRONG_CHAIN", request.toBuilder().setChainId(ByteString.copyFrom(new byte[32])));
        send("UNKNOWN_MEMBER", request.toBuilder().setMember("nobody"));
        send("WRONG_OWNER_KEY", request.toBuilder().setMember("c"));
        send("WRONG_SEQUENCE", request.toBuilder().setSequence(7));
        send("REQUEST_EXPIRED", request.toBuilder().setExpiry(chain.in(1) - 1));
        send("EXPIRY_TOO_FAR", request.toBuilder().setExpiry(chain.in(30 * 86_400 + 1) + 1));
        Operation valid = chain.signed("b owner", request.toBuilder());
        chain.send("MALFORMED_OPERATION", "a", valid, valid);
        send(OK, request.toBuilder().setExpiry(chain.in(30 * 86_400 + 1)));
    }

    private void send(String expected, GovernanceProto.OwnerRequest.Builder request) {
        chain.send(expected, "a node", chain.signed("b owner", request));
    }

    private void proposals() {
        GovernanceProto.Proposal proposal = chain.proposal("""
                set_parameters { parameters {
                  delta_millis: 500 block_interval_millis: 2000 epoch_duration_millis: 900000 max_block_bytes: 2000000
                  max_block_transactions: 100 max_block_operations: 1000 equivocation_penalty: 900 } }
                """);
        chain.ask("NOT_APPROVED", "b", "withdraw { proposal: %s }", Proposals.id(proposal));
        chain.ask(OK, "b", "approve %s", proposal);
        chain.ask("ALREADY_APPROVED", "b", "approve %s", proposal);
        chain.ask(OK, "c", "approve %s", proposal);
        Stream.of("b", "c")
                .forEach(member -> chain.ask(OK, member, "withdraw { proposal: %s }", Proposals.id(proposal)));
        Stream.of("b", "c", "a").forEach(member -> chain.ask(OK, member, "approve %s", proposal));
        chain.ask("PROPOSAL_CLOSED", "d", "approve %s", proposal);
        for (int open = 0; open <= 32; open++) {
            chain.ask(
                    open < 32 ? OK : "TOO_MANY_PROPOSALS", "d", "approve %s", chain.proposal("expel { member: 'a' }"));
        }
        chain.pass(280);
        chain.ask(OK, "d", "approve %s", chain.proposal("expel { member: 'a' }"));
        chain.ask("PROPOSAL_EXPIRED", "d", "approve %s", proposal);
        chain.decide("OUT_OF_RANGE", "set_parameters { parameters { delta_millis: 9 } }");
        chain.proposeSettings("INVALID_SETTINGS", "kv", "max_keys: -1");
        chain.endEpoch();
    }

    private void keys() {
        chain.ask("INVALID_PROOF", "b", "add_key { role: NODE key %s }", chain.newKey("b", "key", Role.OPERATOR));
        for (int active = 2; active <= 32; active++) {
            Role role = active % 2 == 0 ? Role.OPERATOR : Role.NODE;
            chain.ask(
                    active < 32 ? OK : "TOO_MANY_KEYS",
                    "b",
                    "add_key { role: %s key %s }",
                    role,
                    chain.newKey("b", "key " + active, role));
        }
        chain.ask(OK, "b", "revoke_key { address: %s }", chain.address("key 2"));
        chain.ask("UNKNOWN_KEY", "b", "revoke_key { address: %s }", chain.address("key 2"));
        chain.ask("UNKNOWN_KEY", "b", "revoke_key { address: %s }", chain.address("b owner"));
        chain.ask(OK, "b", "replace_owner { key %s revoke_other_keys: true }", chain.newKey("b", "b heir", Role.OWNER));
        chain.send("invalid KEY_REVOKED", "b");
        chain.decide(OK, "replace_owner { member: 'c' owner { key %s } }", chain.newKey("c", "c heir", Role.OWNER));
    }

    private void members() {
        chain.decide(
                "INVALID_PROOF",
                "admit { file %s }",
                chain.file("e").toBuilder().setName("f"));
        chain.decide(OK, "admit { file %s }", chain.file("e"));
        chain.decide("NAME_TAKEN", "admit { file %s }", chain.file("e"));
        chain.block("KEY_REVOKED", chain.deciding("expel { member: 'e' }"), chain.transaction("e"));
        chain.decide("EXPELLED", "expel { member: 'e' }");
        Stream.of("b", "c", "d").forEach(member -> chain.decide(OK, "expel { member: '%s' }", member));
        chain.decide("LAST_VALIDATOR", "expel { member: 'a' }");
        chain.endEpoch();
        chain.ask(OK, "a", "leave {}");
        chain.endEpoch();
    }
}
