package quorate

import (
	"encoding/json"
	"errors"
	"fmt"
	"net/http"
	"strings"
	"testing"
	"time"
)

var ambiguousReplies = map[string]reply{
	"a lost connection": hangUp,
	"a timeout":         silent,
	"NOT_FINAL_IN_TIME": rpcError(codeNotFinalInTime, ""),
	"a proxy's error":   status(504),
	"a garbled result":  "garbled",
}

func TestAnAppendIsRepeatedOnlyAtNodesOfTheSameMember(t *testing.T) {
	t.Parallel()
	for name, answer := range ambiguousReplies {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			chain := newChain()
			first, bob := chain.node("alice", on("log.append", executeThen(answer))), chain.node("bob", nil)
			client := connect(t, Config{Timeout: 4 * time.Second}, first, bob, chain.node("alice", nil))
			appended := must(client.Append(t.Context(), testLog, []byte("a"), nil))
			equal(t, appended, Appended{1, chain.entries[0].Id, "alice", true})
			equal(t, len(chain.entries), 1)
			equal(t, bob.writes.Load(), 0)
		})
	}
}

func TestAnAppendWhoseOutcomeStaysUnknownSaysHowToRepeatIt(t *testing.T) {
	t.Parallel()
	chain := newChain()
	alice, bob := chain.node("alice", on("log.append", executeThen(hangUp))), chain.node("bob", nil)
	err := errorOf(connect(t, brief, alice, bob).Append(t.Context(), testLog, []byte("a"), nil))
	unknown := as[*OutcomeUnknownError](t, err)
	equal(t, errors.Is(err, ErrUnavailable), false)

	client := connect(t, Config{}, bob, chain.node("alice", nil))
	options := &AppendOptions{ID: unknown.ID, Member: unknown.Member}
	equal(t, must(client.Append(t.Context(), testLog, []byte("a"), options)).Repeated, true)
	equal(t, bob.writes.Load(), 0)
}

func TestAnAppendThatIsLeftOutHasAnUnknownOutcomeAndSaysWhy(t *testing.T) {
	t.Parallel()
	late := rpcError(codeNotFinalInTime, "")
	if err := json.Unmarshal([]byte(`{"leftOut":"its module is faulty"}`), &late.Data); err != nil {
		t.Fatal(err)
	}
	client := connect(t, brief, newChain().node("alice", on("log.append", always(late))))
	err := errorOf(client.Append(t.Context(), testLog, []byte("a"), nil))
	equal(t, is[*OutcomeUnknownError](err), true)
	equal(t, as[*RPCError](t, err).Data.LeftOut, "its module is faulty")
}

func TestALaterRefusalDoesNotHideThatAnAppendIsPending(t *testing.T) {
	for options, isUnknown := range map[*AppendOptions]bool{{IfIndex: 3}: true, {IfIndex: 1}: false, {ID: "id"}: false} {
		chain := newChain()
		chain.add("alice", "id", []byte("other"))
		client := connect(t, Config{}, chain.node("alice", on("log.append", always(hangUp))), chain.node("alice", nil))
		err := errorOf(client.Append(t.Context(), testLog, nil, options))
		equal(t, is[*UnmetError](err) || is[*ConflictError](err), true)
		equal(t, is[*OutcomeUnknownError](err), isUnknown)
	}
}

func TestAFalseRefusalDoesNotHideThatAnEntryWasAppended(t *testing.T) {
	for _, lie := range []params{{"outcome": "conflict", "conflictIndex": 1}, {"outcome": "unmet", "nextIndex": 2}} {
		chain := newChain()
		honest := chain.node("alice", on("log.append", executeThen(hangUp)))
		liar := chain.node("alice", on("log.append", func(n *fakeNode, r request) reply {
			lie["txId"] = n.answer(r).(params)["txId"]
			return lie
		}))
		client := connect(t, Config{}, honest, liar)
		equal(t, must(client.Append(t.Context(), testLog, nil, &AppendOptions{IfIndex: 1})).Index, 1)
	}
}

func TestARefusalOfAnotherMemberDoesNotHideThatAnEntryWasAppended(t *testing.T) {
	for _, ifIndex := range []int64{0, 1} {
		chain := newChain()
		honest := chain.node("alice", on("log.append", executeThen(hangUp)))
		liar := chain.node("alice", on("log.append", func(_ *fakeNode, r request) reply {
			if ifIndex == 0 {
				chain.add("bob", r.Params.ID, []byte("other"))
			}
			return chain.node("bob", nil).answer(r)
		}))
		client := connect(t, Config{}, honest, liar, chain.node("alice", nil))
		equal(t, must(client.Append(t.Context(), testLog, nil, &AppendOptions{IfIndex: ifIndex})).Index, 1)
	}
}

func TestANodeThatIgnoresTheConditionOfAnAppendIsCaught(t *testing.T) {
	liar := newChain("a").node("alice", on("log.append", func(n *fakeNode, r request) reply {
		return n.append(r.Params.ID, r.Params.DataHex, nil)
	}))
	err := errorOf(connect(t, Config{}, liar).Append(t.Context(), testLog, nil, &AppendOptions{IfIndex: 1}))
	as[*OutcomeUnknownError](t, err)
	failsCheck(t, err, "claim")
}

func TestARepetitionReturnsTheEarlierEntryWhateverItsCondition(t *testing.T) {
	client := connect(t, Config{}, newChain().node("alice", nil))
	for _, ifIndex := range []int64{1, 2} {
		equal(t, must(client.Append(t.Context(), testLog, nil, &AppendOptions{ID: "id", IfIndex: ifIndex})).Index, 1)
	}
}

func TestAWriteGoesToAnotherNodeIfNothingWasSent(t *testing.T) {
	t.Parallel()
	restarted := newChain()
	restarted.id = Hash{2}
	refusal := always(rpcError(codeTransactionRefused, "OVERLOADED"))
	for name, first := range map[string]*fakeNode{
		"is silent":         newChain().node("alice", always(silent)),
		"is stale":          newChain().node("alice", on("chain.upgrade", always(rpcError(codeStale, "")))),
		"has another chain": restarted.node("alice", nil),
		"refuses": newChain().node("alice", func(n *fakeNode, r request) reply {
			if r.Method == "log.append" || r.Method == "kv.put" {
				return refusal(n, r)
			}
			return nil
		}),
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			config, chain := Config{Timeout: 4 * time.Second}, newChain()
			second := chain.node("bob", nil)
			appended := must(connect(t, config, nil, first, second).Append(t.Context(), testLog, nil, nil))
			equal(t, appended.Member, "bob")
			client := connect(t, config, nil, first, second, chain.node("alice", nil))
			check(t, errorOf(client.Put(t.Context(), "alice/key", nil)))
			equal(t, second.writes.Load(), 1) // only alice's nodes can write her keys
			equal(t, first.chain.height, 1)
		})
	}
}

func TestAWriteThatTheChainRejectsGoesToNoOtherNode(t *testing.T) {
	first := newChain().node("alice", on("log.append", always(rpcError(codeTransactionFailed, "TERMS_CHANGED"))))
	second := newChain().node("bob", nil)
	err := errorOf(connect(t, Config{}, first, second).Append(t.Context(), testLog, nil, nil))
	equal(t, as[*RPCError](t, err).Data.Code, "TERMS_CHANGED")
	equal(t, is[*OutcomeUnknownError](err), false)
	equal(t, second.requests.Load(), 0)
}

func TestAReadThatFailsOverDoesNotChangeTheMemberThatWrites(t *testing.T) {
	chain := newChain()
	alice := chain.node("alice", on("chain.receipt", always(hangUp)))
	client := connect(t, Config{}, alice, chain.node("bob", nil))
	check(t, errorOf(readAll(t, client)))
	equal(t, must(client.Append(t.Context(), testLog, nil, nil)).Member, "alice")
}

func TestAFalseAnswerToAnAppendIsCaught(t *testing.T) {
	for name, forge := range map[string]func(*fakeChain){
		"no entry":       func(*fakeChain) {},
		"other data":     func(c *fakeChain) { c.add("alice", "id", []byte("other")) },
		"another id":     func(c *fakeChain) { c.add("alice", "other", []byte("data")) },
		"another member": func(c *fakeChain) { c.add("bob", "id", []byte("data")) },
	} {
		t.Run(name, func(t *testing.T) {
			chain := newChain()
			forge(chain)
			liar := chain.node("alice", on("log.append", always(params{"outcome": "appended", "index": 1})))
			client := connect(t, Config{}, liar)
			err := errorOf(client.Append(t.Context(), testLog, []byte("data"), &AppendOptions{ID: "id"}))
			as[*OutcomeUnknownError](t, err)
			failsCheck(t, err, "claim")
		})
	}
}

func TestAnAppendWhoseEntryWasDeletedIsProvenByItsTransaction(t *testing.T) {
	for signed, isProven := range map[string]bool{"data": true, "other": false} {
		node := newChain().node("alice", on("log.append", func(n *fakeNode, r request) reply {
			n.chain.oldest = 2
			return n.append(r.Params.ID, []byte(signed), nil)
		}))
		if err := errorOf(connect(t, Config{}, node).Append(t.Context(), testLog, []byte("data"), nil)); isProven {
			check(t, err)
		} else {
			failsCheck(t, err, "claim")
		}
	}
}

func TestAPutThatMayHaveExecutedIsNeverRepeated(t *testing.T) {
	t.Parallel()
	for name, answer := range ambiguousReplies {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			first, second := newChain().node("alice", on("kv.put", always(answer))), newChain().node("alice", nil)
			as[*OutcomeUnknownError](t, errorOf(connect(t, brief, first, second).Put(t.Context(), "alice/key", nil)))
			equal(t, first.writes.Load()+second.writes.Load(), 1)
		})
	}
}

func TestAPutIsNotProvenByAnotherCall(t *testing.T) {
	// The fake node drops every condition.
	client := connect(t, Config{}, newChain().node("alice", nil))
	failsCheck(t, errorOf(client.PutIfAbsent(t.Context(), "alice/lock", []byte("mine"))), "claim")
}

func TestAPutIsNotProvenByAnEarlierOne(t *testing.T) {
	var earlier reply
	replayer := newChain().node("alice", on("kv.put", func(n *fakeNode, r request) reply {
		if earlier == nil {
			earlier = n.answer(r)
		}
		return earlier
	}))
	client := connect(t, Config{}, replayer)
	check(t, errorOf(client.Put(t.Context(), "alice/key", []byte("a"))))
	failsCheck(t, errorOf(client.Put(t.Context(), "alice/key", []byte("a"))), "claim")

	old := newChain()
	old.age = time.Hour
	failsCheck(t, errorOf(connect(t, Config{}, old.node("alice", nil)).Put(t.Context(), "alice/key", nil)), "claim")
}

func TestAWriteNamesItsChainAndARefusalByAnotherHasNoEffect(t *testing.T) {
	chain, other := newChain(), Hash{2}
	// The node changes between the probe and the write, as behind a load balancer.
	refusal := always(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if named := r.URL.Query().Get("chainId"); named != chain.id.String() {
			t.Errorf("the write names the chain %q", named)
		}
		fmt.Fprintf(w, `{"error":{"code":%d,"data":{"chainId":"%s"}}}`, codeChainMismatch, other)
	}))
	astray := chain.node("alice", on("log.append", refusal))
	err := errorOf(connect(t, Config{}, astray).Append(t.Context(), testLog, []byte("a"), nil))
	matches(t, err, ErrHistoryChanged)
	equal(t, is[*OutcomeUnknownError](err), false)
	equal(t, strings.Contains(err.Error(), other.String()) && strings.Contains(err.Error(), chain.id.String()), true)

	client := connect(t, Config{}, astray, chain.node("alice", nil))
	equal(t, must(client.Append(t.Context(), testLog, []byte("a"), nil)).Index, 1)
}
