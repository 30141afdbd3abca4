package quorate

import (
	"net/http"
	"strings"
	"sync/atomic"
	"testing"
	"time"
)

const privateLog = "alice/+orders"

func TestTheNameOfAPrivateLog(t *testing.T) {
	for _, log := range []string{"alice/+a", "alice/+" + strings.Repeat("a", 63)} {
		check(t, checkLogName(log))
	}
	for _, log := range []string{"+a", "@+a", "+alice/a", "alice/+", "alice/++a", "alice/a+", "alice/+" + strings.Repeat("a", 64)} {
		matches(t, checkLogName(log), ErrInvalid)
	}
}

// A readerNode names the readers of every log, or none if they are nil. It refuses and counts the requests with a text.
type readerNode struct {
	*fakeNode
	questions, texts atomic.Int32
}

func nodeWithReaders(member string, readers []string) *readerNode {
	n := new(readerNode)
	n.fakeNode = newChain().node(member, func(_ *fakeNode, r request) reply {
		switch r.Method {
		case "log.get":
			n.questions.Add(1)
			return params{"member": member, "log": params{"readers": readers}}
		case "log.append", "log.appendBatch", "chain.receipt":
			n.texts.Add(1)
			return rpcError(codeTransactionFailed, "GOT_THE_TEXT")
		}
		return nil
	})
	return n
}

func TestOnlyTheNodeOfAReaderGetsAText(t *testing.T) {
	type name string
	text := []byte("secret")
	for title, send := range map[string]func(*Client) error{
		"Append": func(c *Client) error { return errorOf(c.Append(t.Context(), privateLog, text, nil)) },
		"with an id": func(c *Client) error {
			return errorOf(c.Append(t.Context(), privateLog, text, &AppendOptions{ID: "a"}))
		},
		"AppendAll": func(c *Client) error { return errorOf(c.AppendAll(t.Context(), privateLog, numbered(600), nil)) },
		"ReadByKey": func(c *Client) error { return errorOf(c.ReadByKey(t.Context(), privateLog, text, 0, 1)) },
		"Call": func(c *Client) error {
			return c.Call(t.Context(), "log.append", params{"log": name("+orders"), "data": "secret"}, nil)
		},
	} {
		t.Run(title, func(t *testing.T) {
			readers := []string{"alice"}
			for code, wrong := range map[string]*readerNode{
				"NOT_A_READER": nodeWithReaders("charlie", readers), "NO_SUCH_LOG": nodeWithReaders("alice", nil),
			} {
				err := send(connect(t, Config{}, wrong, wrong))
				equal(t, as[*RPCError](t, err).Data.Code, code)
				equal(t, is[*OutcomeUnknownError](err), false)
				equal(t, strings.Contains(err.Error(), "secret"), false)

				right := nodeWithReaders("alice", readers)
				contains(t, send(connect(t, Config{}, wrong, right)).Error(), "GOT_THE_TEXT")
				equal(t, wrong.texts.Load(), 0)
			}
		})
	}
}

func TestALostAnswerToTheScreeningLeavesNoOutcomeUnknown(t *testing.T) {
	lost, right := newChain().node("bob", on("log.get", always(hangUp))), nodeWithReaders("alice", []string{"alice"})
	err := errorOf(connect(t, Config{}, lost, right).Append(t.Context(), privateLog, nil, &AppendOptions{ID: "a"}))
	equal(t, hasCode(err, "GOT_THE_TEXT") && !is[*OutcomeUnknownError](err), true)
	equal(t, lost.writes.Load(), 0)
}

func TestAFormerReaderMaySearchAtItsOnlyNode(t *testing.T) {
	former := nodeWithReaders("bob", []string{"alice"})
	err := errorOf(connect(t, Config{}, former).ReadByKey(t.Context(), privateLog, []byte("a"), 0, 1))
	equal(t, hasCode(err, "GOT_THE_TEXT"), true)
	equal(t, former.questions.Load(), 0)
}

func TestAPassHoldsForOneSecondAndOneLog(t *testing.T) {
	var p passes
	now := time.Now()
	p.add(privateLog, now)
	equal(t, p.holds(privateLog, now.Add(time.Second-1)), true)
	equal(t, p.holds(privateLog, now.Add(time.Second)), false)
	equal(t, p.holds("alice/+other", now), false)
	p.add("alice/+other", now.Add(time.Second))
	equal(t, len(p.ends), 1)
}

func TestAFollowerEndsWithTheRefusalOfAReadersNode(t *testing.T) {
	notGranted := rpcError(codeNotFound, "NOT_GRANTED")
	notGranted.Data.ReadableFrom = 7
	refusing := func(e *RPCError) http.Handler { return newChain().node("alice", on("chain.receipt", always(e))) }
	follow := func(nodes ...http.Handler) *RPCError {
		return as[*RPCError](t, errorOf(take(connect(t, Config{}, nodes...).Follow(t.Context(), privateLog, Oldest()), 1)))
	}
	for _, code := range []string{"NOT_A_READER", "NO_READER_KEY"} {
		keyless := refusing(rpcError(codeNoInstanceKey, code))
		equal(t, follow(keyless).Data.Code, code)
		equal(t, follow(keyless, refusing(notGranted)), notGranted)
	}
}

func TestOnlyAReadOfPrivateTextAsksForADisclosure(t *testing.T) {
	var asked []string
	chain := newChain("a")
	client := connect(t, Config{}, chain.node("alice", func(_ *fakeNode, r request) reply {
		if r.Params.Disclose != nil {
			asked = append(asked, r.Method+map[bool]string{true: " text", false: " none"}[*r.Params.Disclose])
		}
		if r.Params.FromIndex == 1 {
			return rpcError(codeNotFound, "TRIMMED")
		}
		return nil
	}))
	for _, log := range []string{testLog, privateLog} {
		_, _ = client.Read(t.Context(), log, Now(), 1)
		_, _ = client.Read(t.Context(), log, Start{}, 1) // and then the proof of the deletion
		client.awaitEntry(t.Context(), log, 2)
	}
	chain.Lock()
	defer chain.Unlock()
	equal(t, asked, []string{"chain.receipt text", "log.read none"})
}

func TestASelectionMayHaveSealedEntries(t *testing.T) {
	verifier, encoded, _ := vectorReceipt(t, "private: an unreadable entry after a good one")
	equal(t, must(verifier.Selection(encoded, privateLog, []byte("a"), 0)).Entries[1].Sealed, true)
	failsCheck(t, errorOf(verifier.Selection(encoded, privateLog, []byte("b"), 0)), "claim")
}

// The entry is empty, and so has the same fields as a sealed one.
func TestASealedEntryProvesNeitherAnAppendNorAConflict(t *testing.T) {
	verifier, disclosed, r := vectorReceipt(t, "private: an empty entry, and one of a temporary producer")
	empty := must(verifier.rangeOf(disclosed, privateLog)).Entries
	r.GetEntries().Runs[0].Openings[0] = nil
	withheld := sealed(r.Receipt)
	prove := func(first placement, receipts ...[]byte) error {
		var nodes []http.Handler
		for _, receipt := range receipts {
			nodes = append(nodes, newChain().node("alice", always(params{"receipt": hexBytes(receipt)})))
		}
		client := connect(t, Config{Genesis: verifier.genesis, MaxAge: 1<<63 - 1}, nodes...)
		a := &appending{client: client, log: privateLog, producer: &producer{name: empty[0].Producer}}
		a.Member = empty[0].Member
		var own []NewEntry
		for _, e := range empty {
			own = append(own, NewEntry{ID: e.ID, Sequence: e.Sequence, Data: e.Data, Key: e.Key})
		}
		return errorOf(a.proveEntries(t.Context(), own, []placement{first, {Index: empty[1].Index}}, 0))
	}
	appended, conflict := placement{Index: empty[0].Index}, placement{ConflictIndex: empty[0].Index}
	check(t, prove(appended, withheld, disclosed))
	contains(t, prove(appended, withheld).Error(), "does not disclose")
	contains(t, prove(conflict, withheld).Error(), "does not disclose")
}
