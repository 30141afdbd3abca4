package quorate

import (
	"bytes"
	"slices"

	"quorate.io/sdk/go/internal/pb/wirepb"
)

const leafTag, innerTag = "\x00", "\x01"

type stateProof interface {
	GetSiblings() [][]byte
	GetOther() *wirepb.Leaf
}

// provesState reports whether a well-formed proof shows the value at a path, or absence if the value is nil
// (encodings.md, The state tree).
func provesState(root, path Hash, value []byte, proof stateProof) bool {
	var hash Hash
	siblings, other := proof.GetSiblings(), proof.GetOther()
	if other != nil {
		if value != nil || bytes.Equal(other.KeyHash, path[:]) {
			return false
		}
		hash = hashOf(leafTag, other.KeyHash, other.ValueHash)
	} else if value != nil {
		valueHash := hashOf("", value)
		hash = hashOf(leafTag, path[:], valueHash[:])
	}
	for i, sibling := range slices.Backward(siblings) {
		if other != nil && bitAt(other.KeyHash, i) != bitAt(path[:], i) {
			return false
		}
		if bitAt(path[:], i) {
			hash = hashOf(innerTag, sibling, hash[:])
		} else {
			hash = hashOf(innerTag, hash[:], sibling)
		}
	}
	return hash == root
}

func bitAt(path []byte, i int) bool { return path[i/8]&(0x80>>(i%8)) != 0 }

// provesLeaf verifies an audit path by RFC 9162, section 2.1.3.2.
func provesLeaf(root Hash, leaf []byte, index, size int64, siblings [][]byte) bool {
	if index >= size {
		return false
	}
	hash, last := hashOf(leafTag, leaf), size-1
	for _, sibling := range siblings {
		if last == 0 {
			return false
		}
		if index%2 == 1 || index == last {
			hash = hashOf(innerTag, sibling, hash[:])
			for index%2 == 0 && index != 0 {
				index, last = index/2, last/2
			}
		} else {
			hash = hashOf(innerTag, hash[:], sibling)
		}
		index, last = index/2, last/2
	}
	return last == 0 && hash == root
}
