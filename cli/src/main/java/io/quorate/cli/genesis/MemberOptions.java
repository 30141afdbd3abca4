package io.quorate.cli.genesis;

import io.quorate.crypto.signature.PublicKey;
import io.quorate.node.config.OperatorException;
import io.quorate.protocol.types.Genesis;
import io.quorate.protocol.types.VotingPower;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Option;

/** The option that names validators of a genesis by their public keys. */
public final class MemberOptions {
    @Option(
            names = "--validator",
            paramLabel = "NAME=CONSENSUSKEY,ACCOUNTKEY[,STAKE]",
            description = "A validator. May be repeated. Default stake: 100.")
    private List<String> texts = new ArrayList<>();

    public List<Genesis.Member> members() {
        return texts.stream().map(MemberOptions::member).toList();
    }

    private static Genesis.Member member(String text) {
        String[] named = text.split("=", 2);
        String[] parts = named.length == 2 ? named[1].split(",", -1) : new String[0];
        try {
            if (parts.length == 2 || parts.length == 3) {
                return new Genesis.Member(
                        named[0],
                        PublicKey.fromHex(parts[0]),
                        PublicKey.fromHex(parts[1]).address(),
                        new VotingPower(parts.length == 3 ? Long.parseLong(parts[2]) : DevelopmentMembers.STAKE));
            }
        } catch (IllegalArgumentException e) {
            throw OperatorException.usage("--validator " + named[0] + ": invalid key or stake: " + e.getMessage());
        }
        throw OperatorException.usage("--validator " + text
                + ": expected NAME=CONSENSUSKEY,ACCOUNTKEY or NAME=CONSENSUSKEY,ACCOUNTKEY,STAKE");
    }
}
