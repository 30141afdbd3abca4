package quorate

import (
	"context"
	"crypto/tls"
	"crypto/x509"
	"fmt"
	"io"
	"log"
	"net/http"
	"net/http/httptest"
	"os"
	"path/filepath"
	"strconv"
	"strings"
	"sync/atomic"
	"testing"
	"time"
)

func TestAPrivateAuthorityIsTrustedOnlyIfItIsConfigured(t *testing.T) {
	server := httptest.NewUnstartedServer(newChain("a").node("alice", nil))
	server.Config.ErrorLog = log.New(io.Discard, "", 0)
	server.StartTLS()
	defer server.Close()
	config := Config{Nodes: []Node{{URL: server.URL}}, TLS: &tls.Config{RootCAs: x509.NewCertPool()}}
	as[*tls.CertificateVerificationError](t, errorOf(readAll(t, connect(t, config))))
	config.TLS.RootCAs.AddCert(server.Certificate())
	check(t, errorOf(readAll(t, connect(t, config))))
}

func TestATokenFileIsReadForEachRequest(t *testing.T) {
	node := newChain("a").node("alice", nil)
	url := serve(t, http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if r.Header.Get("Authorization") == "Bearer new" {
			node.ServeHTTP(w, r)
		} else {
			w.WriteHeader(401)
		}
	}))
	file := filepath.Join(t.TempDir(), "token")
	client := connect(t, Config{Nodes: []Node{{URL: url, TokenFile: file}}})
	matches(t, errorOf(readAll(t, client)), os.ErrNotExist)
	check(t, os.WriteFile(file, []byte("old\n"), 0o600))
	equal(t, as[*HTTPError](t, errorOf(readAll(t, client))).Status, 401)
	check(t, os.WriteFile(file, []byte("new\n"), 0o600))
	check(t, errorOf(readAll(t, client)))
}

func TestATokenIsNeverShown(t *testing.T) {
	echo := newChain().node("alice", always(&RPCError{Code: -32007, Message: "s3cret may not read"}))
	config := Config{Nodes: []Node{{URL: serve(t, echo), Token: "s3cret"}}}
	for _, shown := range []any{
		config,
		as[*RPCError](t, errorOf(readAll(t, connect(t, config)))),
		errorOf(Node{URL: "http://node", Token: "a s3cret"}.check()).Error(),
		errorOf(Node{URL: "http://user:s3cret@node"}.check()).Error(),
	} {
		equal(t, strings.Contains(fmt.Sprintf("%+v", shown), "s3cret"), false)
	}
}

func TestARedirectIsNotFollowed(t *testing.T) {
	target := newChain().node("alice", nil)
	client := connect(t, Config{}, http.RedirectHandler(serve(t, target), 307))
	equal(t, as[*HTTPError](t, errorOf(readAll(t, client))).Status, 307)
	equal(t, target.requests.Load(), 0)
}

func TestAnEndlessResponseIsCutOff(t *testing.T) {
	client := connect(t, Config{}, http.HandlerFunc(func(w http.ResponseWriter, _ *http.Request) {
		for errorOf(w.Write(make([]byte, 1<<16))) == nil {
		}
	}))
	for _, method := range []string{"chain.head", "chain.receipt"} {
		contains(t, client.nodes[0].call(t.Context(), method, params{}, new(any)).Error(), "has more than")
	}
}

func TestBadInputIsRefusedBeforeAnythingIsSent(t *testing.T) {
	node := newChain().node("alice", nil)
	c, ctx := connect(t, Config{}, node), t.Context()
	nodes := []Node{{URL: "http://node"}}
	for _, err := range []error{
		errorOf(NewClient(Config{Nodes: nodes})),
		errorOf(NewClient(Config{Genesis: testGenesis})),
		errorOf(NewClient(Config{Genesis: testGenesis, Nodes: nodes, Trusted: Block{Height: 5}})),
		errorOf(NewClient(Config{Genesis: testGenesis, Nodes: []Node{{URL: "node:9944"}}})),
		errorOf(NewClient(Config{Genesis: testGenesis, Nodes: []Node{{URL: "http://node", Token: "token", TokenFile: "file"}}})),
		errorOf(NewClient(Config{Genesis: testGenesis, Nodes: []Node{{URL: "http://node:99440"}}})),
		errorOf(NewClient(Config{Genesis: testGenesis, Nodes: []Node{{URL: "http://:9944"}}})),
		errorOf(c.verifier.Range(nil, "short", 1, 0)),
		errorOf(c.verifier.Export(nil, testLog, nil)),
		errorOf(c.Append(ctx, testLog, nil, &AppendOptions{Member: "alice/orders"})),
		c.Call(ctx, "log.trim", nil, struct{}{}),
		c.Call(ctx, "log.trim", map[string]any{"log": t.Name}, nil),
		errorOf(ParseBlock("0:" + Hash{1}.String())),
		errorOf(c.Append(ctx, "short", nil, nil)),
		errorOf(c.Append(ctx, testLog, make([]byte, MaxDataBytes+1), nil)),
		errorOf(c.Append(ctx, testLog, nil, &AppendOptions{ID: strings.Repeat("é", 129)})),
		errorOf(c.Append(ctx, testLog, nil, &AppendOptions{ID: "\xff"})),
		errorOf(c.Append(ctx, testLog, nil, &AppendOptions{IfIndex: -1})),
		errorOf(c.Append(ctx, testLog, nil, &AppendOptions{IfRevision: 1})),
		errorOf(c.Read(ctx, "a/b/c", Oldest(), 1)),
		errorOf(c.Read(ctx, testLog, Oldest(), 0)),
		errorOf(c.Read(ctx, testLog, Last(-1), 1)),
		errorOf(c.Read(ctx, testLog, After(Position{Index: -1}), 1)),
		errorOf(c.ReadByKey(ctx, testLog, nil, 0, 1)),
		errorOf(c.ReadByKey(ctx, testLog, []byte("k"), -1, 1)),
		errorOf(c.ReadByKey(ctx, testLog, []byte("k"), 0, MaxEntriesByKey+1)),
		errorOf(c.AppendAll(ctx, testLog, nil, &AppendOptions{Key: []byte("k")})),
		errorOf(c.OpenProducer(ctx, testLog, "auto:1", nil)),
		errorOf(c.verifier.ExportPart(strings.NewReader(""), testLog, 2, 1, nil)),
		errorOf(c.Terms(ctx, "short")),
		errorOf(c.Get(ctx, "short")),
		errorOf(c.Put(ctx, "alice/a\n", nil)),
		errorOf(c.Put(ctx, "alice/a", make([]byte, MaxValueBytes+1))),
		errorOf(c.Delete(ctx, "alice/\xff")),
	} {
		matches(t, err, ErrInvalid)
	}
	equal(t, node.requests.Load(), 0)
}

func TestTheAnswerToAnotherRequestIsNotBelieved(t *testing.T) {
	foreign := http.HandlerFunc(func(w http.ResponseWriter, _ *http.Request) {
		io.WriteString(w, `{"id": 1, "error": {"code": -32000, "data": {"code": "VALUE_MISMATCH"}}}`)
	})
	client := connect(t, Config{}, newChain().node("alice", on("kv.put", always(foreign))))
	err := errorOf(client.PutIfAbsent(t.Context(), "alice/lock", nil))
	contains(t, as[*OutcomeUnknownError](t, err).Error(), "another request")
}

func TestANodeLearnsTheDeadlineOfTheContextWhichOutlastsTheTimeout(t *testing.T) {
	var least atomic.Int64
	node := newChain().node("alice", nil)
	client := connect(t, brief, http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		least.Store(must(strconv.ParseInt(r.URL.Query().Get("timeoutMillis"), 10, 64)))
		node.ServeHTTP(w, r)
	}))
	ctx, cancel := context.WithTimeout(t.Context(), time.Hour)
	defer cancel()
	check(t, errorOf(client.Put(ctx, "alice/key", nil)))
	equal(t, least.Load() > 1_800_000, true)
}
