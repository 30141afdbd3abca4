package quorate

import (
	"context"
	"errors"
	"io"
	"log"
	"net"
	"net/http"
	"net/http/httptest"
	"strings"
	"sync/atomic"
	"testing"
	"time"
)

// patient is for calls that must not run into their deadline.
var patient = Config{Timeout: time.Hour}

func at(t *testing.T, urls ...string) *Client {
	config := patient
	for _, url := range urls {
		config.Nodes = append(config.Nodes, Node{URL: url})
	}
	return connect(t, config)
}

func TestAURLThatLeadsToNoNodeFailsAtOnce(t *testing.T) {
	node := newChain().node("alice", nil)
	secure := httptest.NewUnstartedServer(node)
	secure.Config.ErrorLog = log.New(io.Discard, "", 0)
	secure.StartTLS()
	defer secure.Close()
	closed := httptest.NewServer(node)
	closed.Close()
	system := net.DefaultResolver
	defer func() { net.DefaultResolver = system }()
	net.DefaultResolver = &net.Resolver{PreferGo: true, Dial: func(context.Context, string, string) (net.Conn, error) {
		return nil, errors.New("this test has no name server")
	}}
	t.Setenv("no_proxy", "*")
	for name, url := range map[string]string{
		"nothing listens":  closed.URL,
		"unknown host":     "http://node.invalid:9944",
		"https for http":   strings.Replace(serve(t, node), "http", "https", 1),
		"http for https":   strings.Replace(secure.URL, "https", "http", 1),
		"a web server":     serve(t, http.NotFoundHandler()),
		"an empty page":    serve(t, status(200)),
		"a file server":    serve(t, status(501)),
		"hangs up":         serve(t, hangUp),
		"another protocol": "http://" + listen(t, func(conn net.Conn) { io.WriteString(conn, "SSH-2.0\r\n") }),
	} {
		t.Run(name, func(t *testing.T) {
			client := at(t, url, closed.URL)
			for _, err := range []error{
				errorOf(readAll(t, client)),
				errorOf(client.Append(t.Context(), testLog, nil, nil)),
				errorOf(take(client.Follow(t.Context(), testLog, Oldest()), 1)),
			} {
				matches(t, err, ErrNoNode)
				equal(t, errors.Is(err, ErrUnavailable), !is[*HTTPError](err))
				contains(t, err.Error(), url)
				contains(t, err.Error(), "RPC port")
			}
		})
	}
}

func TestTheSameFailuresAreAnOutageOnceANodeHasAnswered(t *testing.T) {
	replies := []reply{nil, hangUp, status(404), status(200), nil}
	client := connect(t, patient, newChain("a").node("alice", func(n *fakeNode, _ request) reply {
		return replies[n.requests.Load()-1]
	}))
	check(t, errorOf(readAll(t, client)))
	check(t, errorOf(readAll(t, client)))
}

func TestANodeThatIsDownDoesNotDelayARefusal(t *testing.T) {
	refusing := func(answer reply) error {
		return errorOf(readAll(t, connect(t, patient, nil, newChain().node("alice", always(answer)))))
	}
	equal(t, as[*HTTPError](t, refusing(status(401))).Status, 401)
	equal(t, as[*RPCError](t, refusing(rpcError(-32003, "NO_SUCH_LOG"))).Data.Code, "NO_SUCH_LOG")
}

func TestAWriteWaitsAtItsNodeWhileTheChainIsOverloaded(t *testing.T) {
	full := rpcError(codeTransactionRefused, "MEMPOOL_FULL")
	var refusals atomic.Int32
	chain := newChain()
	first, second := chain.node("alice", func(_ *fakeNode, r request) reply {
		isWrite := r.Method == "log.append" || r.Method == "kv.put"
		return map[bool]reply{true: full}[isWrite && refusals.Add(-1) >= 0]
	}), chain.node("alice", nil)
	client := connect(t, patient, first, second)
	for _, write := range []func() error{
		func() error { return errorOf(client.Append(t.Context(), testLog, nil, nil)) },
		func() error { return errorOf(client.Put(t.Context(), "alice/key", nil)) },
	} {
		refusals.Store(2)
		full.Data.RetryAfterMillis = 1
		check(t, write())

		refusals.Store(1)
		full.Data.RetryAfterMillis = 2 * patient.Timeout.Milliseconds()
		err := write()
		matches(t, err, ErrUnavailable)
		contains(t, err.Error(), client.nodes[0].URL)
	}
	equal(t, first.writes.Load(), 8)
	equal(t, second.requests.Load(), 0)
}

func TestAGeneralCallIsRepeatedOnlyIfThatIsSafe(t *testing.T) {
	chain, ctx := newChain(), t.Context()
	for method, isRepeated := range map[string]bool{"log.list": true, "log.trim": false, "token.revoke": false} {
		second := chain.node("alice", on(method, always(params{"oldest": 7})))
		var result struct{ Oldest int }
		err := connect(t, patient, chain.node("alice", on(method, always(hangUp))), second).Call(ctx, method, nil, &result)
		equal(t, result.Oldest == 7, isRepeated)
		equal(t, is[*OutcomeUnknownError](err), !isRepeated)
	}
	client := connect(t, patient, nil, chain.node("alice", nil))
	matches(t, client.Call(ctx, "token.revoke", nil, nil), ErrNoNode)
	check(t, client.Call(ctx, "log.trim", map[string]any{"log": testLog}, nil))
	contains(t, client.Call(ctx, "log.list", nil, new(int)).Error(), "does not fit a *int")
}
