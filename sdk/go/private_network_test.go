//go:build network

package quorate

import (
	"bytes"
	"crypto/rand"
	"io"
	"net/http"
	"net/http/httputil"
	"net/url"
	"strings"
	"testing"
)

// tokenFor returns a token that appends only to one of alice's logs.
func tokenFor(t *testing.T, admin *Client, log string) string {
	name, secret := "go-"+strings.ToLower(rand.Text()), rand.Text()+rand.Text()
	prefixes := []string{strings.TrimPrefix(log, "alice/")}
	check(t, admin.Call(t.Context(), "system.register", params{"instanceId": name, "prefixes": prefixes}, nil))
	token := params{"name": name, "sha256": hashOf(secret), "scopes": []string{"append:" + log}}
	check(t, admin.Call(t.Context(), "token.create", token, nil))
	return secret
}

// watchingProxy passes requests on to a node, and fails the test if one has an entry or a key.
func watchingProxy(t *testing.T, node Node) Node {
	proxy := httputil.NewSingleHostReverseProxy(must(url.Parse(node.URL)))
	return Node{URL: serve(t, http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		body, _ := io.ReadAll(r.Body)
		if bytes.Contains(body, []byte("dataHex")) || bytes.Contains(body, []byte("entryKey")) {
			t.Errorf("the node of a member that is no reader got %.200s", body)
		}
		r.Body = io.NopCloser(bytes.NewReader(body))
		r.Header["X-Forwarded-For"] = nil // or the caller would not be the local administrator
		proxy.ServeHTTP(w, r)
	}))}
}

func TestNetworkKeepsALogPrivateWithALimitedToken(t *testing.T) {
	config := network(t)
	if len(config.Nodes) < 2 {
		t.Skip("it needs the node of a second member")
	}
	at := func(nodes ...Node) *Client { return connect(t, Config{Genesis: config.Genesis, Nodes: nodes}) }
	ctx, log, admin := t.Context(), "alice/+go-"+rand.Text(), at(config.Nodes[0])
	share := func(readers ...string) {
		terms := params{"log": log, "writers": []string{}, "readers": readers, "retentionMillis": 1}
		check(t, admin.Call(ctx, "log.share", terms, nil))
	}
	failsWith := func(code string, err error) {
		t.Helper()
		if !hasCode(err, code) {
			t.Fatalf("got the error %v, want the code %s", err, code)
		}
	}
	failsWith("NO_SUCH_LOG", errorOf(admin.Append(ctx, log, []byte("a"), nil)))
	share("alice")

	own, wrong := Node{URL: config.Nodes[0].URL, Token: tokenFor(t, admin, log)}, watchingProxy(t, config.Nodes[1])
	client, key, headers := at(own), []byte("key"), []Header{{"h", []byte{0xff}}}
	equal(t, as[*RPCError](t, errorOf(client.Get(ctx, "alice/key"))).Code, codePermissionDenied)
	equal(t, must(client.Terms(ctx, log)).Readers, []string{"alice"})

	options := &AppendOptions{ID: "a", Key: key, Headers: headers}
	failsWith("NOT_A_READER", errorOf(at(wrong).Append(ctx, log, []byte("a"), options)))
	equal(t, must(at(wrong, own).Append(ctx, log, []byte("a"), options)), Appended{1, "a", "alice", false})
	equal(t, must(client.Append(ctx, log, []byte("a"), options)), Appended{1, "a", "alice", true})
	equal(t, as[*ConflictError](t, errorOf(client.Append(ctx, log, []byte("b"), options))).Index, 1)
	equal(t, as[*UnmetError](t, errorOf(client.Append(ctx, log, nil, &AppendOptions{IfIndex: 1}))).NextIndex, 2)
	producer := must(client.OpenProducer(ctx, log, "outbox", nil))
	equal(t, statuses(must(producer.Append(ctx, NewEntry{Data: []byte("b"), Key: key}))), "a")
	equal(t, must(client.AppendAll(ctx, log, withoutIDs(600), nil))[599].Index, 602)

	equal(t, texts(must(take(client.Follow(ctx, log, Oldest()), 3))), "a b 0")
	equal(t, texts(must(at(wrong, own).ReadByKey(ctx, log, key, 0, 10)).Entries), "a b")
	equal(t, must(client.Find(ctx, log, "alice", "a")).Entries[0].Headers, headers)
	failsWith("NOT_A_READER", errorOf(take(at(wrong).Follow(ctx, log, Oldest()), 1)))

	var second struct{ Member string }
	check(t, at(wrong).Call(ctx, "system.identity", nil, &second))
	share("alice", second.Member)
	last := must(client.Append(ctx, log, []byte("c"), nil)).Index
	newcomer := at(config.Nodes[1])
	equal(t, texts(must(take(newcomer.Follow(ctx, log, After(Position{Index: last - 1})), 1))), "c")
	equal(t, as[*RPCError](t, errorOf(newcomer.Read(ctx, log, Oldest(), 1))).Data.ReadableFrom, last)

	check(t, admin.Call(ctx, "log.trim", params{"log": log, "before": 2}, nil))
	equal(t, as[*TrimmedError](t, errorOf(client.Read(ctx, log, Start{}, 1))).Oldest, 2)
	equal(t, must(client.Append(ctx, log, []byte("a"), options)), Appended{1, "a", "alice", true})
	equal(t, as[*ConflictError](t, errorOf(client.Append(ctx, log, []byte("b"), options))).Index, 1)
}
