package main

import (
	"github.com/cosmos/iavl"
	"github.com/cosmos/iavl/db"
)

const (
	// With the Cosmos SDK's default of 781,250, it is slower, and takes three times the memory.
	cachedNodes = 20_000
	// Only reads would gain from the index of values beside the tree.
	skipIndex = true
)

// tree keeps the keys in IAVL, the Merkle tree of the Cosmos SDK, with a version for each block.
type tree struct{ nodes *iavl.MutableTree }

func newTree(directory string) tree {
	return tree{iavl.NewMutableTree(must(db.NewDB("application", "goleveldb", directory)), cachedNodes, skipIndex, iavl.NewNopLogger())}
}

func (t tree) Set(key, value []byte) error {
	_, err := t.nodes.Set(key, value)
	return err
}

func (t tree) Root([]byte) []byte { return t.nodes.WorkingHash() }

func (t tree) Commit() error {
	_, _, err := t.nodes.SaveVersion()
	return err
}
