//go:build network

package quorate

import (
	"bytes"
	"crypto/rand"
	"encoding/json"
	"io"
	"net/http"
	"os"
	"slices"
	"strings"
	"testing"
	"time"

	"google.golang.org/protobuf/proto"

	"quorate.io/sdk/go/internal/pb/logpb"
	"quorate.io/sdk/go/internal/pb/wirepb"
)

// network describes development nodes of different members, of which the first is alice's.
func network(t *testing.T) Config {
	t.Parallel()
	urls, genesis := os.Getenv("QUORATE_RPC"), os.Getenv("QUORATE_GENESIS")
	if urls == "" || genesis == "" {
		t.Fatal("set QUORATE_RPC to the URLs of development nodes, and QUORATE_GENESIS to their genesis file")
	}
	config := Config{Genesis: must(LoadGenesis(genesis))}
	for url := range strings.SplitSeq(urls, ",") {
		config.Nodes = append(config.Nodes, Node{URL: url})
	}
	return config
}

func freshName() string { return "alice/go-" + rand.Text() }

func appendAll(t *testing.T, client *Client, log string, data ...string) {
	for _, text := range data {
		check(t, errorOf(client.Append(t.Context(), log, []byte(text), nil)))
	}
}

func TestNetworkAppendsOnceAndOnlyIfTheConditionHolds(t *testing.T) {
	client, ctx, log := connect(t, network(t)), t.Context(), freshName()
	equal(t, as[*UnmetError](t, errorOf(client.Append(ctx, log, nil, &AppendOptions{IfIndex: 2}))).NextIndex, 1)
	data, options := bytes.Repeat([]byte{0xff}, MaxDataBytes), &AppendOptions{ID: "a", IfIndex: 1}
	equal(t, must(client.Append(ctx, log, data, options)), Appended{1, "a", "alice", false})
	equal(t, must(client.Append(ctx, log, data, options)), Appended{1, "a", "alice", true})
	equal(t, as[*ConflictError](t, errorOf(client.Append(ctx, log, nil, options))).Index, 1)
	equal(t, as[*UnmetError](t, errorOf(client.Append(ctx, log, nil, &AppendOptions{IfIndex: 1}))).NextIndex, 2)
	equal(t, must(client.Append(ctx, log, nil, nil)).Index, 2)

	page := must(client.Read(ctx, log, Oldest(), MaxEntries))
	equal(t, must(client.verifier.Range(page.Receipt, log, 1, 2)).Entries[0].Data, data)
}

func TestNetworkFollowsAndResumesAtAnotherNode(t *testing.T) {
	config := network(t)
	client, ctx, log := connect(t, config), t.Context(), freshName()
	beginning := must(client.Read(ctx, log, Now(), 1)).Next
	written := make(chan error, 2)
	go func() {
		written <- errorOf(client.Append(ctx, log, []byte("a"), nil))
		written <- errorOf(client.Append(ctx, log, []byte("b"), nil))
	}()
	entries := must(take(client.Follow(ctx, log, After(beginning)), 2))
	check(t, <-written)
	check(t, <-written)
	equal(t, texts(entries), "a b")

	slices.Reverse(config.Nodes)
	other, position := connect(t, config), must(ParsePosition(entries[0].Position.String()))
	equal(t, texts(must(take(other.Follow(ctx, log, After(position)), 1))), "b")
	equal(t, texts(must(client.Read(ctx, log, Last(1), 10)).Entries), "b")
	position.Hash[0]++
	matches(t, errorOf(take(other.Follow(ctx, log, After(position)), 1)), ErrHistoryChanged)
	position.Index = 3
	matches(t, errorOf(other.Read(ctx, log, After(position), 1)), ErrBehind)
}

func TestNetworkAppendsUnderTermsAndReportsDeletedEntries(t *testing.T) {
	config := network(t)
	config.Nodes = config.Nodes[:1] // the client does not know the heights of the calls of admin
	client, ctx, log := connect(t, config), t.Context(), freshName()
	admin := func(method string, arguments params) {
		check(t, client.Call(ctx, method, arguments, nil))
	}
	admin("log.share", params{"log": log, "writers": []string{}, "retentionMillis": 1})
	equal(t, must(client.Terms(ctx, log)), Terms{Members: []string{"alice"}, Retention: time.Millisecond, Revision: 1})
	equal(t, must(client.Read(ctx, log, Now(), 1)).Next.Hash, hashOf("quorate.log.name.v1", []byte(log)))

	options := &AppendOptions{ID: "a", IfRevision: 1}
	check(t, errorOf(client.Append(ctx, log, []byte("a"), options)))
	err := errorOf(client.Append(ctx, log, nil, &AppendOptions{IfRevision: 2}))
	equal(t, as[*RPCError](t, err).Data.Code, "TERMS_CHANGED")

	admin("log.trim", params{"log": log, "before": 2})
	equal(t, as[*TrimmedError](t, errorOf(client.Read(ctx, log, Start{}, 1))).Oldest, 2)
	equal(t, must(client.Append(ctx, log, []byte("a"), options)), Appended{1, "a", "alice", true})
	equal(t, as[*ConflictError](t, errorOf(client.Append(ctx, log, []byte("b"), options))).Index, 1)
	equal(t, as[*TrimmedError](t, errorOf(client.Find(ctx, log, "alice", "a"))).Oldest, 2)
	outcomes, err := client.AppendAll(ctx, log, []NewEntry{{ID: "b"}, {ID: "a", Data: []byte("a")}, {ID: "c"}}, nil)
	check(t, err)
	equal(t, statuses(outcomes), "ara")
}

func TestNetworkStoresValuesUnderConditions(t *testing.T) {
	client, ctx, key := connect(t, network(t)), t.Context(), freshName()
	failsWith := func(code string, err error) { t.Helper(); equal(t, as[*RPCError](t, err).Data.Code, code) }
	equal(t, must(client.Get(ctx, key)).Exists, false)
	check(t, errorOf(client.PutIfAbsent(ctx, key, nil)))
	equal(t, must(client.Get(ctx, key)).Exists, true)
	failsWith("VALUE_MISMATCH", errorOf(client.PutIfAbsent(ctx, key, []byte("a"))))
	check(t, errorOf(client.PutIfValue(ctx, key, []byte("b"), nil)))
	equal(t, string(must(client.Get(ctx, key)).Data), "b")
	failsWith("VALUE_MISMATCH", errorOf(client.DeleteIfValue(ctx, key, nil)))
	check(t, errorOf(client.DeleteIfValue(ctx, key, []byte("b"))))
	failsWith("NO_SUCH_KEY", errorOf(client.Delete(ctx, key)))
}

func TestNetworkProvesATransactionFromGenesisAndFromATrustedBlock(t *testing.T) {
	config := network(t)
	ctx, key := t.Context(), freshName()
	put := must(connect(t, config).Put(ctx, key, []byte("a")))
	tx := must(must(NewVerifier(config.Genesis, Block{})).Transaction(put.Receipt, put.ID))
	equal(t, tx.Calls[0].Module, "kv")

	config.Trusted = must(ParseBlock(put.Block.String()))
	client := connect(t, config)
	check(t, errorOf(client.Delete(ctx, key)))
	equal(t, must(client.Get(ctx, key)).Exists, false)
	equal(t, must(client.Transaction(ctx, put.ID)).Calls, tx.Calls)

	config.Trusted.ID[0]++
	config.Nodes = config.Nodes[:1]
	failsCheck(t, errorOf(connect(t, config).Get(ctx, key)), "start")
}

func TestNetworkRefusesNodesOfAnotherChain(t *testing.T) {
	config := network(t)
	config.Genesis = vectorGenesis("log")
	client, log := connect(t, config), freshName()
	matches(t, errorOf(take(client.Follow(t.Context(), log, Oldest()), 1)), ErrHistoryChanged)
	err := errorOf(client.Append(t.Context(), log, nil, nil))
	matches(t, err, ErrHistoryChanged)
	equal(t, is[*OutcomeUnknownError](err), false)
}

// tamperingProxy changes all entries but the last in the receipts of a node, and seals them again.
func tamperingProxy(url string, tamper func([][]byte) [][]byte) http.HandlerFunc {
	return func(w http.ResponseWriter, r *http.Request) {
		response := must(http.Post(url, "application/json", bytes.NewReader(must(io.ReadAll(r.Body)))))
		defer response.Body.Close()
		body := must(io.ReadAll(response.Body))
		var answer struct{ Result struct{ Receipt hexBytes } }
		var receipt wirepb.Receipt
		if json.Unmarshal(body, &answer) == nil && decodeCanonical(answer.Result.Receipt, &receipt) {
			if claim := receipt.GetEntries(); len(claim.GetRuns()) > 0 {
				values := claim.Runs[0].Values
				claim.Runs[0].Values = slices.Concat(tamper(values[:len(values)-1]), values[len(values)-1:])
			} else if len(claim.GetPredecessors()) > 0 {
				claim.Predecessors = tamper(claim.Predecessors)
			}
			body = must(json.Marshal(params{"result": params{"receipt": hexBytes(sealed(&receipt))}}))
		}
		w.Write(body)
	}
}

func TestNetworkCatchesAProxyThatTampersWithEntries(t *testing.T) {
	config := network(t)
	log := freshName()
	appendAll(t, connect(t, config), log, "a", "b", "c")
	for name, c := range map[string]struct {
		check  string
		tamper func([][]byte) [][]byte
	}{
		"unchanged": {"", func(e [][]byte) [][]byte { return e }},
		"altered": {"links", func(e [][]byte) [][]byte {
			var entry logpb.Entry
			check(t, proto.Unmarshal(e[1], &entry))
			entry.Data = []byte("forged")
			return [][]byte{e[0], encode(&entry)}
		}},
		"dropped":           {"links", func(e [][]byte) [][]byte { return e[:1] }},
		"the first dropped": {"claim", func(e [][]byte) [][]byte { return e[1:] }},
		"swapped":           {"links", func(e [][]byte) [][]byte { return [][]byte{e[1], e[0]} }},
	} {
		t.Run(name, func(t *testing.T) {
			proxy := Node{URL: serve(t, tamperingProxy(config.Nodes[0].URL, c.tamper))}
			follow := func(nodes ...Node) ([]Entry, error) {
				client := connect(t, Config{Genesis: config.Genesis, Nodes: nodes})
				return take(client.Follow(t.Context(), log, Start{}), 3)
			}
			if entries, err := follow(proxy); c.check == "" {
				check(t, err)
			} else {
				failsCheck(t, err, c.check)
				equal(t, len(entries), 0)
			}
			equal(t, texts(must(follow(proxy, config.Nodes[len(config.Nodes)-1]))), "a b c")
		})
	}
}

func TestNetworkAppendsManyEntriesInOrderAndFindsOneByItsID(t *testing.T) {
	client, ctx, log := connect(t, network(t)), t.Context(), freshName()
	err := errorOf(client.AppendAll(ctx, log, numbered(600), &AppendOptions{IfExists: true}))
	equal(t, as[*RPCError](t, err).Data.Code, "NO_SUCH_LOG")
	equal(t, must(client.AppendAll(ctx, log, numbered(600), nil))[599], Outcome{"id-599", StatusAppended, 600, "alice"})
	equal(t, must(client.AppendAll(ctx, log, numbered(600), nil))[599], Outcome{"id-599", StatusRepeated, 600, "alice"})
	outcomes, _ := client.AppendAll(ctx, log, []NewEntry{{ID: "a"}, {ID: "id-7"}, {ID: "b"}}, nil)
	equal(t, statuses(outcomes), "acn")
	equal(t, texts(must(client.Find(ctx, log, "alice", "id-7")).Entries), "7")
	matches(t, errorOf(client.Find(ctx, log, "alice", "b")), ErrNotFound)
	equal(t, as[*RPCError](t, errorOf(client.Read(ctx, "alise/orders", Oldest(), 1))).Data.Code, "UNKNOWN_MEMBER")
}

func TestNetworkProvesAConflictInALaterTransactionOfABatch(t *testing.T) {
	client, ctx, log := connect(t, network(t)), t.Context(), freshName()
	check(t, errorOf(client.Append(ctx, log, []byte("other"), &AppendOptions{ID: "id-700"})))
	outcomes, err := client.AppendAll(ctx, log, numbered(768), nil)
	equal(t, as[*ConflictError](t, err).Index, 1)
	equal(t, statuses(outcomes[699:702]), "acn")
}
