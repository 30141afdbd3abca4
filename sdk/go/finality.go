package quorate

import (
	"encoding/binary"
	"slices"

	"quorate.io/sdk/go/internal/pb/wirepb"
)

// The kinds of votes (encodings.md, Votes).
const nullify, finalize = 2, 3

// trustedState is T of receipts.md, Verification.
type trustedState struct {
	header header
	set    []*wirepb.Validator
}

// checkFinality runs checks 2 to 6 of receipts.md, Verification, and returns the claim's header.
func (v *Verifier) checkFinality(r *receipt) (header, error) {
	headers := slices.Concat(r.start, r.certified, r.descent)
	for _, h := range headers {
		if h.Chain != v.genesis.chain || h.Version != 1 {
			return h, refuse("chain", "a header has the chain %s and version %d, but the genesis has %s and 1",
				h.Chain, h.Version, v.genesis.chain)
		}
	}
	first := hashOfSet(v.genesis.validators)
	state := trustedState{header{Validators: first, NextValidators: first}, v.genesis.validators}
	if r.Checkpoint != nil {
		state = trustedState{r.start[0], r.Checkpoint.Set.Validators}
		if v.trusted.Height == 0 || !state.header.matches(v.trusted) {
			return header{}, refuse("start", "it begins at block %s, which is not trusted", state.header.block())
		}
		if hashOfSet(state.set) != state.header.Validators {
			return header{}, refuse("set", "the checkpoint has other validators than its header")
		}
	}
	for i, step := range r.Steps {
		if err := state.checkStep(r.certified[i], step.Set.Validators, step.Certificate); err != nil {
			return header{}, err
		}
		state = trustedState{r.certified[i], step.Set.Validators}
	}
	line := append(slices.Clone(r.descent), state.header)
	for i, h := range r.descent {
		if h.id() != line[i+1].Parent {
			return h, refuse("descent", "block %d is not the parent of the next header", h.Height)
		}
	}
	isTrusted := func(h header) bool { return h.matches(v.trusted) }
	i := slices.IndexFunc(r.descent, isTrusted)
	if v.trusted.Height != 0 &&
		(!slices.ContainsFunc(headers, isTrusted) || (i >= 0 && line[i].NextValidators != state.header.Validators)) {
		return header{}, refuse("checkpoint", "it does not follow from the trusted block %s", v.trusted)
	}
	return line[0], nil
}

func (t trustedState) checkStep(h header, set []*wirepb.Validator, certificate *wirepb.Certificate) error {
	subject := certificate.Subject
	switch {
	case h.Height <= t.header.Height || h.Epoch < t.header.Epoch:
		return refuse("order", "block %d does not come after block %d", h.Height, t.header.Height)
	case subject.Kind != finalize || Hash(subject.Block) != h.id() || subject.Round.Epoch != uint64(h.Epoch):
		return refuse("certificate", "block %d comes without its finalization", h.Height)
	case hashOfSet(set) != h.Validators:
		return refuse("set", "block %d comes with other validators than its header names", h.Height)
	case int(certificate.Signers.SetSize) != len(set):
		return refuse("quorum", "the certificate of block %d is for a set of another size", h.Height)
	}
	signers, keys := signersOf(certificate), map[string]bool{}
	for _, index := range signers {
		keys[string(set[index].Key)] = true
	}
	if !isQuorum(keys, set) {
		return refuse("quorum", "the signers of block %d are not a quorum", h.Height)
	}
	sameSet := h.Epoch == t.header.Epoch && h.Validators == t.header.Validators
	nextSet := h.Epoch-1 == t.header.Epoch && h.Validators == t.header.NextValidators
	if !sameSet && !nextSet && !isQuorum(keys, t.set) {
		return refuse("trust", "the validators of block %d do not follow from trusted ones", h.Height)
	}
	vote := voteMessage(h.Chain, subject)
	for i, index := range signers {
		if !validSignature(set[index].Key, vote, certificate.Signatures[i]) {
			return refuse("signatures", "validator %d has not signed block %d", index, h.Height)
		}
	}
	return nil
}

func isQuorum(keys map[string]bool, set []*wirepb.Validator) bool {
	var signed, total uint64
	for _, v := range set {
		total += v.Power
		if keys[string(v.Key)] {
			signed += v.Power
		}
	}
	return 3*signed >= 2*total
}

func signersOf(c *wirepb.Certificate) (indexes []int) {
	for i := range 8 * len(c.Signers.Bitmap) {
		if c.Signers.Bitmap[i/8]&(1<<(i%8)) != 0 {
			indexes = append(indexes, i)
		}
	}
	return indexes
}

func hashOfSet(set []*wirepb.Validator) Hash {
	var encoded []byte
	for _, v := range set {
		encoded = append(binary.BigEndian.AppendUint32(encoded, uint32(len(v.Key))), v.Key...)
		encoded = binary.BigEndian.AppendUint64(binary.BigEndian.AppendUint64(encoded, v.Power), v.LeaderWeight)
	}
	return hashOf("quorate.set.v1", encoded)
}

func voteMessage(chain Hash, subject *wirepb.Subject) []byte {
	message := slices.Concat([]byte("quorate.vote.v1\x00"), chain[:], []byte{byte(subject.Kind)})
	for _, number := range []uint64{subject.Round.Epoch, subject.Round.View, subject.ParentView} {
		message = binary.BigEndian.AppendUint64(message, number)
	}
	return append(message, subject.Block...)
}
