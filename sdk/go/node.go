package quorate

import (
	"bytes"
	"context"
	"crypto/rand"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"net/http"
	"net/http/httptrace"
	"net/url"
	"strconv"
	"strings"
	"sync/atomic"
	"time"
)

// A Node is the address of a node's JSON-RPC server, with at most one way to authenticate there.
type Node struct {
	URL       string // such as https://node.example.org:9944
	Token     string
	TokenFile string // a file with the token, which is read again for each request
}

// String returns the URL, so that printing a Node or a [Config] does not disclose the token.
func (n Node) String() string { return n.URL }

func (n Node) check() (*url.URL, error) {
	parsed, err := url.Parse(n.URL)
	switch {
	case err != nil || (parsed.Scheme != "http" && parsed.Scheme != "https") || !hasAddress(parsed) ||
		isAmbiguous(parsed.Hostname()) || parsed.User != nil:
		// The message omits the URL, which may contain a secret.
		return nil, invalid("write a node's URL as http://HOST:PORT or https://HOST:PORT, with a name or a full IP address, " +
			"a port from 1 to 65535, and without a user or password")
	case n.Token != "" && n.TokenFile != "":
		return nil, invalid("give either Token or TokenFile for %s", n)
	case n.Token != "":
		if _, err := tokenIn(n.Token); err != nil {
			return nil, invalid("the token for %s cannot be used: %v", n, err)
		}
	}
	return parsed, nil
}

func hasAddress(u *url.URL) bool {
	port, _ := strconv.Atoi(u.Port())
	return u.Hostname() != "" && (u.Port() == "" || within(port, 1, 65_535))
}

// A node is a Node that a client calls.
type node struct {
	Node
	http     *http.Client
	route    string       // names the proxy for a message, if there is one
	chain    Hash         // which every request names
	answered *atomic.Bool // whether any node has ever answered this client
	member   atomic.Pointer[string]
	needsHex atomic.Bool // whether it has refused base64
	isOnly   bool        // whether the client has no other node
	passes   passes

	tokenFile tokenFile
	tokenFunc func(ctx context.Context, url string) (string, error)
}

func newNode(given Node, config Config, chain Hash, answered *atomic.Bool) (*node, error) {
	given.URL = trimmed(given.URL)
	target, err := given.check()
	if err == nil && (given.Token != "" || given.TokenFile != "" || config.TokenFunc != nil) {
		err = checkSafeForToken(target, config.TrustedNetwork)
	}
	if err != nil {
		return nil, err
	}
	proxy, err := proxyFor(target)
	if err != nil {
		return nil, err
	}
	n := &node{Node: given, http: newConnections(proxy, config.TLS), chain: chain, answered: answered}
	n.isOnly, n.tokenFunc = len(config.Nodes) == 1, config.TokenFunc
	if proxy != nil {
		n.route = " through the proxy " + proxy.Host
	}
	return n, nil
}

// name adds the node to its error.
func (n *node) name(err error) error { return fmt.Errorf("%s%s: %w", n.URL, n.route, err) }

type params map[string]any

// An exchangeError reports that a request got no usable response.
type exchangeError struct {
	error
	sent bool // whether the node may have received the request
}

func (e *exchangeError) Unwrap() error { return e.error }

// call makes one JSON-RPC request, and decodes its result.
func (n *node) call(ctx context.Context, method string, arguments params, result any) error {
	form := leanBase64
	if n.needsHex.Load() {
		form = leanHex
	}
	answer, err := n.request(ctx, method, arguments, form)
	if form == leanBase64 && refusesBase64(err) {
		n.needsHex.Store(true)
		answer, err = n.request(ctx, method, arguments, leanHex)
	}
	if err == nil && decodeResult(answer, result) != nil {
		return &exchangeError{fmt.Errorf("the result of %s is malformed", method), true}
	}
	return err
}

func (n *node) request(ctx context.Context, method string, arguments params, form style) (json.RawMessage, error) {
	if err := n.screen(ctx, method, arguments); err != nil {
		return nil, err
	}
	token, err := n.token(ctx)
	if err != nil {
		return nil, err
	}
	id := rand.Text()
	status, body, err := n.post(ctx, token, id, method, arguments, form)
	if err != nil {
		return nil, err
	}
	var response struct {
		ID     json.RawMessage
		Result json.RawMessage
		Error  *RPCError
	}
	isJSON := json.Unmarshal(body, &response) == nil
	if !isJSON || (response.Result == nil && (response.Error == nil || response.Error.Code == 0)) {
		return nil, &HTTPError{status}
	}
	n.answered.Store(true)
	// A node that refuses a request without reading it names no id.
	if answered := string(response.ID); answered != "" && answered != "null" && answered != strconv.Quote(id) {
		return nil, &exchangeError{errors.New("the response answers another request: check any proxy before the node"), true}
	}
	if response.Error != nil {
		if response.Error.Code == codeChainMismatch {
			var refusal struct {
				Error struct{ Data struct{ ChainID Hash } }
			}
			if json.Unmarshal(body, &refusal) == nil {
				return nil, otherChain("the node", refusal.Error.Data.ChainID, n.chain)
			}
		}
		if token != "" {
			response.Error.Message = strings.ReplaceAll(response.Error.Message, token, "TOKEN")
		}
		return nil, response.Error
	}
	return response.Result, nil
}

func (n *node) post(ctx context.Context, token, id, method string, arguments params, form style) (int, []byte, error) {
	body, err := form.encode(params{"jsonrpc": "2.0", "id": id, "method": method, "params": arguments})
	if err != nil {
		return 0, nil, err
	}
	var connected atomic.Bool
	trace := &httptrace.ClientTrace{GotConn: func(httptrace.GotConnInfo) { connected.Store(true) }}
	ctx = httptrace.WithClientTrace(ctx, trace)
	request, err := http.NewRequestWithContext(ctx, http.MethodPost, n.URL, bytes.NewReader(body))
	if err != nil {
		return 0, nil, err
	}
	query := request.URL.Query()
	query.Set("chainId", n.chain.String()) // rpc.md, Naming the chain
	if form != plain {                     // rpc.md, Lean answers
		query.Set("lean", "true")
	}
	if form == leanBase64 {
		query.Set("bytes", "base64")
	}
	if deadline, ok := ctx.Deadline(); ok { // rpc.md, Timeouts
		query.Set("timeoutMillis", strconv.FormatInt(max(0, time.Until(deadline).Milliseconds()), 10))
	}
	request.URL.RawQuery = query.Encode()
	request.Header.Set("Content-Type", "application/json")
	if token != "" {
		request.Header.Set("Authorization", "Bearer "+token)
	}
	response, err := n.http.Do(request)
	if err != nil {
		return 0, nil, n.lost(errors.Unwrap(err), connected.Load()) // without the URL, which callers add
	}
	defer response.Body.Close()
	limit := mib
	if method == "chain.receipt" || form == plain {
		limit += 20 * mib // the longest receipt, in hex
	}
	body, err = io.ReadAll(io.LimitReader(response.Body, int64(limit)+1))
	if len(body) > limit {
		err = fmt.Errorf("the response to %s has more than %d bytes", method, limit)
	}
	if err != nil {
		return 0, nil, n.lost(err, true)
	}
	return response.StatusCode, body, nil
}

// lost also closes the idle connections: what has cut one has probably cut all, and each would cost a call its time.
func (n *node) lost(err error, sent bool) error {
	if sent {
		n.http.CloseIdleConnections()
	}
	return &exchangeError{err, sent}
}
