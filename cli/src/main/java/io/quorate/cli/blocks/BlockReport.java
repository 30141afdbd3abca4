package io.quorate.cli.blocks;

import io.quorate.api.json.Doc;
import io.quorate.api.rpc.ChainAnswers.Header;
import io.quorate.api.rpc.HistoryJson.TransactionSummary;
import io.quorate.protocol.types.Height;
import io.quorate.protocol.types.View;
import io.quorate.protocol.types.VotingPower;
import java.util.List;
import java.util.Optional;

/** What {@code quorate block} prints, as text or as JSON. */
record BlockReport(
        Header header,
        @Doc("absent for genesis, and if the node has none") Optional<Certification> certificate,

        @Doc("the first transactions, as the node reports them")
        List<TransactionSummary> transactions,

        @Doc("whether header and certificate are proven") boolean verified,

        @Doc("from what they are proven, or why they are not")
        String verification) {

    record Certification(
            @Doc("the certified block: this one, or a descendant")
            Height height,

            @Doc("the view of the votes") View view,
            @Doc("the whole validator set, in order") List<Seat> validators) {}

    record Seat(
            @Doc("the validator's name, or else its index") String name,

            @Doc("whether the genesis gives this name to the validator's key")
            boolean nameVerified,

            @Doc("absent if the node did not report it") Optional<VotingPower> power,

            @Doc("whether its signature is in the certificate")
            boolean signed) {}
}
