package quorate

import (
	"context"
	"errors"
	"iter"
	"log/slog"
	"testing"
	"time"
)

// take returns the first entries of a follower, or its error.
func take(entries iter.Seq2[Entry, error], count int) (taken []Entry, err error) {
	for entry, err := range entries {
		if err != nil {
			return taken, err
		}
		if taken = append(taken, entry); len(taken) == count {
			break
		}
	}
	return taken, nil
}

func TestThePositionHasThreeTexts(t *testing.T) {
	chain, hash := Hash{0xab}.String(), Hash{0xcd}.String()
	for text, position := range map[string]Position{
		chain + ":7:" + hash: {Hash{0xab}, 7, Hash{0xcd}},
		"7:" + hash:          {Index: 7, Hash: Hash{0xcd}},
		"7":                  {Index: 7},
	} {
		equal(t, must(ParsePosition(text)), position)
		equal(t, position.String(), text)
	}
}

func TestReadingBeginsAtTheStart(t *testing.T) {
	chain := newChain("a", "b", "c", "d")
	chain.oldest = 2
	client := connect(t, Config{}, chain.node("alice", nil))
	for start, want := range map[Start]string{
		Oldest(): "b c d", Now(): "", Last(2): "c d", Last(9): "b c d",
		After(newChain("a").position()): "b c d", After(Position{Index: 3}): "d", After(chain.position()): "",
	} {
		page := must(client.Read(t.Context(), testLog, start, 10))
		equal(t, texts(page.Entries), want)
		equal(t, page.Next, chain.position())
	}
	equal(t, must(client.Read(t.Context(), testLog, After(Position{Index: 9}), 10)).Next, Position{Index: 9})
}

func TestAPositionOfAnotherHistoryStopsTheReader(t *testing.T) {
	position := newChain("a", "old").position()
	for _, chain := range []*fakeChain{newChain("a", "new"), newChain("a", "new", "more")} {
		client := connect(t, Config{}, chain.node("alice", nil))
		matches(t, errorOf(client.Read(t.Context(), testLog, After(position), 10)), ErrHistoryChanged)
		matches(t, errorOf(take(client.Follow(t.Context(), testLog, After(position)), 1)), ErrHistoryChanged)
	}
}

func TestAPositionOfAnotherChainStopsTheReaderUnlessItNamesNone(t *testing.T) {
	client := connect(t, Config{}, newChain("a", "b").node("alice", nil))
	position := newChain("a").position()
	position.Chain = Hash{2}
	matches(t, errorOf(client.Read(t.Context(), testLog, After(position), 10)), ErrHistoryChanged)
	position.Chain = Hash{}
	equal(t, texts(must(client.Read(t.Context(), testLog, After(position), 10)).Entries), "b")
}

func TestAFollowerStopsIfEveryReachableNodeIsOnAnotherChain(t *testing.T) {
	restarted := newChain("a")
	restarted.id = Hash{2}
	for _, answer := range []reply{nil, rpcError(codeStale, ""), rpcError(-32003, "UNPROVABLE")} {
		client := connect(t, Config{}, nil, restarted.node("alice", on("chain.receipt", always(answer))))
		matches(t, errorOf(take(client.Follow(t.Context(), testLog, Oldest()), 1)), ErrHistoryChanged)
	}
}

func TestAShorterLogIsNoChangedHistory(t *testing.T) {
	start := After(newChain("a", "b").position())
	short := newChain("a").node("alice", nil)
	err := errorOf(connect(t, Config{}, short).Read(t.Context(), testLog, start, 10))
	matches(t, err, ErrBehind)
	equal(t, errors.Is(err, ErrHistoryChanged), false)

	client := connect(t, Config{}, short, newChain("a", "b", "c").node("bob", nil))
	equal(t, texts(must(client.Read(t.Context(), testLog, start, 10)).Entries), "c")
}

type writerFunc func(line string)

func (f writerFunc) Write(line []byte) (int, error) { f(string(line)); return len(line), nil }

func TestAFollowerSaysThatItWaitsForAShorterLog(t *testing.T) {
	chain := newChain("a")
	logger := slog.New(slog.NewTextHandler(writerFunc(func(line string) {
		contains(t, line, "ends at index 1")
		chain.Lock()
		defer chain.Unlock()
		chain.add("alice", "", []byte("b"))
		chain.add("alice", "", []byte("c"))
	}), nil))
	client := connect(t, Config{Logger: logger}, chain.node("alice", nil))
	equal(t, texts(must(take(client.Follow(t.Context(), testLog, After(newChain("a", "b").position())), 1))), "c")
}

func TestAFollowerOutlastsAnOutage(t *testing.T) {
	t.Parallel()
	chain, isDown := newChain("a"), true
	config := brief
	config.Logger = slog.New(slog.NewTextHandler(writerFunc(func(string) {
		chain.Lock()
		defer chain.Unlock()
		isDown = false
	}), nil))
	client := connect(t, config, chain.node("alice", func(*fakeNode, request) reply {
		if isDown {
			return status(503)
		}
		return nil
	}))
	equal(t, texts(must(take(client.Follow(t.Context(), testLog, Oldest()), 1))), "a")
}

func TestAFollowerUsesTheAnswerToAWaitForNothing(t *testing.T) {
	node := newChain("old").node("alice", on("log.read", func(n *fakeNode, _ request) reply {
		n.chain.add("alice", "", []byte("new"))
		return params{"entries": []params{{"index": 2, "data": "forged"}}}
	}))
	equal(t, texts(must(take(connect(t, Config{}, node).Follow(t.Context(), testLog, Now()), 2))), "new new")
}

func TestAFollowerEndsWithItsContext(t *testing.T) {
	ctx, cancel := context.WithCancel(t.Context())
	node := newChain("a").node("alice", on("log.read", func(*fakeNode, request) reply { cancel(); return silent }))
	entries, err := take(connect(t, Config{}, node).Follow(ctx, testLog, Oldest()), 2)
	equal(t, texts(entries), "a")
	equal(t, err, context.Canceled)
}

func TestADeletedEntryIsReportedOnlyIfThatIsProven(t *testing.T) {
	chain := newChain("a", "b", "c")
	chain.oldest = 3
	equal(t, as[*TrimmedError](t, errorOf(readAll(t, connect(t, Config{}, chain.node("alice", nil))))).Oldest, 3)

	liar := newChain("a").node("alice", func(_ *fakeNode, r request) reply {
		if r.Params.FromIndex == 1 {
			return rpcError(-32003, "TRIMMED")
		}
		return nil
	})
	failsCheck(t, errorOf(readAll(t, connect(t, Config{}, liar))), "claim")
}

func TestAReaderGetsTheOldestEntriesAlthoughEachIndexThatItLearnsHasExpired(t *testing.T) {
	for _, start := range []Start{Oldest(), Last(99)} {
		chain := newChain(make([]string, 100)...)
		node := chain.node("alice", func(n *fakeNode, _ request) reply { n.chain.oldest += 3; return nil })
		first := must(take(connect(t, Config{}, node).Follow(t.Context(), testLog, start), 1))[0].Index
		equal(t, first == chain.oldest && first < 50, true)
	}
}

func TestANodeCannotHideTheOldestEntry(t *testing.T) {
	liar := newChain("a", "b").node("alice", func(n *fakeNode, r request) reply {
		r.Params.FromIndex = 2
		return n.answer(r)
	})
	failsCheck(t, errorOf(connect(t, Config{}, liar).Read(t.Context(), testLog, Oldest(), 9)), "claim")
}

func TestAFollowerAsksForSmallerPagesUntilOneArrives(t *testing.T) {
	t.Parallel()
	node := newChain("a", "b").node("alice", func(_ *fakeNode, r request) reply {
		return map[bool]reply{true: silent}[r.Params.Limit > 1024]
	})
	ctx, cancel := context.WithTimeout(t.Context(), time.Hour) // a follower's deadline is not that of one page
	defer cancel()
	equal(t, texts(must(take(connect(t, brief, node).Follow(ctx, testLog, Oldest()), 2))), "a b")
}

func TestAnEntryIsFoundByItsMemberAndID(t *testing.T) {
	chain, ctx := newChain("a"), t.Context()
	chain.add("bob", "x", []byte("b"))
	client := connect(t, Config{}, chain.node("alice", nil))
	found := must(client.Find(ctx, testLog, "bob", "x"))
	equal(t, texts(must(client.verifier.Range(found.Receipt, testLog, 2, 2)).Entries), "b")
	matches(t, errorOf(client.Find(ctx, testLog, "alice", "x")), ErrNotFound)

	liar := chain.node("alice", func(n *fakeNode, r request) reply {
		r.Params.Key = "other"
		return n.answer(r)
	})
	failsCheck(t, errorOf(connect(t, Config{}, liar).Find(ctx, testLog, "bob", "x")), "claim")
}
