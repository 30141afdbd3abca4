// Package store is the application of CometBFT in the comparison. It takes Quorate's transactions, checks each signature
// once, and writes their keys. It has no permissions, quotas, snapshots or lasting protection against replays.
package store

import (
	"context"
	"crypto/sha256"
	"iter"
	"sync"
	"sync/atomic"

	abci "github.com/cometbft/cometbft/abci/types"
	"github.com/cometbft/cometbft/crypto/ed25519"
	"google.golang.org/protobuf/encoding/protowire"
)

const (
	codeWrongSignature = 1
	// generation is far more transactions than are ever pending.
	generation = 20_000
)

// An Application always begins a new chain: the comparison restarts no validator.
type Application struct {
	abci.BaseApplication
	keys Keys

	// What FinalizeBlock leaves for Commit.
	executed []*state
	hash     []byte

	lock         sync.Mutex
	newer, older map[[sha256.Size]byte]*state
}

// state is what the application remembers of a recent transaction.
type state struct {
	verified atomic.Bool
	final    chan struct{}
	finish   func()
}

// New returns an application that writes to an empty state.
func New(keys Keys) *Application {
	return &Application{keys: keys, newer: map[[sha256.Size]byte]*state{}}
}

// Final returns a channel that is closed when the transaction has been executed and committed.
func (a *Application) Final(tx []byte) <-chan struct{} {
	return a.stateOf(tx).final
}

func (a *Application) CheckTx(_ context.Context, request *abci.RequestCheckTx) (*abci.ResponseCheckTx, error) {
	return &abci.ResponseCheckTx{Code: a.stateOf(request.Tx).verify(request.Tx)}, nil
}

func (a *Application) FinalizeBlock(_ context.Context, block *abci.RequestFinalizeBlock) (*abci.ResponseFinalizeBlock, error) {
	a.executed = nil
	results := make([]*abci.ExecTxResult, len(block.Txs))
	for i, tx := range block.Txs {
		known := a.stateOf(tx)
		results[i] = &abci.ExecTxResult{Code: known.verify(tx)}
		if !results[i].IsOK() {
			continue
		}
		for operation := range fields(field(tx, 1), 5) {
			put := field(operation, 2, 1) // the call, and its put
			if err := a.keys.Set(field(put, 1), field(put, 2)); err != nil {
				return nil, err
			}
		}
		a.executed = append(a.executed, known)
	}
	if len(a.executed) > 0 {
		a.hash = a.keys.Root(block.Hash)
	}
	return &abci.ResponseFinalizeBlock{TxResults: results, AppHash: a.hash}, nil
}

func (a *Application) Commit(context.Context, *abci.RequestCommit) (*abci.ResponseCommit, error) {
	if err := a.keys.Commit(); err != nil {
		return nil, err
	}
	for _, known := range a.executed {
		known.finish()
	}
	return &abci.ResponseCommit{}, nil
}

func (a *Application) stateOf(tx []byte) *state {
	id := sha256.Sum256(tx)
	a.lock.Lock()
	defer a.lock.Unlock()
	if known := a.older[id]; known != nil {
		return known
	}
	if a.newer[id] == nil {
		if len(a.newer) == generation {
			a.newer, a.older = map[[sha256.Size]byte]*state{}, a.newer
		}
		final := make(chan struct{})
		a.newer[id] = &state{final: final, finish: sync.OnceFunc(func() { close(final) })}
	}
	return a.newer[id]
}

func (s *state) verify(tx []byte) (code uint32) {
	if !s.verified.Load() {
		body, signature := field(tx, 1), field(tx, 2)
		sender := ed25519.PubKey(field(body, 2))
		if len(sender) != ed25519.PubKeySize || !sender.VerifySignature(append([]byte("quorate.transaction.v1"), body...), signature) {
			return codeWrongSignature
		}
		s.verified.Store(true)
	}
	return abci.CodeTypeOK
}

// field follows a path of field numbers into a Protobuf message. It returns nil if there is no such field.
func field(message []byte, path ...protowire.Number) []byte {
	if len(path) == 0 {
		return message
	}
	for first := range fields(message, path[0]) {
		return field(first, path[1:]...)
	}
	return nil
}

// fields yields each value of a repeated field.
func fields(message []byte, wanted protowire.Number) iter.Seq[[]byte] {
	return func(yield func([]byte) bool) {
		for rest := message; len(rest) > 0; {
			number, _, length := protowire.ConsumeField(rest)
			if length < 0 {
				return
			}
			if number == wanted {
				if value, _ := protowire.ConsumeBytes(rest[protowire.SizeTag(number):]); !yield(value) {
					return
				}
			}
			rest = rest[length:]
		}
	}
}
