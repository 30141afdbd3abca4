package quorate

import (
	"bytes"
	"cmp"
	"context"
	"crypto/rand"
	"unicode/utf8"

	"google.golang.org/protobuf/proto"

	"quorate.io/sdk/go/internal/pb/logv2pb"
)

// MaxDataBytes is the greatest length of an entry's data.
const MaxDataBytes = 61_440

// AppendOptions are the options of [Client.Append]. Each field may be zero.
type AppendOptions struct {
	// ID has up to 64 bytes of UTF-8, and is random by default. A member's appends with one id yield one entry, as long
	// as that exists and, with version 2 of the module, for at least 24 hours.
	ID string
	// Member restricts the call to the nodes of this member. An id belongs to a member, so set it when you repeat an
	// append and the client has nodes of several members.
	Member string

	IfIndex    int64 // append only if the entry gets this index
	IfRevision int64 // fail with the code TERMS_CHANGED unless the log's [Terms] have this revision
}

// Appended says where an entry is.
type Appended struct {
	Index    int64
	ID       string
	Member   string
	Repeated bool // whether an earlier call or attempt had appended it; this is the node's word
}

// Append appends an entry to the log MEMBER/NAME or @NAME, signed by a node. The options may be nil.
//
// It returns when a receipt proves that the entry at the index has this data, id and member. If the entry was deleted
// already, the transaction's receipt proves the call and its index, but not the member. Such a receipt also proves a
// [*ConflictError] or an [*UnmetError]. It is the node's word that it has sent IfRevision.
//
// After a timeout or a lost connection, it repeats the append, but only at nodes of the same member. If the outcome
// stays unknown, it fails with an [*OutcomeUnknownError]. With any other error, such as a [*ConflictError] or an
// [*UnmetError], no honest node has appended anything.
func (c *Client) Append(ctx context.Context, log string, data []byte, options *AppendOptions) (Appended, error) {
	a := &appending{client: c, log: log, data: data, AppendOptions: *cmp.Or(options, &AppendOptions{})}
	a.ID = cmp.Or(a.ID, rand.Text())
	if err := a.check(); err != nil {
		return Appended{}, err
	}
	appended, err := failover(ctx, c, &c.writer, a.attempt)
	// An attempt that is still pending cannot succeed once its id or its index is taken.
	unmet, isUnmet := err.(*UnmetError)
	if err != nil && a.isPending && !is[*ConflictError](err) && !(isUnmet && unmet.NextIndex > a.IfIndex) {
		return Appended{}, &OutcomeUnknownError{a.ID, a.Member, err}
	}
	return appended, err
}

// appending is the state of one call of Append.
type appending struct {
	AppendOptions
	client    *Client
	log       string
	data      []byte
	isPending bool // whether a node of Member may have signed the append
}

func (a *appending) check() error {
	if err := checkLogName(a.log); err != nil {
		return err
	}
	switch {
	case len(a.data) > MaxDataBytes:
		return invalid("an entry has at most %d bytes, not %d", MaxDataBytes, len(a.data))
	case len(a.ID) > 64 || !utf8.ValidString(a.ID):
		return invalid("an id has at most 64 bytes of UTF-8")
	case a.IfIndex < 0 || a.IfRevision < 0:
		return invalid("IfIndex and IfRevision must not be negative")
	case a.IfRevision != 0 && a.log[0] == '@':
		return invalid("only a log that is named MEMBER/NAME has a revision")
	}
	return nil
}

func (a *appending) attempt(ctx context.Context, n *node) (Appended, error) {
	member, err := a.client.prepareWrite(ctx, n, a.Member)
	if err != nil {
		return Appended{}, err
	}
	call := params{"log": a.log, "dataHex": hexBytes(a.data), "id": a.ID}
	for name, value := range map[string]int64{"ifIndex": a.IfIndex, "ifRevision": a.IfRevision} {
		if value != 0 {
			call[name] = value
		}
	}
	var answer struct {
		written
		Outcome string
		Index   int64
	}
	above := a.client.observe(0)
	err = n.call(ctx, "log.append", call, &answer)
	if err != nil && !mayHaveExecuted(err) {
		return Appended{}, endIfRejected(err)
	}
	a.Member = member
	var result *logv2pb.Result
	if err == nil {
		result, err = a.confirm(ctx, answer.Index, answer.written, above)
	}
	switch {
	case err != nil:
		a.isPending = true
		return Appended{}, err
	case result.GetConflict() != 0:
		return Appended{}, final{&ConflictError{result.GetConflict()}}
	case result.GetUnmet() != 0:
		return Appended{}, final{&UnmetError{result.GetUnmet()}}
	}
	return Appended{indexOf(result), a.ID, member, answer.Outcome == "repeated"}, nil
}

// indexOf returns 0 unless the entry is in the log.
func indexOf(result *logv2pb.Result) int64 { return max(result.GetAppended(), result.GetRepeated()) }

// confirm proves the outcome of an append, at any node. The index is the one that the node has answered, if any.
func (a *appending) confirm(ctx context.Context, index int64, w written, above int64) (*logv2pb.Result, error) {
	// Only a repetition can have another index than IfIndex, which the transaction must show.
	if index > 0 && (a.IfIndex == 0 || a.IfIndex == index) {
		if err := a.proveEntry(ctx, index, w.Height); !is[*TrimmedError](err) {
			return &logv2pb.Result{Kind: &logv2pb.Result_Appended{Appended: index}}, err
		}
	}
	result := new(logv2pb.Result)
	_, err := a.client.proveCall(ctx, w, above, "log", func(encodedCall, encodedResult []byte) bool {
		call := new(logv2pb.Call) // the messages of version 2 extend those of version 1
		decoded := proto.Unmarshal(encodedCall, call) == nil && proto.Unmarshal(encodedResult, result) == nil
		sent := call.GetAppend()
		return decoded && sent.GetLog() == a.log && sent.Id == a.ID && bytes.Equal(sent.Data, a.data) &&
			sent.GetIfIndex() == a.IfIndex && sent.GetIfRevision() == a.IfRevision
	})
	if err != nil || indexOf(result) == 0 {
		return result, err
	}
	// The transaction may be any member's, so it suffices only if the entry is gone.
	if err := a.proveEntry(ctx, indexOf(result), w.Height); !is[*TrimmedError](err) {
		return result, err
	}
	return result, nil
}

func (a *appending) proveEntry(ctx context.Context, index, height int64) error {
	c := a.client
	found, err := failover(ctx, c, &c.reader, func(ctx context.Context, n *node) (Range, error) {
		return c.rangeAt(ctx, n, a.log, index, 1, height)
	})
	isOurs := func(e Entry) bool { return e.ID == a.ID && e.Member == a.Member && bytes.Equal(e.Data, a.data) }
	if err == nil && (len(found.Entries) == 0 || !isOurs(found.Entries[0])) {
		return refuse("claim", "the log does not have this entry at index %d, as the node has answered", index)
	}
	return err
}
