package main

import (
	"bytes"
	"context"
	"crypto/ed25519"
	"crypto/rand"
	"encoding/json"
	"fmt"
	"io"
	"net/http"
	"sync/atomic"
	"time"

	"google.golang.org/protobuf/encoding/protowire"
)

// keysOfMember is how many keys a member writes before it writes them again.
const keysOfMember = 1000

// A client signs one member's transactions, and submits them to its validator. It verifies no proofs.
type client struct {
	url, member, token string
	key                ed25519.PrivateKey
	chainID            []byte
	http               http.Client
	written            atomic.Uint32
}

func newClient(port int, member string) *client {
	// Each pending call has a connection, and later calls use it again.
	transport := &http.Transport{MaxIdleConnsPerHost: 1000, DisableCompression: true}
	return &client{
		url:    fmt.Sprintf("http://127.0.0.1:%d/", port),
		member: member,
		http:   http.Client{Transport: transport},
	}
}

func (c *client) checkVoting() error {
	var health struct{ Signing string }
	if err := c.ask("consensus.health", `{}`, &health); err != nil {
		return err
	}
	if health.Signing != "SIGNING" {
		return fmt.Errorf("its state is %s", health.Signing)
	}
	return nil
}

func (c *client) readChainID() error {
	var answer struct{ ChainID string }
	err := c.ask("member.get", `{"name":"`+c.member+`","consistency":"stale"}`, &answer)
	c.chainID = unhex(answer.ChainID)
	return err
}

func (c *client) ask(method, params string, result any) error {
	ctx, cancel := context.WithTimeout(context.Background(), 10*time.Second)
	defer cancel()
	return c.call(ctx, method, params, result)
}

// write returns when a new value of one of the member's keys is final.
func (c *client) write(ctx context.Context, valueBytes int, repeated *atomic.Int64) error {
	// The factor scatters the keys, since a store has little work with consecutive ones.
	key := fmt.Appendf(nil, "%s/load/%08x", c.member, c.written.Add(1)%keysOfMember*2654435761)
	return c.submit(ctx, repeated, put{key, random(valueBytes)})
}

type put struct{ key, value []byte }

// submit returns when a new transaction is final. It submits the same bytes again after a refusal or a timeout.
func (c *client) submit(ctx context.Context, repeated *atomic.Int64, puts ...put) error {
	transaction := signed(c.key, c.chainID, random(16), time.Now().Add(2*time.Minute), puts...)
	params := fmt.Sprintf(`{"transaction":"%x","waitMillis":10000}`, transaction)
	for {
		var answer struct {
			Status  string
			Receipt *struct {
				OK      bool
				Message string
			}
		}
		err := c.call(ctx, "tx.submit", params, &answer)
		switch {
		case err != nil:
		case answer.Status != "EXECUTED" || answer.Receipt == nil:
			err = fmt.Errorf("the transaction is %s, and has no result", answer.Status)
		case answer.Receipt.OK:
			return nil
		default:
			return fmt.Errorf("the transaction has failed: %s", answer.Receipt.Message)
		}
		select {
		case <-ctx.Done():
			return err
		case <-time.After(50 * time.Millisecond):
			repeated.Add(1)
		}
	}
}

func (c *client) call(ctx context.Context, method, params string, result any) error {
	body := fmt.Appendf(nil, `{"jsonrpc":"2.0","id":1,"method":"%s","params":%s}`, method, params)
	request := must(http.NewRequestWithContext(ctx, http.MethodPost, c.url, bytes.NewReader(body)))
	request.Header.Set("Content-Type", "application/json")
	request.Header.Set("Authorization", "Bearer "+c.token)
	response, err := c.http.Do(request)
	if err != nil {
		return err
	}
	defer response.Body.Close()
	text, err := io.ReadAll(response.Body)
	if err != nil {
		return err
	}
	answer := struct{ Result, Error any }{Result: result}
	if json.Unmarshal(text, &answer) != nil || answer.Error != nil || response.StatusCode != http.StatusOK {
		return fmt.Errorf("%s was answered with %s: %s", method, response.Status, text)
	}
	return nil
}

// signed encodes a transaction of Quorate that writes keys. The Go package in sdk/go signs no transactions.
func signed(sender ed25519.PrivateKey, chainID, salt []byte, expiry time.Time, puts ...put) []byte {
	body := bytes.Join([][]byte{
		field(1, chainID),
		field(2, sender.Public().(ed25519.PublicKey)),
		field(3, salt),
		protowire.AppendVarint(protowire.AppendTag(nil, 4, protowire.VarintType), uint64(expiry.UnixMilli())),
	}, nil)
	for _, p := range puts {
		call := field(1, append(field(1, p.key), field(2, p.value)...))
		body = append(body, field(5, append(field(1, []byte("kv")), field(2, call)...))...)
	}
	signature := ed25519.Sign(sender, append([]byte("quorate.transaction.v1"), body...))
	return append(field(1, body), field(2, signature)...)
}

func field(number protowire.Number, value []byte) []byte {
	return protowire.AppendBytes(protowire.AppendTag(nil, number, protowire.BytesType), value)
}

func random(length int) []byte {
	value := make([]byte, length)
	rand.Read(value)
	return value
}
