package quorate

import (
	"crypto/ed25519"
	"encoding/binary"
	"fmt"
	"sync"
	"time"

	"google.golang.org/protobuf/proto"

	"quorate.io/sdk/go/internal/pb/chainpb"
	"quorate.io/sdk/go/internal/pb/logpb"
	"quorate.io/sdk/go/internal/pb/wirepb"
)

const testLog = "@shared"

var (
	testKey       = ed25519.NewKeyFromSeed(make([]byte, ed25519.SeedSize))
	testPublicKey = []byte(testKey.Public().(ed25519.PublicKey))
	testGenesis   = &Genesis{Hash{1}, "ed25519", []*wirepb.Validator{{Key: testPublicKey, Power: 1, LeaderWeight: 1}}}
)

// A fakeChain has one validator and one log, and makes genuine receipts.
type fakeChain struct {
	sync.Mutex
	id                      Hash
	height                  int64
	age                     time.Duration // of the newest block
	entries                 []*logpb.Entry
	oldest                  int64
	perTransaction, perCall int // how many entries of a batch a node sends
	hash                    Hash
	producers               map[string]int64 // their last numbers; nil for a chain with version 2 of the module
	transactions            map[Hash][]byte  // their receipts
}

func newChain(data ...string) *fakeChain {
	chain := &fakeChain{id: testGenesis.chain, height: 1, oldest: 1, transactions: map[Hash][]byte{}}
	chain.perTransaction, chain.perCall = 3, 3
	chain.hash = hashOf("quorate.log.name.v1", []byte(testLog))
	for _, text := range data {
		chain.add("alice", "", []byte(text))
	}
	return chain
}

func encode(message proto.Message) []byte { return canonical(message.ProtoReflect()) }

func (c *fakeChain) newest() int64 { return int64(len(c.entries)) }

func (c *fakeChain) position() Position { return Position{c.id, c.newest(), c.hash} }

func (c *fakeChain) add(member, id string, data []byte) {
	c.addEntry(&logpb.Entry{Member: member, Id: id, Data: data})
}

func (c *fakeChain) addEntry(entry *logpb.Entry) {
	c.height++
	previous := c.hash
	entry.Index, entry.PreviousHash = c.newest()+1, previous[:]
	c.entries, c.hash = append(c.entries, entry), runningHash(encode(entry))
}

func (c *fakeChain) header(root Hash) header {
	set := hashOfSet(testGenesis.validators)
	return header{Version: 1, Chain: c.id, Epoch: 1, Height: c.height, Time: time.Now().Add(-c.age).UnixMilli(),
		Transactions: 1, ResultsRoot: root, StateRoot: root, Validators: set, NextValidators: set}
}

// certify completes a receipt with a block that has this state root and results root.
func (c *fakeChain) certify(r *wirepb.Receipt, root Hash) []byte {
	h := c.header(root)
	id := h.id()
	subject := &wirepb.Subject{Kind: finalize, Round: &wirepb.Round{Epoch: 1, View: 1}, Block: id[:]}
	r.Steps = []*wirepb.Step{{
		Header: must(binary.Append(nil, binary.BigEndian, h)),
		Set:    &wirepb.ValidatorSet{Validators: testGenesis.validators},
		Certificate: &wirepb.Certificate{
			Subject:    subject,
			Signers:    &wirepb.Signers{SetSize: 1, Bitmap: []byte{1}},
			Signatures: [][]byte{ed25519.Sign(testKey, voteMessage(c.id, subject))},
		},
	}}
	return sealed(r)
}

func sealed(r *wirepb.Receipt) []byte {
	r.Seal = nil
	seal := hashOf("quorate.receipt.v1", encode(r))
	r.Seal = seal[:]
	return encode(r)
}

// plant gives the claims their proofs in a state that has nothing else, and returns its root.
func plant(claims []*wirepb.EntryClaim, depth int) Hash {
	if len(claims) == 0 {
		return Hash{}
	}
	var sides [2][]*wirepb.EntryClaim
	for _, claim := range claims {
		path, value := hashOf("M"+claim.Kind+"/"+claim.Name), hashOf("", claim.Value)
		if len(claims) == 1 {
			return hashOf(leafTag, path[:], value[:])
		}
		side := path[depth/8] >> (7 - depth%8) & 1
		sides[side] = append(sides[side], claim)
	}
	roots := [2]Hash{plant(sides[0], depth+1), plant(sides[1], depth+1)}
	for side, members := range sides {
		for _, claim := range members {
			claim.Siblings = append([][]byte{roots[1-side][:]}, claim.Siblings...)
		}
	}
	return hashOf(innerTag, roots[0][:], roots[1][:])
}

func (c *fakeChain) rangeReceipt(first, limit int64) []byte {
	row := encode(&logpb.Log{Oldest: c.oldest, Newest: c.newest(), Hash: c.hash[:]})
	claim := &wirepb.EntriesClaim{Entries: []*wirepb.EntryClaim{{Kind: "log/logs", Name: testLog, Value: row}}}
	if last := min(c.newest(), first+limit-1); first <= last {
		for _, entry := range c.entries[first-1 : last-1] {
			claim.Predecessors = append(claim.Predecessors, encode(entry))
		}
		claim.Entries = append(claim.Entries, &wirepb.EntryClaim{
			Kind: "log/entries", Name: fmt.Sprintf("%s/%019d", testLog, last), Value: encode(c.entries[last-1]),
		})
	}
	return c.certify(&wirepb.Receipt{Claim: &wirepb.Receipt_Entries{Entries: claim}}, plant(claim.Entries, 0))
}

func (c *fakeChain) idReceipt(key string) []byte {
	claim, root := &wirepb.EntryClaim{Kind: "log/ids", Name: key}, Hash{}
	for _, entry := range c.entries {
		if key == testLog+"/"+entry.Member+"/"+entry.Id {
			claim.Value = encode(&logpb.Position{Index: entry.Index})
			root = plant([]*wirepb.EntryClaim{claim}, 0)
		}
	}
	return c.certify(&wirepb.Receipt{Claim: &wirepb.Receipt_Entry{Entry: claim}}, root)
}

type executed struct{ call, result proto.Message }

// execute adds a block with one transaction.
func (c *fakeChain) execute(module string, calls ...executed) Hash {
	c.height++
	var operations, outcomes [][]byte
	for _, each := range calls {
		operations = append(operations, encode(&chainpb.Operation{Module: module, Call: encode(each.call)}))
		outcomes = append(outcomes, encode(&chainpb.Operation{Module: module, Call: encode(each.result)}))
	}
	body := encode(&wirepb.TransactionBody{
		ChainId: c.id[:], Sender: testPublicKey, Salt: fmt.Appendf(nil, "%016d", c.height), Operations: operations,
	})
	id := hashOf("quorate.transaction.id.v1", body)
	signature := ed25519.Sign(testKey, append([]byte("quorate.transaction.v1"), body...))
	claim := &wirepb.ExecutionClaim{
		Result:  encode(&wirepb.TransactionResult{TransactionId: id[:], Results: outcomes}),
		Content: encode(&wirepb.Transaction{Body: body, Signature: signature}),
	}
	r := &wirepb.Receipt{Claim: &wirepb.Receipt_Execution{Execution: claim}}
	c.transactions[id] = c.certify(r, hashOf(leafTag, claim.Result))
	return id
}
