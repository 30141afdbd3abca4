//go:build network

package quorate

import (
	"bytes"
	"fmt"
	"io"
	"net/http"
	"strings"
	"sync/atomic"
	"testing"
)

// losingProxy passes requests on to a node, but loses the answers to numbered batches from one on.
func losingProxy(url string, from int32) http.HandlerFunc {
	var batches atomic.Int32
	return func(w http.ResponseWriter, r *http.Request) {
		body, _ := io.ReadAll(r.Body)
		isLost := bytes.Contains(body, []byte(`"previous"`)) && batches.Add(1) >= from
		request := must(http.NewRequestWithContext(r.Context(), r.Method, url+"?"+r.URL.RawQuery, bytes.NewReader(body)))
		request.Header.Set("Content-Type", "application/json")
		response, err := http.DefaultClient.Do(request)
		if err == nil {
			defer response.Body.Close()
		}
		if err != nil || isLost {
			hangUp(w, r)
		}
		io.Copy(w, response.Body)
	}
}

func TestNetworkAppendsOnceAndInOrderAcrossALostAnswerAndAFailover(t *testing.T) {
	config := network(t)
	config.Nodes = []Node{{URL: serve(t, losingProxy(config.Nodes[0].URL, 6))}, config.Nodes[0]}
	client, ctx, log := connect(t, config), t.Context(), freshName()
	outcomes := must(client.AppendAll(ctx, log, withoutIDs(pipelined), nil))
	contains(t, statuses(outcomes), "r")
	for i, entry := range must(take(client.Follow(ctx, log, Oldest()), pipelined)) {
		equal(t, fmt.Sprint(entry.Index, entry.ID, string(entry.Data)), fmt.Sprint(outcomes[i].Index, outcomes[i].ID, fmt.Sprint(i)))
	}
	equal(t, must(client.Read(ctx, log, Now(), 1)).Newest, pipelined)
}

func TestNetworkKnowsANumberedEntryByItsID(t *testing.T) {
	config := network(t)
	config.Nodes = config.Nodes[:1]
	client, ctx, log := connect(t, config), t.Context(), freshName()
	first := must(client.Append(ctx, log, []byte("a"), nil))
	options := &AppendOptions{ID: first.ID}
	equal(t, must(client.Append(ctx, log, []byte("a"), options)), Appended{1, first.ID, "alice", true})
	equal(t, as[*ConflictError](t, errorOf(client.Append(ctx, log, []byte("b"), options))).Index, 1)
	equal(t, must(client.Find(ctx, log, "alice", first.ID)).Entries[0].Sequence, 1)

	// Appending under the next id seals the producer, whose entries then go under their ids.
	next := strings.TrimSuffix(first.ID, "1") + "2"
	check(t, errorOf(client.Append(ctx, log, []byte("0"), &AppendOptions{ID: next})))
	equal(t, statuses(must(client.AppendAll(ctx, log, withoutIDs(3), nil))), "raa")
	equal(t, texts(must(client.Read(ctx, log, Oldest(), 10)).Entries), "a 0 1 2")

	check(t, client.Call(ctx, "log.trim", params{"log": log, "before": 2}, nil))
	err := errorOf(client.Append(ctx, log, []byte("a"), options))
	equal(t, is[*OutcomeUnknownError](err) && hasCode(err, "SEQUENCE_USED"), true)
}

func TestNetworkResumesAndFencesANamedProducer(t *testing.T) {
	client, ctx, log := connect(t, network(t)), t.Context(), freshName()
	old := must(client.OpenProducer(ctx, log, "outbox", nil))
	equal(t, old.LastSequence(), 0)
	equal(t, statuses(must(old.Append(ctx, NewEntry{Sequence: 5}, NewEntry{}, NewEntry{Sequence: 10}))), "aaa")
	matches(t, errorOf(old.Append(ctx, NewEntry{Sequence: 10})), ErrInvalid)
	matches(t, errorOf(old.Append(ctx, NewEntry{ID: "id"})), ErrInvalid)

	current := must(client.OpenProducer(ctx, log, "outbox", &AppendOptions{Member: "alice"}))
	equal(t, current.LastSequence(), 10)
	outcomes, err := old.Append(ctx, NewEntry{})
	equal(t, hasCode(err, "PRODUCER_FENCED"), true)
	equal(t, statuses(outcomes), "n")
	matches(t, errorOf(old.Append(ctx, NewEntry{})), ErrProducerFailed)
	equal(t, must(current.Append(ctx, NewEntry{Sequence: maxSequence})), []Outcome{{"", StatusAppended, 4, "alice"}})
	second := must(client.Read(ctx, log, Oldest(), 10)).Entries[1]
	equal(t, fmt.Sprint(second.ID, second.Producer, second.Sequence), "outbox6")
	equal(t, must(client.OpenProducer(ctx, log, "outbox", nil)).LastSequence(), maxSequence)
}

func TestNetworkReadsByKey(t *testing.T) {
	config := network(t)
	config.Nodes = config.Nodes[:1]
	client, ctx, log := connect(t, config), t.Context(), freshName()
	key, headers := bytes.Repeat([]byte{0xff}, 1024), []Header{{"h", []byte{0xff}}, {"h", nil}}
	entries := withoutIDs(6)
	entries[1].Key, entries[2].Key, entries[3].Key, entries[4].Key = key, key, []byte("other"), key
	check(t, errorOf(client.AppendAll(ctx, log, entries, nil)))
	options := &AppendOptions{ID: strings.Repeat("i", 256), Key: key, Headers: headers}
	check(t, errorOf(client.Append(ctx, log, []byte("6"), options)))
	options.Headers = nil
	equal(t, as[*ConflictError](t, errorOf(client.Append(ctx, log, []byte("6"), options))).Index, 7)

	page := must(client.ReadByKey(ctx, log, key, 0, 3))
	equal(t, texts(page.Entries), "1 2 4")
	page = must(client.ReadByKey(ctx, log, key, page.Next, 3))
	equal(t, page.Entries[0].Headers, headers)
	equal(t, len(must(client.ReadByKey(ctx, log, key, page.Next, 3)).Entries), 0)

	check(t, client.Call(ctx, "log.trim", params{"log": log, "before": 4}, nil))
	equal(t, as[*TrimmedError](t, errorOf(client.ReadByKey(ctx, log, key, 1, 3))).Oldest, 4)
	equal(t, texts(must(client.ReadByKey(ctx, log, key, 0, 3)).Entries), "4 6")
}
