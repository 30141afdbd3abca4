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
	"os"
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

func (n Node) check() error {
	parsed, err := url.Parse(n.URL)
	switch {
	case err != nil || (parsed.Scheme != "http" && parsed.Scheme != "https") || parsed.Host == "" || parsed.User != nil:
		return invalid("write a node's URL as http://HOST:PORT or https://HOST:PORT, without a user or password")
	case n.Token != "" && n.TokenFile != "":
		return invalid("give either Token or TokenFile for %s", n)
	case n.Token != "" && !isToken(n.Token):
		return invalid("the token for %s must be one word of printable ASCII", n)
	}
	return nil
}

func isToken(text string) bool {
	return text != "" && !strings.ContainsFunc(text, func(r rune) bool { return r <= ' ' || r > '~' })
}

func (n Node) token() (string, error) {
	if n.TokenFile == "" {
		return n.Token, nil
	}
	content, err := os.ReadFile(n.TokenFile)
	if token := strings.TrimSpace(string(content)); err != nil || isToken(token) {
		return token, err
	}
	return "", fmt.Errorf("the token file %s must contain one word of printable ASCII", n.TokenFile)
}

// A node is a Node that a client calls.
type node struct {
	Node
	http   *http.Client
	chain  Hash // which every request names
	member atomic.Pointer[string]
}

type params map[string]any

// An exchangeError reports that a request got no usable response.
type exchangeError struct {
	error
	sent bool // whether the node may have received the request
}

func (e *exchangeError) Unwrap() error { return e.error }

// call makes one JSON-RPC request, and decodes its result.
func (n *node) call(ctx context.Context, method string, arguments params, result any) error {
	token, err := n.token()
	if err != nil {
		return err
	}
	id := rand.Text()
	status, body, err := n.post(ctx, token, id, method, arguments)
	if err != nil {
		return err
	}
	var response struct {
		ID     json.RawMessage
		Result json.RawMessage
		Error  *RPCError
	}
	if json.Unmarshal(body, &response) != nil || (response.Error == nil && response.Result == nil) {
		return &HTTPError{status}
	}
	// A node that refuses a request without reading it names no id.
	if answered := string(response.ID); answered != "" && answered != "null" && answered != strconv.Quote(id) {
		return &exchangeError{errors.New("the response answers another request: check any proxy before the node"), true}
	}
	if response.Error != nil {
		if response.Error.Code == codeChainMismatch {
			var refusal struct {
				Error struct{ Data struct{ ChainID Hash } }
			}
			if json.Unmarshal(body, &refusal) == nil {
				return otherChain("the node", refusal.Error.Data.ChainID, n.chain)
			}
		}
		if token != "" {
			response.Error.Message = strings.ReplaceAll(response.Error.Message, token, "TOKEN")
		}
		return response.Error
	}
	if json.Unmarshal(response.Result, result) != nil {
		return &exchangeError{fmt.Errorf("the result of %s is malformed", method), true}
	}
	return nil
}

func (n *node) post(ctx context.Context, token, id, method string, arguments params) (int, []byte, error) {
	body, err := json.Marshal(params{"jsonrpc": "2.0", "id": id, "method": method, "params": arguments})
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
	query.Set("chainId", n.chain.String())  // rpc.md, Naming the chain
	query.Set("lean", "true")               // rpc.md, Lean answers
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
		return 0, nil, &exchangeError{errors.Unwrap(err), connected.Load()} // without the URL, which callers add
	}
	defer response.Body.Close()
	limit := mib
	if method == "chain.receipt" {
		limit += 20 * mib // the longest receipt, in hex
	}
	body, err = io.ReadAll(io.LimitReader(response.Body, int64(limit)+1))
	if len(body) > limit {
		err = fmt.Errorf("the response to %s has more than %d bytes", method, limit)
	}
	if err != nil {
		return 0, nil, &exchangeError{err, true}
	}
	return response.StatusCode, body, nil
}
