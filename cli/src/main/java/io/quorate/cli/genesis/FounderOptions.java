package io.quorate.cli.genesis;

import io.quorate.chain.members.KeySchemes;
import io.quorate.chain.members.MemberFiles;
import io.quorate.chain.proto.MembersProto.MemberFile;
import io.quorate.cli.options.MemberFileOption;
import io.quorate.crypto.signature.SignatureScheme;
import io.quorate.crypto.signature.SignatureSchemes;
import io.quorate.node.config.UserPath;
import io.quorate.node.errors.OperatorException;
import io.quorate.protocol.types.Genesis;
import io.quorate.protocol.types.VotingPower;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import picocli.CommandLine.Option;

/** The option that names founders by their member files. */
public final class FounderOptions {
    private static final Pattern WITH_STAKE = Pattern.compile("(.*)=([0-9]+)");

    @Option(
            names = "--member",
            paramLabel = "FILE[=STAKE]",
            description = "A validator's member file, from quorate member new. May be repeated. Default stake: "
                    + DevelopmentMembers.STAKE + ".")
    private List<String> texts = List.of();

    public boolean isEmpty() {
        return texts.isEmpty();
    }

    /** The founders of a chain with this scheme. All their signatures are valid. */
    public List<Genesis.Member> founders(SignatureScheme votes) {
        return texts.stream().map(text -> founder(text, votes)).toList();
    }

    private static Genesis.Member founder(String text, SignatureScheme votes) {
        Matcher staked = WITH_STAKE.matcher(text);
        boolean hasStake = staked.matches();
        MemberFile file = MemberFileOption.read(UserPath.of(hasStake ? staked.group(1) : text));
        try {
            MemberFiles.check(file, new KeySchemes(votes, SignatureSchemes.ed25519()));
        } catch (IllegalArgumentException e) {
            throw OperatorException.usage("--member " + text + ": " + e.getMessage()
                    + ": the file was changed, or was not made for the chain's scheme, " + votes.id());
        }
        VotingPower stake = OperatorException.check(
                "--member " + text + ": invalid stake: ",
                () -> new VotingPower(hasStake ? Long.parseLong(staked.group(2)) : DevelopmentMembers.STAKE));
        return OperatorException.check("--member " + text + ": ", () -> MemberFiles.founder(file, stake));
    }
}
