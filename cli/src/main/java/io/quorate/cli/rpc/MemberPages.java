package io.quorate.cli.rpc;

import io.quorate.api.json.Json;
import io.quorate.api.rpc.MemberAnswers.KeyLine;
import io.quorate.api.rpc.MemberAnswers.MemberDetails;
import io.quorate.chain.members.MemberRegistry;
import java.util.ArrayList;
import java.util.List;

/** Reads a member with all its keys, which {@code member.get} returns in pages. */
public record MemberPages(RpcClient client, String name) {
    private static final int PAGE = 500;
    private static final int MAX_KEYS = 1 + MemberRegistry.MAX_SERVICE_KEYS + MemberRegistry.MAX_INSTANCE_KEYS;

    public MemberDetails read() throws InterruptedException {
        MemberDetails first = page(0);
        List<KeyLine> keys = new ArrayList<>(first.keys());
        for (int offset = PAGE; offset < Math.min(first.keyCount(), MAX_KEYS); offset += PAGE) {
            keys.addAll(page(offset).keys());
        }
        return new MemberDetails(
                first.chainId(),
                first.member(),
                first.consensusKey(),
                first.nextConsensusKey(),
                first.addresses(),
                keys,
                first.keyCount(),
                first.asOf(),
                first.standing());
    }

    private MemberDetails page(int offset) throws InterruptedException {
        return client.call(
                "member.get",
                Json.object().put("name", name).put("offset", offset).put("limit", PAGE),
                MemberDetails.class);
    }
}
