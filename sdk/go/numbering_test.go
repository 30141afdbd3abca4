package quorate

import (
	"errors"
	"fmt"
	"net/http"
	"strings"
	"sync"
	"testing"
	"time"
)

func withoutIDs(count int) []NewEntry {
	entries := numbered(count)
	for i := range entries {
		entries[i].ID = ""
	}
	return entries
}

func onNumbered(answer func(*fakeNode, request) reply) func(*fakeNode, request) reply {
	return func(n *fakeNode, r request) reply {
		if r.Params.Producer == "" {
			return nil
		}
		return answer(n, r)
	}
}

// hasOnceAndInOrder checks a chain against the entries of withoutIDs.
func hasOnceAndInOrder(t *testing.T, chain *fakeChain, count int) {
	t.Helper()
	chain.Lock()
	defer chain.Unlock()
	equal(t, len(chain.entries), count)
	for i, entry := range chain.entries {
		equal(t, string(entry.Data), fmt.Sprint(i))
	}
}

func TestAppendsWithoutIDsShareAProducerAndNeedNoFurtherRequest(t *testing.T) {
	node := newChainWithProducers().node("alice", nil)
	client, ctx := connect(t, Config{}, node), t.Context()
	name, _ := strings.CutSuffix(must(client.Append(ctx, testLog, nil, nil)).ID, "-1")
	equal(t, node.requests.Load(), 4) // the member, the chain, the append and its receipt
	outcomes := must(client.AppendAll(ctx, testLog, []NewEntry{{}, {ID: "own"}, {}}, nil))
	equal(t, []string{outcomes[0].ID, outcomes[1].ID, outcomes[2].ID}, []string{name + "-2", "own", name + "-3"})
	equal(t, must(readAll(t, client)).Entries[3].ID, name+"-3")
	equal(t, strings.HasPrefix(must(client.Append(ctx, testLog, nil, &AppendOptions{IfIndex: 5})).ID, "auto:"), false)
}

func TestConcurrentAppendsDoNotWaitForEachOther(t *testing.T) {
	chain := newChainWithProducers()
	node := chain.node("alice", nil)
	var arrived, callers sync.WaitGroup
	arrived.Add(maxProducers + 1)
	client := connect(t, patient, node)
	node.intercept = func(n *fakeNode, r request) reply {
		if strings.HasPrefix(r.Method, "log.append") {
			n.chain.Unlock()
			arrived.Done()
			arrived.Wait()
			n.chain.Lock()
		}
		return nil
	}
	for range maxProducers + 1 {
		callers.Go(func() {
			if _, err := client.Append(t.Context(), testLog, nil, nil); err != nil {
				t.Error(err)
			}
		})
	}
	callers.Wait()
	equal(t, len(chain.producers), maxProducers)
}

func TestThePoolReplacesOldProducersAndPausesAfterARefusal(t *testing.T) {
	var pool producerPool
	now := time.Now()
	first := pool.take(testLog, "alice", now)
	contains(t, first.name, fmt.Sprintf("auto:%d:", now.Unix()+12*3600))
	pool.giveBack(testLog, first, true)
	equal(t, pool.take(testLog, "bob", now) == first, false)
	equal(t, pool.take(testLog, "alice", now.Add(59*time.Minute)) == first, true)
	pool.giveBack(testLog, first, true)
	now = now.Add(61 * time.Minute)
	equal(t, pool.take(testLog, "alice", now) == first, false)
	pool.pause(now)
	equal(t, pool.take(testLog, "alice", now.Add(9*time.Second)) == nil, true)
	equal(t, pool.take(testLog, "alice", now.Add(11*time.Second)) == nil, false)
}

func TestARefusedProducerGoesOnWithIDsAndIsNotTriedAgainAtOnce(t *testing.T) {
	for refusal, keepsItsIDs := range map[*RPCError]bool{
		rpcError(codeInvalidParams, ""):                       true,
		rpcError(-32003, "OLD_LOG_MODULE"):                    true,
		rpcError(codeTransactionFailed, "PRODUCER_FENCED"):    true,
		rpcError(codeTransactionFailed, "PRODUCER_EXPIRED"):   false,
		rpcError(codeTransactionFailed, "TOO_MANY_PRODUCERS"): false,
	} {
		chain, tries := newChainWithProducers(), 0
		client := connect(t, Config{}, chain.node("alice", onNumbered(func(*fakeNode, request) reply {
			tries++
			return refusal
		})))
		outcomes := must(client.AppendAll(t.Context(), testLog, withoutIDs(300), nil))
		equal(t, outcomes[299].ID, chain.entries[299].Id)
		equal(t, strings.HasSuffix(outcomes[299].ID, "-300"), keepsItsIDs)
		check(t, errorOf(client.Append(t.Context(), testLog, []byte("300"), nil)))
		hasOnceAndInOrder(t, chain, 301)
		equal(t, tries, 1)
	}
}

func TestAFailedAppendRetiresItsProducer(t *testing.T) {
	replies := []reply{nil, rpcError(codeTransactionFailed, "WINDOW_FULL"), nil}
	client := connect(t, Config{}, newChainWithProducers().node("alice", onNumbered(func(*fakeNode, request) (next reply) {
		next, replies = replies[0], replies[1:]
		return next
	})))
	first := must(client.Append(t.Context(), testLog, nil, nil))
	outcomes, _ := client.AppendAll(t.Context(), testLog, withoutIDs(1), nil)
	equal(t, outcomes, []Outcome{{Status: StatusNotAppended}})
	third := must(client.Append(t.Context(), testLog, nil, nil))
	equal(t, strings.HasSuffix(third.ID, "-1") && third.ID != first.ID, true)
}

func TestANodeOfAnotherMemberGetsAnotherProducer(t *testing.T) {
	chain := newChainWithProducers()
	alice := chain.node("alice", fromTheSecondBatch(always(rpcError(codeTransactionRefused, "OVERLOADED"))))
	client := connect(t, Config{}, alice, chain.node("bob", nil))
	check(t, errorOf(client.Append(t.Context(), testLog, nil, nil)))
	equal(t, must(client.Append(t.Context(), testLog, nil, nil)).Member, "bob")
	equal(t, len(chain.producers), 2)
}

func TestAUsedNumberIsUnknownAndGoesToNoOtherMember(t *testing.T) {
	chain := newChainWithProducers()
	alice, bob := chain.node("alice", on("log.append", always(rpcError(-32003, "SEQUENCE_USED")))), chain.node("bob", nil)
	err := errorOf(connect(t, Config{}, alice, bob).Append(t.Context(), testLog, nil, &AppendOptions{ID: "id"}))
	equal(t, as[*OutcomeUnknownError](t, err).Member, "alice")
	equal(t, bob.requests.Load(), 0)
}

func TestANumberedEntryIsProvenWithItsWholeContent(t *testing.T) {
	for _, oldest := range []int64{1, 2} { // by its range, and by its transaction
		for name, options := range map[string]*AppendOptions{
			"honest": nil, "producer": nil, "key": {Key: []byte("k")}, "header": {Headers: []Header{{Name: "h"}}},
		} {
			// The fake node drops keys and headers.
			node := newChainWithProducers().node("alice", onNumbered(func(n *fakeNode, r request) reply {
				if n.chain.oldest = oldest; name == "producer" {
					r.Params.Producer += "x"
				}
				return n.answer(r)
			}))
			if _, err := connect(t, Config{}, node).Append(t.Context(), testLog, nil, options); name == "honest" {
				check(t, err)
			} else {
				failsCheck(t, err, "claim")
			}
		}
	}
}

// pipelined is a number of entries of which the last two batches are under way together.
const pipelined = 256 + 512 + 1024 + 2048 + 4096 + 4096 + 100

func TestBatchesUnderWayArriveOnceAndInOrder(t *testing.T) {
	t.Parallel()
	for name, fault := range map[string]func(*fakeNode, request) reply{
		"a lost answer":  executeThen(hangUp),
		"a lost request": always(hangUp),
		"a part": func(n *fakeNode, r request) reply {
			r.Params.Entries = r.Params.Entries[:10]
			return n.answer(r)
		},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			chain, hasFailed := newChainWithProducers(), false
			first := chain.node("alice", onNumbered(func(n *fakeNode, r request) reply {
				if hasFailed || r.Params.Previous != pipelined-4196 {
					return nil
				}
				hasFailed = true
				return fault(n, r)
			}))
			client := connect(t, patient, first, chain.node("bob", nil), chain.node("alice", nil))
			equal(t, must(client.AppendAll(t.Context(), testLog, withoutIDs(pipelined), nil))[pipelined-1].Index, pipelined)
			hasOnceAndInOrder(t, chain, pipelined)
			equal(t, len(chain.producers), 1)
		})
	}
}

func TestAbandonedBatchesStayUnknown(t *testing.T) {
	t.Parallel()
	node := newChainWithProducers().node("alice", onNumbered(func(_ *fakeNode, r request) reply {
		return map[bool]reply{true: rpcError(codeTransactionFailed, "WINDOW_FULL")}[r.Params.Previous == pipelined-4196]
	}))
	outcomes, err := connect(t, patient, node).AppendAll(t.Context(), testLog, withoutIDs(pipelined), nil)
	as[*OutcomeUnknownError](t, err)
	equal(t, statuses(outcomes), strings.Repeat("a", pipelined-4196)+strings.Repeat("u", 4196))
	contains(t, outcomes[pipelined-1].ID, fmt.Sprint("-", pipelined))
}

func TestARequestFitsIntoItsLimit(t *testing.T) {
	headers := []Header{{Name: strings.Repeat("<", 40), Value: make([]byte, 32)}}
	for _, entry := range []NewEntry{{Data: make([]byte, 191)}, {Data: make([]byte, 8000)}, {Headers: headers}} {
		entries := make([]NewEntry, 5000)
		for i := range entries {
			entries[i] = entry
			entries[i].Sequence = maxSequence - 10_000 + 2*int64(i)
		}
		client := connect(t, Config{}, http.MaxBytesHandler(newChain().node("alice", nil), mib))
		a := &appending{client: client, log: testLog, producer: &producer{name: "name"}}
		_, err := a.request(batchOf(testLog, entries, maxTransactions, true), 0)(t.Context(), client.nodes[0])
		equal(t, hasCode(err, "OLD_LOG_MODULE"), true)
	}
}

func TestAFalseIndexOfAnIDIsCaught(t *testing.T) {
	for _, oldest := range []int64{1, 2} {
		chain := newChain("a")
		chain.oldest = oldest
		client := connect(t, Config{}, chain.node("alice", on("log.find", always(params{"index": 1}))))
		err := errorOf(client.Find(t.Context(), testLog, "alice", "id"))
		failsCheck(t, err, "claim")
		equal(t, errors.Is(err, ErrNotFound), false)
	}
}
