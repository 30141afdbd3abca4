package quorate

import (
	"bytes"
	"cmp"
	"encoding/json"
	"fmt"
	"os"
	"slices"
	"strings"
	"testing"
	"testing/iotest"
	"time"

	"quorate.io/sdk/go/internal/pb/wirepb"
)

// The files approvals, commitments, ssh-keys, ssh-signatures, statements and versions are not run, because they concern
// approvals and decisions. The tests below name every other case that they skip.
const vectorDirectory = "../../docs/spec/vectors/"

// vectors reads a file, which may have gained cases since this test was written, but must not have lost any.
func vectors[T any](t *testing.T, file string, atLeast int) (cases []T) {
	t.Helper()
	check(t, json.Unmarshal(must(os.ReadFile(vectorDirectory+file+".json")), &cases))
	if len(cases) < atLeast {
		t.Fatalf("%s has %d cases, not %d", file, len(cases), atLeast)
	}
	return cases
}

func ranAtLeast(t *testing.T, run, want int) {
	t.Helper()
	if run < want {
		t.Fatalf("only %d cases were run, not %d", run, want)
	}
}

func vectorGenesis(name string) *Genesis {
	return must(LoadGenesis(vectorDirectory + "genesis/" + name + ".json"))
}

func byteSlices(list []hexBytes) (converted [][]byte) {
	for _, item := range list {
		converted = append(converted, item)
	}
	return converted
}

func TestChainVectors(t *testing.T) {
	for _, c := range vectors[struct {
		Name                    string
		ChainID, ValidatorsHash Hash
	}](t, "chains", 14) {
		t.Run(c.Name, func(t *testing.T) {
			genesis := vectorGenesis(c.Name)
			equal(t, genesis.ChainID(), c.ChainID)
			equal(t, hashOfSet(genesis.validators), c.ValidatorsHash)
		})
	}
}

func TestSignatureVectors(t *testing.T) {
	skipped := []string{"ml-dsa-65", "falcon-1024-round3", "ed25519+ml-dsa-65", "ed25519+falcon-1024-round3"}
	run := 0
	for _, c := range vectors[struct {
		Name, Scheme            string
		Key, Message, Signature hexBytes
		Valid                   bool
	}](t, "signatures", 32) {
		if !slices.Contains(skipped, c.Scheme) {
			run++
			t.Run(c.Name, func(t *testing.T) { equal(t, validSignature(c.Key, c.Message, c.Signature), c.Valid) })
		}
	}
	ranAtLeast(t, run, 16)
}

func TestTransactionVectors(t *testing.T) {
	skipped := []string{"signed with ML-DSA", "signed with the hybrid"}
	run := 0
	for _, c := range vectors[struct {
		Name, Genesis, Check string
		Transaction          hexBytes
		ID                   Hash
		Valid                bool
	}](t, "transactions", 13) {
		if slices.Contains(skipped, c.Name) {
			continue
		}
		run++
		t.Run(c.Name, func(t *testing.T) {
			var r receipt
			equal(t, r.parseContent(c.Transaction), c.Check != "form")
			if c.Check == "form" {
				return
			}
			if !c.Valid {
				c.ID = hashOf("quorate.transaction.id.v1", r.signed.Body)
			}
			r.result.TransactionId = c.ID[:]
			if err := r.checkContent(vectorGenesis(c.Genesis).chain); c.Valid {
				check(t, err)
			} else {
				contains(t, as[*ProofError](t, err).Reason, c.Check)
			}
		})
	}
	ranAtLeast(t, run, 11)
}

func TestHeaderVectors(t *testing.T) {
	for _, c := range vectors[struct {
		Header, FinalizeMessage hexBytes
		ID                      Hash
		View, ParentView        uint64
	}](t, "headers", 1) {
		h, ok := parseHeader(c.Header)
		equal(t, ok, true)
		equal(t, h.id(), c.ID)
		round := &wirepb.Round{Epoch: uint64(h.Epoch), View: c.View}
		subject := &wirepb.Subject{Kind: finalize, Round: round, ParentView: c.ParentView, Block: c.ID[:]}
		equal(t, voteMessage(h.Chain, subject), []byte(c.FinalizeMessage))
	}
}

func TestListVectors(t *testing.T) {
	for _, c := range vectors[struct {
		Root   Hash
		Leaves []struct {
			Leaf     hexBytes
			Siblings []hexBytes
		}
	}](t, "lists", 6) {
		size := int64(len(c.Leaves))
		for i, leaf := range c.Leaves {
			for index := range size + 1 {
				equal(t, provesLeaf(c.Root, leaf.Leaf, index, size, byteSlices(leaf.Siblings)), index == int64(i))
			}
		}
	}
}

func TestStateVectors(t *testing.T) {
	for _, c := range vectors[struct {
		Root Hash
		Keys []struct {
			Key      hexBytes
			Value    *hexBytes
			Siblings []hexBytes
			Other    *struct{ KeyHash, ValueHash hexBytes }
		}
	}](t, "states", 6) {
		for _, key := range c.Keys {
			proof := &wirepb.EntryClaim{Siblings: byteSlices(key.Siblings)}
			if key.Other != nil {
				proof.Other = &wirepb.Leaf{KeyHash: key.Other.KeyHash, ValueHash: key.Other.ValueHash}
			}
			var value []byte
			if key.Value != nil {
				value = append([]byte{}, *key.Value...)
			}
			equal(t, provesState(c.Root, hashOf("", key.Key), value, proof), true)
			equal(t, provesState(c.Root, hashOf("", key.Key), []byte("another value"), proof), false)
		}
	}
}

type receiptVector struct {
	Name, Genesis, Pin, Check, Block, Range, Selection string
	ReceiptHex                                         hexBytes
	Entries                                            []string
	Texts                                              []*textVector
}

// A textVector is the plain text of a private entry.
type textVector struct {
	Data, Key string
	Headers   []string
}

// hasTexts checks the entries of a private log, where nil stands for one that is sealed. Other logs have no texts.
func hasTexts(t *testing.T, entries []Entry, want []*textVector) {
	t.Helper()
	for i, e := range entries {
		equal(t, e.Sealed, want != nil && want[i] == nil)
		got := textVector{fmt.Sprintf("%x", e.Data), fmt.Sprintf("%x", e.Key), []string{}}
		for _, h := range e.Headers {
			got.Headers = append(got.Headers, fmt.Sprintf("%s=%x", h.Name, h.Value))
		}
		if want != nil {
			equal(t, got, *cmp.Or(want[i], &textVector{Headers: []string{}}))
		}
	}
}

func (c receiptVector) verifier() (*Verifier, error) {
	var trusted Block
	if c.Pin != "" {
		trusted = must(ParseBlock(c.Pin))
	}
	return NewVerifier(vectorGenesis(c.Genesis), trusted)
}

func TestReceiptVectors(t *testing.T) {
	unsupportedChains := []string{"ml-dsa", "hybrid", "two-schemes", "falcon"}
	decisions := []string{
		"an absent decision", "a decision with its electors and ballots", "a ballot with the one before it",
		"a ballot omitted", "a ballot twice", "the electors last", "a ballot changed",
	}
	run := 0
	for _, c := range vectors[receiptVector](t, "receipts", 214) {
		t.Run(c.Name, func(t *testing.T) {
			verifier, err := c.verifier()
			if slices.Contains(unsupportedChains, c.Genesis) {
				matches(t, err, ErrUnsupported)
				return
			}
			r, proof, err := verifier.verify(c.ReceiptHex)
			if slices.Contains(decisions, c.Name) {
				matches(t, err, ErrUnsupported)
				equal(t, is[*ProofError](err), false)
				return
			}
			run++
			if c.Check != "" {
				failsCheck(t, err, c.Check)
				return
			}
			check(t, err)
			equal(t, proof.Block.String(), c.Block)
			_, isRange := r.asRange(verifier.genesis.chain)
			equal(t, isRange, c.Range != "")
			found, isSelection := r.asSelection(verifier.genesis.chain)
			equal(t, isSelection, c.Range+c.Selection != "")
			if isSelection {
				equal(t, fmt.Sprint(found.Log, " ", found.Oldest, found.Newest), c.Range+c.Selection)
				entries := []string{}
				for _, e := range found.Entries {
					entries = append(entries, fmt.Sprint(e.Index, ":", e.Position.Hash))
				}
				equal(t, entries, c.Entries)
				hasTexts(t, found.Entries, c.Texts)
			}
		})
	}
	ranAtLeast(t, run, 197)
}

func vectorReceipt(t *testing.T, name string) (*Verifier, []byte, *receipt) {
	cases := vectors[receiptVector](t, "receipts", 1)
	c := cases[slices.IndexFunc(cases, func(c receiptVector) bool { return c.Name == name })]
	return must(c.verifier()), c.ReceiptHex, must(parseReceipt(c.ReceiptHex))
}

func TestVerifierDemandsTheKey(t *testing.T) {
	verifier, encoded, r := vectorReceipt(t, "a key")
	equal(t, must(verifier.Key(encoded, r.GetEntry().Name)).Exists, true)
	failsCheck(t, errorOf(verifier.Key(encoded, "alice/other")), "claim")
	matches(t, errorOf(verifier.Key(encoded, "other")), ErrInvalid)
	failsCheck(t, errorOf(verifier.Transaction(encoded, Hash{})), "claim")
	failsCheck(t, errorOf(verifier.NeverExecuted(encoded, Hash{}, time.UnixMilli(0))), "claim")
	failsCheck(t, errorOf(verifier.Range(encoded, "@shared", 1, 0)), "claim")

	verifier, encoded, r = vectorReceipt(t, "an absent key, at another leaf")
	equal(t, must(verifier.Key(encoded, r.GetEntry().Name)).Exists, false)

	ofAnotherTable := newChain().idReceipt("alice/key")
	failsCheck(t, errorOf(must(NewVerifier(testGenesis, Block{})).Key(ofAnotherTable, "alice/key")), "claim")
}

func TestVerifierDemandsTheTransaction(t *testing.T) {
	for _, name := range []string{
		"a transaction that succeeded", "a transaction that failed",
		"content: a transaction that succeeded", "content: a transaction that failed",
	} {
		verifier, encoded, r := vectorReceipt(t, name)
		tx := must(verifier.Transaction(encoded, Hash(r.result.TransactionId)))
		equal(t, tx.Failure != nil, strings.HasSuffix(name, "failed"))
		equal(t, len(tx.Results) > 0, strings.HasSuffix(name, "succeeded"))
		equal(t, tx.Sender != nil, strings.HasPrefix(name, "content"))
		equal(t, len(tx.Calls) > 0, strings.HasPrefix(name, "content"))
		failsCheck(t, errorOf(verifier.Transaction(encoded, Hash{1})), "claim")
		failsCheck(t, errorOf(verifier.Key(encoded, "alice/key")), "claim")
	}
}

func TestVerifierDemandsTheExpiryOfATransactionThatNeverExecuted(t *testing.T) {
	verifier, encoded, r := vectorReceipt(t, "a transaction that never executed")
	id, expiry := Hash(r.GetUnexecuted().Id), time.UnixMilli(int64(r.GetUnexecuted().Expiry))
	check(t, errorOf(verifier.NeverExecuted(encoded, id, expiry)))
	failsCheck(t, errorOf(verifier.NeverExecuted(encoded, id, expiry.Add(time.Millisecond))), "claim")
	failsCheck(t, errorOf(verifier.NeverExecuted(encoded, Hash{1}, expiry)), "claim")
}

func TestVerifierDemandsTheLogAndTheRange(t *testing.T) {
	verifier, encoded, _ := vectorReceipt(t, "range: all entries, with text, binary and empty data")
	equal(t, len(must(verifier.Range(encoded, "@shared", 1, 5)).Entries), 5)
	failsCheck(t, errorOf(verifier.Range(encoded, "@shared", 1, 6)), "claim")
	failsCheck(t, errorOf(verifier.Range(encoded, "@other", 1, 5)), "claim")
	for _, name := range []string{"range: the first entry dropped", "range: all entries dropped"} {
		verifier, encoded, _ = vectorReceipt(t, name)
		failsCheck(t, errorOf(verifier.Range(encoded, "@shared", 1, 0)), "claim")
	}
}

func TestVerifierDemandsTheKeyOfASelection(t *testing.T) {
	verifier, encoded, _ := vectorReceipt(t, "log 3: the entries with the key a")
	found := must(verifier.Selection(encoded, "alice/orders", []byte("a"), 0))
	first := found.Entries[0].Index
	equal(t, found.Next, found.Entries[len(found.Entries)-1].Index+1)
	check(t, errorOf(verifier.Selection(encoded, "alice/orders", []byte("a"), first)))
	failsCheck(t, errorOf(verifier.Selection(encoded, "alice/orders", []byte("a"), first+1)), "claim")
	failsCheck(t, errorOf(verifier.Selection(encoded, "alice/orders", []byte("b"), 0)), "claim")
	failsCheck(t, errorOf(verifier.Selection(encoded, "alice/other", []byte("a"), 0)), "claim")
	failsCheck(t, errorOf(verifier.Range(encoded, "alice/orders", first, 0)), "claim")

	verifier, encoded, _ = vectorReceipt(t, "log 3: a key of no entry")
	equal(t, must(verifier.Selection(encoded, "alice/orders", []byte("a"), 0)).Next, 38)
}

func TestAReceiptWithTooManyItemsIsRefusedBeforeItIsDecoded(t *testing.T) {
	emptySteps := bytes.Repeat([]byte{0x12, 0}, 400_001)
	var err error
	if n := testing.AllocsPerRun(1, func() { _, err = parseReceipt(emptySteps) }); n > 100 {
		t.Errorf("it made %v allocations", n)
	}
	failsCheck(t, err, "form")
}

func TestExportVectors(t *testing.T) {
	for _, c := range vectors[struct {
		Name, Genesis, Log, Verdict, Check, Block, Range string
		From, To                                         int64
		ExportHex                                        hexBytes
		Entries                                          []string
		Texts                                            []*textVector
	}](t, "exports", 35) {
		t.Run(c.Name, func(t *testing.T) {
			verifier, entries := must(NewVerifier(vectorGenesis(c.Genesis), Block{})), []string{}
			var shown []Entry
			file := iotest.OneByteReader(bytes.NewReader(c.ExportHex))
			whole, err := verifier.ExportPart(file, c.Log, c.From, c.To, func(e Entry) error {
				entries = append(entries, fmt.Sprint(e.Index, ":", e.Position.Hash))
				shown = append(shown, e)
				return nil
			})
			if c.Verdict == "refused" {
				failsCheck(t, err, c.Check)
				return
			}
			check(t, err)
			equal(t, whole.Block.String(), c.Block)
			equal(t, fmt.Sprint(whole.Log, " ", whole.First, whole.Last), c.Range)
			equal(t, entries, c.Entries)
			hasTexts(t, shown, c.Texts)
			failsCheck(t, errorOf(verifier.Export(bytes.NewReader(c.ExportHex), "@other", nil)), "claim")
			matches(t, errorOf(verifier.Range(c.ExportHex, c.Log, 1, 0)), ErrUnsupported)
		})
	}
}
