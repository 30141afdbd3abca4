package store

import db "github.com/cometbft/cometbft-db"

// Keys is the state of an Application.
type Keys interface {
	Set(key, value []byte) error
	// Root returns the hash of the state after the block with this hash, which has set a key.
	Root(block []byte) []byte
	// Commit writes the keys of a block. It does not sync, because CometBFT has made the block durable.
	Commit() error
}

// Minimal returns a state without a Merkle tree.
func Minimal(database db.DB) Keys {
	return &minimal{database, database.NewBatch()}
}

type minimal struct {
	database db.DB
	batch    db.Batch
}

func (m *minimal) Set(key, value []byte) error { return m.batch.Set(key, value) }

// The block's hash stands in for a state root: it costs nothing, and changes when the state does.
func (m *minimal) Root(block []byte) []byte { return block }

func (m *minimal) Commit() error {
	full := m.batch
	m.batch = m.database.NewBatch()
	return full.Write()
}
