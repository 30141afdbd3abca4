package quorate

import (
	"cmp"
	"encoding/binary"
	"errors"
	"io"
)

const exportLine = "quorate log export 1\n"

// An Export describes a file with the entries from First to Last. If there are none, Last is less than First. Unless
// only a part was demanded, they include all that the log had after Block, and earlier ones had been deleted.
type Export struct {
	Block       Block
	Log         string
	First, Last int64
	Next        Position // to continue after the file
}

// Export verifies that a file of "quorate log export" has the whole log MEMBER/NAME or @NAME (log.md, Export). It holds
// one receipt at a time in memory.
//
// The function each, which may be nil, gets every entry as soon as that is proven, and ends the call by returning an
// error. Only the result of Export says that no entry is missing. It also fails with the errors of the reader.
func (v *Verifier) Export(file io.Reader, log string, each func(Entry) error) (Export, error) {
	return v.ExportPart(file, log, 0, 0, each)
}

// ExportPart is like [Verifier.Export], for a caller that needs only the entries from first to last. If first is 0, the
// file must begin with the log's oldest entry, and if last is 0, it must reach the newest. The function each gets all
// entries of the file, also those outside the part.
func (v *Verifier) ExportPart(file io.Reader, log string, first, last int64, each func(Entry) error) (Export, error) {
	if err := checkLogName(log); err != nil {
		return Export{}, err
	}
	if first < 0 || (last != 0 && last < first) {
		return Export{}, invalid("the first index must not be negative, and the last must be 0 or at least the first")
	}
	if file == nil {
		return Export{}, invalid("the file must not be nil")
	}
	line := make([]byte, len(exportLine))
	if _, err := io.ReadFull(file, line); err != nil && !isEnd(err) {
		return Export{}, err
	} else if string(line) != exportLine {
		return Export{}, refuse("export", "it is not an exported log")
	}
	page, err := v.nextRange(file)
	if err != nil {
		return Export{}, cutOffAtEnd(err)
	}
	if page.Log != log {
		return Export{}, refuse("claim", "it is about the log %s, not %s", page.Log, log)
	}
	whole, end := Export{Block: page.Block, Log: log, First: page.Oldest}, cmp.Or(last, page.Newest)
	if first != 0 && len(page.Entries) > 0 {
		whole.First = page.Entries[0].Index
	}
	if first != 0 && whole.First > first {
		return Export{}, refuse("export", "it begins after entry %d of %s", first, log)
	}
	whole.Next = Position{v.genesis.chain, whole.First - 1, page.previous}
	for ; err == nil; page, err = v.nextRange(file) {
		if err := whole.add(page, end, each); err != nil {
			return Export{}, err
		}
	}
	if err != io.EOF {
		return Export{}, err
	}
	if whole.Last = whole.Next.Index; whole.Last < end {
		return Export{}, refuse("export", "it ends before entry %d of %s", whole.Last+1, log)
	}
	return whole, nil
}

func (e *Export) add(page Range, end int64, each func(Entry) error) error {
	continues := e.Next.Index >= end
	if len(page.Entries) > 0 {
		continues = page.Entries[0].Index-1 == e.Next.Index
	}
	if page.Log != e.Log || !continues {
		return refuse("export", "entry %d of %s is missing", e.Next.Index+1, e.Log)
	}
	if page.previous != e.Next.Hash {
		return refuse("export", "the entries before index %d are of another history", e.Next.Index+1)
	}
	for _, entry := range page.Entries {
		if e.Next = entry.Position; each != nil {
			if err := each(entry); err != nil {
				return err
			}
		}
	}
	return nil
}

// nextRange returns io.EOF only if the file ends before a receipt's length.
func (v *Verifier) nextRange(file io.Reader) (Range, error) {
	var length uint32
	if err := binary.Read(file, binary.BigEndian, &length); err == io.EOF {
		return Range{}, err
	} else if err != nil {
		return Range{}, cutOffAtEnd(err)
	}
	if length > 10*mib {
		return Range{}, cutOffAtEnd(io.EOF)
	}
	encoded := make([]byte, length)
	if _, err := io.ReadFull(file, encoded); err != nil {
		return Range{}, cutOffAtEnd(err)
	}
	r, proof, err := v.verify(encoded)
	if err != nil {
		return Range{}, err
	}
	page, isRange := r.asRange(v.genesis.chain)
	if !isRange {
		return Range{}, refuse("export", "one of its receipts is not about a log")
	}
	page.Proof = proof
	return page, nil
}

func isEnd(err error) bool { return errors.Is(err, io.EOF) || errors.Is(err, io.ErrUnexpectedEOF) }

func cutOffAtEnd(err error) error {
	if isEnd(err) {
		return refuse("export", "it is cut off or damaged")
	}
	return err
}
