package quorate

import (
	"cmp"
	"fmt"
	"time"

	"google.golang.org/protobuf/proto"

	"quorate.io/sdk/go/internal/pb/kvpb"
)

// A Verifier checks receipts offline. Each method takes the content of a receipt file and what it must prove, because a
// genuine receipt can be about anything. A method fails with a [*ProofError], or with [ErrUnsupported] for the receipt
// of a decision. None checks the age of the proven block. A Verifier is safe for concurrent use.
type Verifier struct {
	genesis *Genesis
	trusted Block
}

// NewVerifier returns a verifier that begins at a block which you know to be final. With the zero Block it begins at
// genesis, and so assumes that no quorum of past consensus keys was ever compromised. It fails with [ErrInvalid], or
// with [ErrUnsupported] if the chain has another signature scheme than Ed25519.
func NewVerifier(genesis *Genesis, trusted Block) (*Verifier, error) {
	switch {
	case genesis == nil || genesis.validators == nil:
		return nil, invalid("a genesis is required: get one from LoadGenesis")
	case trusted != Block{} && (trusted.Height < 1 || trusted.ID == Hash{}):
		return nil, invalid("a trusted block needs a height from 1 and an id: get one from ParseBlock")
	case genesis.scheme != "ed25519":
		return nil, fmt.Errorf("the signature scheme %q is %w: use the Java client or quorate verify",
			genesis.scheme, ErrUnsupported)
	}
	return &Verifier{genesis, trusted}, nil
}

// A Proof says how a fact was proven.
type Proof struct {
	Block   Block  // the block after which the fact holds, or which executed the transaction
	Receipt []byte // the content of a receipt file, for a [Verifier] or "quorate verify"
}

func (v *Verifier) verify(encoded []byte) (*receipt, Proof, error) {
	r, err := parseReceipt(encoded)
	if err != nil {
		return nil, Proof{}, err
	}
	h, err := v.checkFinality(r)
	if err == nil {
		err = r.checkClaim(h)
	}
	if err != nil {
		return nil, Proof{}, err
	}
	seal := Hash(r.Seal)
	r.Seal = nil
	if seal != hashOf("quorate.receipt.v1", canonical(r.ProtoReflect())) {
		return nil, Proof{}, refuse("seal", "it is damaged")
	}
	return r, Proof{h.block(), encoded}, nil
}

// A Value is the proven state of a key of the store.
type Value struct {
	Proof
	Exists bool // if it is false, the key's absence is proven, and the other fields are zero
	Data   []byte
	Writer []byte // the address of the key that wrote it last
	Height int64  // of that write
}

// Key verifies the receipt of the store's key MEMBER/NAME, or of its absence.
func (v *Verifier) Key(receipt []byte, key string) (Value, error) {
	r, proof, err := v.verify(receipt)
	if err != nil {
		return Value{}, err
	}
	claim, stored := r.GetEntry(), new(kvpb.Entry)
	if tableOf(claim) != "kv/values" || claim.Name != key || proto.Unmarshal(claim.Value, stored) != nil {
		return Value{}, cmp.Or(checkKey(key), refuse("claim", "it is not about the key %q", key))
	}
	return Value{proof, claim.Value != nil, stored.Value, stored.Owner, int64(stored.Height)}, nil
}

// NeverExecuted verifies that a transaction never executed, and never will. The expiry must be the one that was signed:
// with another, the same can be proven of a transaction that did execute.
func (v *Verifier) NeverExecuted(receipt []byte, id Hash, expiry time.Time) (Proof, error) {
	r, proof, err := v.verify(receipt)
	if err != nil {
		return Proof{}, err
	}
	if claim := r.GetUnexecuted(); claim == nil || Hash(claim.Id) != id || int64(claim.Expiry) != expiry.UnixMilli() {
		return Proof{}, refuse("claim", "it does not say that transaction %s with this expiry never executed", id)
	}
	return proof, nil
}
