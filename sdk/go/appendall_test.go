package quorate

import (
	"fmt"
	"slices"
	"testing"
)

func numbered(count int) (entries []NewEntry) {
	for i := range count {
		entries = append(entries, NewEntry{fmt.Sprint("id-", i), fmt.Append(nil, i)})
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
	large := NewEntry{"large", make([]byte, MaxDataBytes)}
	equal(t, len(batchOf(testLog, numbered(257))), 256)
	equal(t, len(batchOf(testLog, append(numbered(2), large))), 2)
	equal(t, len(batchOf(testLog, []NewEntry{large, large})), 1)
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
	for want, answer := range map[string]reply{"aaauuuu": hangUp, "aaannnn": rpcError(codeTransactionFailed, "")} {
		node := newChain().node("alice", fromTheSecondBatch(always(answer)))
		outcomes, err := connect(t, brief, node).AppendAll(t.Context(), testLog, numbered(7), nil)
		equal(t, statuses(outcomes), want)
		equal(t, is[*OutcomeUnknownError](err), want == "aaauuuu")
	}
}

func TestAConflictStopsTheCall(t *testing.T) {
	chain := newChain()
	chain.add("alice", "id-4", []byte("other"))
	outcomes, err := connect(t, Config{}, chain.node("alice", nil)).AppendAll(t.Context(), testLog, numbered(7), nil)
	equal(t, statuses(outcomes), "aaaacnn")
	equal(t, as[*ConflictError](t, err).Index, 1)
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
	for _, bad := range []NewEntry{{ID: "id-0"}, {}, {"large", make([]byte, MaxDataBytes+1)}} {
		matches(t, errorOf(client.AppendAll(t.Context(), testLog, append(numbered(7), bad), nil)), ErrInvalid)
	}
	equal(t, node.requests.Load(), 0)
}
