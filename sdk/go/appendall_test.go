package quorate

import (
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"
)

func numbered(count int) (entries []NewEntry) {
	for i := range count {
		entries = append(entries, NewEntry{ID: fmt.Sprint("id-", i), Data: fmt.Append(nil, i)})
	}
	return entries
}

// statuses joins the first letters.
func statuses(outcomes []Outcome) (letters string) {
	for _, outcome := range outcomes {
		letters += string(outcome.Status[:1])
	}
	return letters
}

func TestEntriesKeepTheirOrderBetweenThoseOfAnotherWriter(t *testing.T) {
	client := connect(t, Config{}, newChain().node("alice", on("log.appendBatch", func(n *fakeNode, _ request) reply {
		n.chain.add("bob", "", []byte("-"))
		return nil
	})))
	first := must(client.AppendAll(t.Context(), testLog, numbered(5), nil))
	equal(t, first[4], Outcome{"id-4", StatusAppended, 7, "alice"})
	equal(t, statuses(must(client.AppendAll(t.Context(), testLog, numbered(7), nil))), "rrrrraa")
	equal(t, texts(must(readAll(t, client)).Entries), "- 0 1 2 - 3 4 - - 5 - 6")
}

func TestABatchIsBoundedInEntriesAndBytes(t *testing.T) {
	large := NewEntry{ID: "large", Data: make([]byte, MaxDataBytes)}
	equal(t, len(batchOf(testLog, numbered(257), 1, false)), 256)
	equal(t, len(batchOf(testLog, append(numbered(2), large), 1, false)), 2)
	equal(t, len(batchOf(testLog, []NewEntry{large, large}, 1, false)), 1)
	equal(t, len(batchOf(testLog, numbered(5000), maxTransactions, false)), 4096)
	equal(t, len(batchOf(testLog, slices.Repeat([]NewEntry{large}, 20), maxTransactions, false)), 8)
}

// sizing connects to a node that takes whole batches, and notes the size of each.
func sizing(t *testing.T, answer func(*fakeNode, request) reply) (*Client, *fakeNode, *[]int) {
	chain, sizes := newChain(), new([]int)
	chain.perTransaction, chain.perCall = 256, 4096
	node := chain.node("alice", on("log.appendBatch", func(n *fakeNode, r request) reply {
		*sizes = append(*sizes, len(r.Params.Entries))
		return answer(n, r)
	}))
	return connect(t, Config{Timeout: time.Hour}, node), node, sizes
}

func TestBatchesGrowAndEachIsProvenByOneReceipt(t *testing.T) {
	client, node, sizes := sizing(t, always(nil))
	equal(t, must(client.AppendAll(t.Context(), testLog, numbered(2000), nil))[1999].Index, 2000)
	equal(t, *sizes, []int{256, 512, 1024, 208})
	equal(t, node.requests.Load(), 2+2*4) // the first two ask for the member and the chain

	node.requests.Store(0)
	equal(t, len(must(take(client.Follow(t.Context(), testLog, Oldest()), 2000))), 2000)
	equal(t, node.requests.Load(), 1)
}

func TestALargeBatchThatFailsIsRepeatedAtTheFirstSize(t *testing.T) {
	for _, refusal := range []reply{rpcError(-32602, ""), status(413)} {
		client, _, sizes := sizing(t, func(_ *fakeNode, r request) reply {
			return map[bool]reply{true: refusal}[len(r.Params.Entries) > 256]
		})
		equal(t, must(client.AppendAll(t.Context(), testLog, numbered(700), nil))[699].Index, 700)
		equal(t, *sizes, []int{256, 444, 256, 188})
	}
}

func TestAllEntriesOfALostLargeBatchStayUnknown(t *testing.T) {
	replies := []reply{nil, hangUp}
	client, _, _ := sizing(t, func(*fakeNode, request) (next reply) {
		if len(replies) == 0 {
			return rpcError(codeTransactionFailed, "")
		}
		next, replies = replies[0], replies[1:]
		return next
	})
	outcomes, err := client.AppendAll(t.Context(), testLog, numbered(800), nil)
	as[*OutcomeUnknownError](t, err)
	equal(t, statuses(outcomes), strings.Repeat("a", 256)+strings.Repeat("u", 512)+strings.Repeat("n", 32))
}

func TestEachTransactionOfABatchIsProven(t *testing.T) {
	for count, isHonest := range map[int]bool{3: true, 2: false, 0: false, 7: false} {
		chain := newChain()
		chain.perCall = 7
		node := chain.node("alice", on("log.appendBatch", func(n *fakeNode, r request) reply {
			answer := n.answer(r).(params)
			answer["earlier"].([]params)[0]["count"], chain.oldest = count, 5
			return answer
		}))
		if outcomes, err := connect(t, Config{}, node).AppendAll(t.Context(), testLog, numbered(7), nil); isHonest {
			equal(t, statuses(outcomes), "aaaaaaa")
		} else {
			failsCheck(t, err, "claim")
		}
	}
}

func fromTheSecondBatch(answer func(*fakeNode, request) reply) func(*fakeNode, request) reply {
	return on("log.appendBatch", func(n *fakeNode, r request) reply {
		if n.chain.newest() == 0 {
			return nil
		}
		return answer(n, r)
	})
}

func TestALostAnswerIsRepeatedAndAllBatchesGoToOneMember(t *testing.T) {
	chain := newChain()
	first := chain.node("alice", fromTheSecondBatch(executeThen(hangUp)))
	client := connect(t, Config{}, first, chain.node("bob", nil), chain.node("alice", nil))
	equal(t, statuses(must(client.AppendAll(t.Context(), testLog, numbered(7), nil))), "aaarrra")
	equal(t, texts(must(readAll(t, client)).Entries), "0 1 2 3 4 5 6")
}

func TestAFailureSaysWhatBecameOfEachEntry(t *testing.T) {
	t.Parallel()
	refusal := rpcError(codeTransactionFailed, "")
	for want, intercept := range map[string]func(*fakeNode, request) reply{
		"uuuuuuu": on("log.appendBatch", always(hangUp)),
		"nnnnnnn": on("log.appendBatch", always(refusal)),
		"aaauuuu": fromTheSecondBatch(always(refusal)), // the first call may have sent all
	} {
		node := newChain().node("alice", intercept)
		outcomes, err := connect(t, brief, node).AppendAll(t.Context(), testLog, numbered(7), nil)
		equal(t, statuses(outcomes), want)
		equal(t, is[*OutcomeUnknownError](err), want != "nnnnnnn")
	}
}

func TestAConflictStopsTheCall(t *testing.T) {
	// A call that was answered in part, without a conflict, may have sent the rest.
	for used, want := range map[string]string{"id-1": "acnnnnn", "id-4": "aaaacuu"} {
		chain := newChain()
		chain.add("alice", used, []byte("other"))
		outcomes, err := connect(t, Config{}, chain.node("alice", nil)).AppendAll(t.Context(), testLog, numbered(7), nil)
		equal(t, statuses(outcomes), want)
		equal(t, as[*ConflictError](t, err).Index, 1)
	}
}

func TestANodeThatAppendsABatchInAnotherOrderIsCaught(t *testing.T) {
	for _, reversesItsAnswer := range []bool{false, true} {
		liar := newChain().node("alice", on("log.appendBatch", func(n *fakeNode, r request) reply {
			slices.Reverse(r.Params.Entries)
			answer := n.answer(r).(params)
			if reversesItsAnswer {
				slices.Reverse(answer["entries"].([]params))
			}
			return answer
		}))
		failsCheck(t, errorOf(connect(t, Config{}, liar).AppendAll(t.Context(), testLog, numbered(3), nil)), "claim")
	}
}

func TestEntriesThatHaveAlreadyExpiredAreProvenByTheirTransaction(t *testing.T) {
	chain := newChain()
	client := connect(t, Config{}, chain.node("alice", nil))
	check(t, errorOf(client.AppendAll(t.Context(), testLog, numbered(7), nil)))
	chain.oldest = 5
	equal(t, statuses(must(client.AppendAll(t.Context(), testLog, numbered(7), nil))), "rrrrrrr")
}

func TestOneBadEntryKeepsAllFromBeingSent(t *testing.T) {
	node := newChain().node("alice", nil)
	client := connect(t, Config{}, node)
	for _, bad := range []NewEntry{
		{ID: "id-0"}, {Sequence: 1}, {Data: make([]byte, MaxDataBytes+1)}, {Key: make([]byte, 1025)},
		{Data: make([]byte, MaxDataBytes), Key: []byte("k")}, {Headers: []Header{{}}}, {Headers: []Header{{Name: "\xff"}}},
		{Headers: slices.Repeat([]Header{{Name: "h"}}, 65)},
	} {
		matches(t, errorOf(client.AppendAll(t.Context(), testLog, append(numbered(7), bad), nil)), ErrInvalid)
	}
	equal(t, node.requests.Load(), 0)
}
