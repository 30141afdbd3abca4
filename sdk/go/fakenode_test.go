package quorate

import (
	"bytes"
	"encoding/binary"
	"encoding/json"
	"io"
	"log/slog"
	"net/http"
	"net/http/httptest"
	"slices"
	"sync/atomic"
	"testing"

	"google.golang.org/protobuf/types/known/emptypb"

	"quorate.io/sdk/go/internal/pb/kvpb"
	"quorate.io/sdk/go/internal/pb/logpb"
	"quorate.io/sdk/go/internal/pb/logv3pb"
)

type request struct {
	Method string
	Params struct {
		Key, ID           string
		Tx                Hash
		DataHex, ValueHex hexBytes
		FromIndex, Limit  int64
		Disclose          *bool
		IfIndex           *int64
		Table, Producer   string
		Previous          int64
		Entries           []struct {
			ID      string
			DataHex hexBytes
		}
	}
}

// A reply is a result, an *RPCError, or an http.HandlerFunc that misbehaves in its own way.
type reply = any

var (
	hangUp = http.HandlerFunc(func(http.ResponseWriter, *http.Request) { panic(http.ErrAbortHandler) })
	silent = http.HandlerFunc(func(_ http.ResponseWriter, r *http.Request) { <-r.Context().Done() })
)

func rpcError(code int, reason string) *RPCError {
	e := &RPCError{Code: code}
	e.Data.Code = reason
	return e
}

type fakeNode struct {
	chain  *fakeChain
	member string
	// intercept runs with the chain locked. If it returns nil, the node answers honestly.
	intercept func(n *fakeNode, r request) reply
	writes    atomic.Int32
	requests  atomic.Int32
}

func (c *fakeChain) node(member string, intercept func(*fakeNode, request) reply) *fakeNode {
	return &fakeNode{chain: c, member: member, intercept: intercept}
}

func always(answer reply) func(*fakeNode, request) reply {
	return func(*fakeNode, request) reply { return answer }
}

func on(method string, answer func(*fakeNode, request) reply) func(*fakeNode, request) reply {
	return func(n *fakeNode, r request) reply {
		if r.Method != method {
			return nil
		}
		return answer(n, r)
	}
}

// executeThen executes a call, but gives another reply.
func executeThen(answer reply) func(*fakeNode, request) reply {
	return func(n *fakeNode, r request) reply {
		n.answer(r)
		return answer
	}
}

func (n *fakeNode) ServeHTTP(w http.ResponseWriter, httpRequest *http.Request) {
	var r request
	if body, err := io.ReadAll(httpRequest.Body); err != nil {
		return // the client has abandoned the request
	} else if err := decodeResult(body, &r); err != nil {
		panic(err)
	}
	n.requests.Add(1)
	if r.Method == "log.append" || r.Method == "kv.put" {
		n.writes.Add(1)
	}
	if !n.chain.awaitTurn(httpRequest.Context(), r) {
		return
	}
	var answer reply
	n.chain.Lock()
	if n.intercept != nil {
		answer = n.intercept(n, r)
	}
	if answer == nil {
		answer = n.answer(r)
	}
	n.chain.Unlock()
	switch answer := answer.(type) {
	case http.HandlerFunc:
		answer(w, httpRequest)
	case *RPCError:
		w.Write(must(json.Marshal(params{"error": answer})))
	default:
		w.Write(must(json.Marshal(params{"result": answer})))
	}
}

func (n *fakeNode) answer(r request) reply {
	c, p := n.chain, r.Params
	switch {
	case r.Method == "system.identity":
		return params{"member": n.member}
	case r.Method == "chain.upgrade":
		return params{"asOf": params{"height": c.height, "stale": false, "chainId": c.id}}
	case r.Method == "chain.head":
		return params{"header": hexBytes(must(binary.Append(nil, binary.BigEndian, c.header(Hash{}))))}
	case r.Method == "chain.receipt" && p.Tx != Hash{}:
		return params{"receipt": hexBytes(c.transactions[p.Tx])}
	case r.Method == "chain.receipt" && p.Table != "":
		return params{"receipt": hexBytes(c.idReceipt(p.Key))}
	case r.Method == "chain.receipt" && p.FromIndex == 0:
		return params{"receipt": hexBytes(c.rangeReceipt(c.oldest, p.Limit))}
	case r.Method == "chain.receipt" && p.FromIndex < c.oldest:
		return rpcError(-32003, "TRIMMED")
	case r.Method == "chain.receipt":
		return params{"receipt": hexBytes(c.rangeReceipt(p.FromIndex, p.Limit))}
	case r.Method == "kv.put":
		call := &kvpb.Call{Kind: &kvpb.Call_Put{Put: &kvpb.Put{Key: p.Key, Value: p.ValueHex}}}
		id := c.execute("kv", executed{call, &emptypb.Empty{}})
		return params{"txId": id, "height": c.height}
	case r.Method == "log.append":
		return n.append(p.ID, p.DataHex, p.IfIndex)
	case p.Producer != "":
		return n.appendNumbered(r)
	case r.Method == "log.appendBatch":
		return n.appendBatch(r)
	}
	return params{}
}

func (n *fakeNode) appendBatch(r request) reply {
	c := n.chain
	var answers, transactions []params
	var calls []executed
	entries := r.Params.Entries[:min(c.perCall, len(r.Params.Entries))]
	for i, entry := range entries {
		answer, call := n.apply(entry.ID, entry.DataHex, nil)
		answers, calls = append(answers, answer), append(calls, call)
		if len(calls) == c.perTransaction || i == len(entries)-1 || answer["index"] == nil {
			id := c.execute("log", calls...)
			transactions, calls = append(transactions, params{"txId": id, "height": c.height, "count": len(calls)}), nil
		}
		if answer["index"] == nil {
			break
		}
	}
	last := len(transactions) - 1
	answer := transactions[last]
	answer["entries"], answer["earlier"] = answers, transactions[:last]
	return answer
}

func (n *fakeNode) append(id string, data []byte, ifIndex *int64) reply {
	answer, call := n.apply(id, data, ifIndex)
	answer["txId"] = n.chain.execute("log", call)
	answer["height"] = n.chain.height
	return answer
}

func (n *fakeNode) apply(id string, data []byte, ifIndex *int64) (params, executed) {
	c := n.chain
	hasID := func(e *logpb.Entry) bool { return idOf(e.Id, e.Producer, e.Sequence) == id && e.Member == n.member }
	index, next := int64(1+slices.IndexFunc(c.entries, hasID)), c.newest()+1
	var answer params
	var result logv3pb.Result
	switch {
	case index != 0 && bytes.Equal(c.entries[index-1].Data, data):
		answer, result.Kind = params{"outcome": "repeated", "index": index}, &logv3pb.Result_Repeated{Repeated: index}
	case index != 0:
		answer = params{"outcome": "conflict", "conflictIndex": index}
		result.Kind = &logv3pb.Result_Conflict{Conflict: index}
	case ifIndex != nil && *ifIndex != next:
		answer, result.Kind = params{"outcome": "unmet", "nextIndex": next}, &logv3pb.Result_Unmet{Unmet: next}
	default:
		c.add(n.member, id, data)
		answer, result.Kind = params{"outcome": "appended", "index": next}, &logv3pb.Result_Appended{Appended: next}
	}
	sent := &logv3pb.Append{Log: testLog, Id: id, Data: data, IfIndex: ifIndex}
	return answer, executed{&logv3pb.Call{Kind: &logv3pb.Call_Append{Append: sent}}, &result}
}

// connect serves the handlers on loopback. A nil handler stands for a node that is down.
func connect(t *testing.T, config Config, handlers ...http.Handler) *Client {
	for _, handler := range handlers {
		url := "http://127.0.0.1:1"
		if handler != nil {
			url = serve(t, handler)
		}
		config.Nodes = append(config.Nodes, Node{URL: url})
	}
	if config.Genesis == nil {
		config.Genesis = testGenesis
	}
	if config.Logger == nil {
		config.Logger = slog.New(slog.DiscardHandler)
	}
	client := must(NewClient(config))
	t.Cleanup(client.Close)
	return client
}

func serve(t *testing.T, handler http.Handler) string {
	server := httptest.NewServer(handler)
	t.Cleanup(server.Close)
	return server.URL
}
