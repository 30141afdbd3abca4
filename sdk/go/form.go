package quorate

import (
	"bytes"
	"fmt"
	"math"
	"slices"

	"google.golang.org/protobuf/encoding/protowire"
	"google.golang.org/protobuf/reflect/protoreflect"

	"quorate.io/sdk/go/internal/pb/logv3pb"
	"quorate.io/sdk/go/internal/pb/wirepb"
)

const mib = 1 << 20

// A receipt is well-formed (receipts.md, Encoding), but not yet verified.
type receipt struct {
	*wirepb.Receipt
	start              []header // that of the checkpoint, if there is one
	certified, descent []header

	// These belong to an ExecutionClaim. The last two are empty without content.
	result wirepb.TransactionResult
	signed wirepb.Transaction
	body   wirepb.TransactionBody

	// The plain texts that checkOpenings has found, by run and value. That of an entry without an opening is nil.
	texts [][]*logv3pb.Content
}

func parseReceipt(encoded []byte) (*receipt, error) {
	if bytes.HasPrefix(encoded, []byte(exportLine)) {
		return nil, fmt.Errorf("an exported log in place of a receipt is %w: use Verifier.Export", ErrUnsupported)
	}
	r, items := &receipt{Receipt: new(wirepb.Receipt)}, 400_000
	if len(encoded) > 10*mib || !countItems(r.ProtoReflect().Descriptor(), encoded, 8, &items) ||
		!decodeCanonical(encoded, r.Receipt) {
		return nil, refuse("form", "it is not a receipt in the canonical encoding, or is too large")
	}
	if r.concernsDecision() {
		return nil, fmt.Errorf("receipts of decisions are %w: use quorate verify", ErrUnsupported)
	}
	ok := within(len(r.Steps), 1, 1024) && len(r.Descent) <= 1024 && isHash(r.Seal)
	parse := func(list *[]header, encoded []byte) {
		h, isHeader := parseHeader(encoded)
		*list, ok = append(*list, h), ok && isHeader
	}
	if r.Checkpoint != nil {
		parse(&r.start, r.Checkpoint.Header)
		ok = ok && wellFormedSet(r.Checkpoint.Set.GetValidators())
	}
	for _, step := range r.Steps {
		parse(&r.certified, step.Header)
		ok = ok && wellFormedSet(step.Set.GetValidators()) && wellFormedCertificate(step.Certificate)
	}
	for _, ancestor := range r.Descent {
		parse(&r.descent, ancestor)
	}
	if !ok {
		return nil, refuse("form", "its seal, or a header, validator set or certificate, is malformed")
	}
	if !r.parseClaim() || (r.GetEntries() == nil && len(encoded) > 4*mib) {
		return nil, refuse("form", "its claim is missing, malformed or too large")
	}
	return r, nil
}

// countItems spends the budget on the items of repeated fields. It runs before decoding, which would allocate about a
// hundred bytes for each item of two bytes.
func countItems(message protoreflect.MessageDescriptor, encoded []byte, depth int, budget *int) bool {
	for len(encoded) > 0 {
		number, wireType, length := protowire.ConsumeField(encoded)
		field := message.Fields().ByNumber(number)
		if length < 0 || field == nil || depth == 0 {
			return false
		}
		if field.IsList() {
			*budget--
		}
		if field.Message() != nil && wireType == protowire.BytesType {
			_, _, tagLength := protowire.ConsumeTag(encoded)
			nested, _ := protowire.ConsumeBytes(encoded[tagLength:])
			if !countItems(field.Message(), nested, depth-1, budget) {
				return false
			}
		}
		encoded = encoded[length:]
	}
	return *budget >= 0
}

// entries returns the entries of the state that the claim has.
func (r *receipt) entries() []*wirepb.EntryClaim {
	for _, single := range []*wirepb.EntryClaim{r.GetEntry(), r.GetUnexecuted().GetEntry()} {
		if single != nil {
			return []*wirepb.EntryClaim{single}
		}
	}
	return r.GetEntries().GetEntries()
}

func (r *receipt) concernsDecision() bool {
	return slices.ContainsFunc(r.entries(), func(e *wirepb.EntryClaim) bool {
		hasParts := len(e.Parts) > 0 && r.GetEntries() == nil // among several entries, parts are malformed
		return hasParts || e.Kind == "decision" || e.Kind == "ballot" || e.Kind == "electors"
	})
}

func (r *receipt) parseClaim() bool {
	if execution := r.GetExecution(); execution != nil {
		return execution.Index <= math.MaxInt32 && len(execution.Siblings) <= 31 && all(execution.Siblings, isHash) &&
			r.parseResult(execution.Result) && (len(execution.Content) == 0 || r.parseContent(execution.Content))
	}
	if u := r.GetUnexecuted(); u != nil &&
		!(isHash(u.Id) && u.Expiry <= math.MaxInt64 && len(u.Gaps) <= 16_384 && all(u.Gaps, wellFormedProof)) {
		return false
	}
	predecessors := r.GetEntries().GetPredecessors()
	return within(len(r.entries()), 1, 8192) && all(r.entries(), wellFormedEntry) &&
		len(predecessors) <= 8192 && all(predecessors, isValue) && wellFormedRuns(r.GetEntries().GetRuns())
}

func wellFormedRuns(runs []*wirepb.Run) bool {
	values := 0
	for _, run := range runs {
		if len(run.Values) == 0 || !all(run.Values, isValue) || len(run.Siblings) > 63 || !all(run.Siblings, isHash) {
			return false
		}
		if len(run.Openings) > 0 && (len(run.Openings) != len(run.Values) || !all(run.Openings, isOpening)) {
			return false
		}
		values += len(run.Values)
	}
	return values <= 8192
}

func (r *receipt) parseResult(encoded []byte) bool {
	result := &r.result
	return len(encoded) <= mib && decodeCanonical(encoded, result) && isHash(result.TransactionId) &&
		len(result.Results) <= 256 &&
		(result.Failure == nil || (len(result.Results) == 0 && result.Failure.Operation < 256))
}

func (r *receipt) parseContent(encoded []byte) bool {
	if len(encoded) > 65_536 || !decodeCanonical(encoded, &r.signed) || !decodeCanonical(r.signed.Body, &r.body) {
		return false
	}
	key, signature := len(r.body.Sender), len(r.signed.Signature)
	return ((key == 32 && signature == 64) || (within(key, 35, 4096) && within(signature, 64, 4096))) &&
		isHash(r.body.ChainId) && len(r.body.Salt) == 16 && r.body.Expiry <= math.MaxInt64 &&
		len(r.body.Operations) <= 256
}

func wellFormedEntry(e *wirepb.EntryClaim) bool {
	return len(e.Kind) <= 65 && len(e.Name) <= 512 && isValue(e.Value) && len(e.Parts) == 0 && wellFormedProof(e)
}

func wellFormedProof[P stateProof](proof P) bool {
	other := proof.GetOther()
	return len(proof.GetSiblings()) <= 256 && all(proof.GetSiblings(), isHash) &&
		(other == nil || (isHash(other.KeyHash) && isHash(other.ValueHash)))
}

func wellFormedSet(set []*wirepb.Validator) bool {
	keys, total := map[string]bool{}, uint64(0)
	for _, v := range set {
		if !within(len(v.Key), 1, 4096) || !within(v.Power, 1, 1<<61-total) || !within(v.LeaderWeight, 1, 3<<60) {
			return false
		}
		keys[string(v.Key)], total = true, total+v.Power
	}
	return within(len(set), 1, 1000) && len(keys) == len(set)
}

func wellFormedCertificate(c *wirepb.Certificate) bool {
	subject, size := c.GetSubject(), c.GetSigners().GetSetSize()
	if subject.GetRound() == nil || c.Signers == nil || size > 1000 || len(c.Signers.Bitmap) != int(size+7)/8 {
		return false
	}
	blockFitsKind := isHash(subject.Block) && !bytes.Equal(subject.Block, make([]byte, 32))
	if subject.Kind == nullify {
		blockFitsKind = subject.ParentView == 0 && len(subject.Block) == 0
	}
	signers := signersOf(c)
	return within(subject.Kind, 1, finalize) && blockFitsKind && subject.Round.Epoch <= math.MaxInt64 &&
		subject.ParentView < subject.Round.View && subject.Round.View <= math.MaxInt64 &&
		len(signers) == len(c.Signatures) && all(signers, func(i int) bool { return i < int(size) }) &&
		all(c.Signatures, func(signature []byte) bool { return within(len(signature), 1, 4096) })
}

func isValue(b []byte) bool { return len(b) <= mib }

func isOpening(b []byte) bool { return len(b) == 0 || len(b) == openingBytes }

func isHash(b []byte) bool { return len(b) == len(Hash{}) }

func within[N int | int64 | uint32 | uint64](n, least, most N) bool { return least <= n && n <= most }

func all[T any](items []T, holds func(T) bool) bool {
	return !slices.ContainsFunc(items, func(item T) bool { return !holds(item) })
}
