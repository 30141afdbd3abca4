package quorate

import (
	"cmp"
	"context"
)

// AppendOptions are the options of [Client.Append]. Each field may be zero.
type AppendOptions struct {
	// ID has up to 256 bytes of UTF-8, or 64 before version 3 of the module. A member's appends with one id yield one
	// entry, as long as that exists and, from version 2 on, for at least 24 hours. By default, the client makes one up.
	ID string
	// Member restricts the call to the nodes of this member. An id belongs to a member, so set it when you repeat an
	// append and the client has nodes of several members.
	Member string

	Key     []byte   // see [NewEntry]
	Headers []Header // see [NewEntry]

	IfIndex    int64 // append only if the entry gets this index
	IfRevision int64 // fail with the code TERMS_CHANGED unless the log's [Terms] have this revision
	IfExists   bool  // fail with the code NO_SUCH_LOG instead of creating the log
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
// It returns when a receipt proves that the entry at the index has this content, id and member. If the entry was deleted
// already, the transaction's receipt proves the call and its index, but not the member. A [*ConflictError] or an
// [*UnmetError] is proven to hold for the member. Without the option Member, that is whichever one the first node to
// get the call names as its own. It is the node's word that it has sent IfRevision. If the append creates the log, that
// is reported to the logger. In a log of version 3, it is also the node's word that the id of an unmet append was not
// used before this call, and that the deleted entry of a conflict was this member's.
//
// The node encrypts the entry of a private log, MEMBER/+NAME, so the client first asks it for the log's readers. If its
// member is none, or the log does not exist, it gets no text, and the next node is tried. The error is then an
// [*RPCError] with the code NOT_A_READER or NO_SUCH_LOG. The content of a deleted private entry is the node's word.
//
// Without an ID, the entry is numbered by a temporary producer, and is known by the id PRODUCER-N. It gets a random id
// if it has IfIndex, if the chain has just refused a producer, or if 64 other calls append to the log in this way.
//
// After a timeout or a lost connection, it repeats the append, but only at nodes of the same member. If the outcome
// stays unknown, it fails with an [*OutcomeUnknownError]. With any other error, such as a [*ConflictError] or an
// [*UnmetError], no honest node has appended anything. If the id is PRODUCER-N and its entry was deleted, the outcome
// stays unknown, with the code SEQUENCE_USED.
func (c *Client) Append(ctx context.Context, log string, data []byte, options *AppendOptions) (Appended, error) {
	a := &appending{client: c, log: log, AppendOptions: *cmp.Or(options, &AppendOptions{})}
	entries := []NewEntry{{ID: a.ID, Data: data, Key: a.Key, Headers: a.Headers}}
	if err := cmp.Or(a.check(), entries[0].check()); err != nil {
		return Appended{}, err
	}
	a.isLone = true
	a.beginRun(entries)
	results, err := a.send(ctx, entries)
	a.endRun(err == nil && results[0].Index != 0)
	if err == nil && results[0].ConflictIndex != 0 {
		return Appended{}, &ConflictError{results[0].ConflictIndex}
	}
	if err == nil && results[0].Index == 0 {
		err = &UnmetError{results[0].NextIndex}
		// An attempt that is still pending cannot succeed once its index is taken.
		a.isPending = a.isPending && results[0].NextIndex <= a.IfIndex
	}
	switch {
	case err == nil:
		return Appended{results[0].Index, entries[0].ID, a.Member, results[0].Outcome == repeated}, nil
	case a.isPending:
		return Appended{}, &OutcomeUnknownError{entries[0].ID, a.Member, err}
	}
	return Appended{}, err
}

// appending is the state of one call that appends. Its Member is set once a node may have signed.
type appending struct {
	AppendOptions
	client    *Client
	log       string
	isLone    bool  // whether the call is Append
	isPending bool  // whether an attempt whose outcome is unknown may still take effect
	current   *node // the node that has just had a batch finalized
	newest    int64 // the greatest index of the entries so far
	unsettled int   // how many of the entries without an outcome may have been sent

	producer *producer  // that has numbered the entries, if any
	unnamed  []NewEntry // the entries of the current run that have no outcome, if the caller gave them no ids
	namedFor string     // the member for which they have got ids
	underWay []*flight  // the requests for the next entries, in their order
}

func (a *appending) check() error {
	if err := checkLogName(a.log); err != nil {
		return err
	}
	switch {
	case a.IfIndex < 0 || a.IfRevision < 0:
		return invalid("IfIndex and IfRevision must not be negative")
	case a.IfRevision != 0 && a.log[0] == '@':
		return invalid("only a log that is named MEMBER/NAME has a revision")
	case a.Member != "":
		return checkMember(a.Member)
	}
	return nil
}

// send returns the proven placements of the first entry, and of as many more as the node has sent.
func (a *appending) send(ctx context.Context, entries []NewEntry) ([]placement, error) {
	a.isPending = false
	return failover(ctx, a.client, &a.client.writer, func(ctx context.Context, n *node) ([]placement, error) {
		needsProbe := n != a.current
		if a.current = nil; needsProbe {
			a.abandon()
		}
		member, err := a.client.prepareWrite(ctx, n, a.Member, needsProbe)
		if err != nil {
			return nil, err
		}
		a.name(member)
		answer, err := a.exchange(ctx, n, entries)
		if a.giveUpProducer(err) {
			answer, err = a.exchange(ctx, n, entries)
		}
		if hasCode(err, "SEQUENCE_USED") { // another member's node would append the entry again
			a.Member, a.isPending = member, true
			return nil, final{n.name(err)}
		}
		if err != nil && !mayHaveExecuted(err) {
			return nil, endIfRejected(n, err)
		}
		a.Member = member
		var results []placement
		if err == nil {
			results, err = a.confirm(ctx, entries, answer)
		}
		if err != nil {
			a.isPending = true
			return nil, err
		}
		if answer.Created {
			a.client.logger.WarnContext(ctx, "quorate: an append has created a log; set IfExists to prevent that",
				"log", a.log)
		}
		a.current = n
		a.advance(entries, results)
		return results, nil
	})
}

// exchange returns a node's answer to the next entries, whose request may be under way already.
func (a *appending) exchange(ctx context.Context, n *node, entries []NewEntry) (appendAnswer, error) {
	if len(a.underWay) > 0 {
		return a.awaitFirst(ctx)
	}
	return a.request(entries, a.producer.lastAppended())(ctx, n)
}

// request prepares the call for some entries. If they are numbered, they follow the number previous. The function that
// it returns does not use a, and so may run concurrently.
func (a *appending) request(entries []NewEntry, previous int64) func(context.Context, *node) (appendAnswer, error) {
	method, call, isNumbered := "log.appendBatch", params{}, a.producer.numbers()
	if isNumbered {
		call["producer"], call["previous"] = a.producer.name, previous
		if a.producer.session != nil {
			call["session"] = hexBytes(a.producer.session)
		}
	}
	if a.isLone && !isNumbered {
		method, call = "log.append", entries[0].params()
		call["id"] = entries[0].ID
	} else {
		encoded := make([]params, len(entries))
		for i, entry := range entries {
			if encoded[i] = entry.params(); !isNumbered {
				encoded[i]["id"] = entry.ID
			} else if entry.Sequence != previous+1 {
				encoded[i]["sequence"] = entry.Sequence
			}
			previous = entry.Sequence
		}
		call["entries"] = encoded
	}
	call["log"] = a.log
	for name, value := range map[string]int64{"ifIndex": a.IfIndex, "ifRevision": a.IfRevision} {
		if value != 0 {
			call[name] = value
		}
	}
	if a.IfExists {
		call["ifExists"] = true
	}
	above := a.client.observe(0)
	return func(ctx context.Context, n *node) (appendAnswer, error) {
		answer := appendAnswer{above: above}
		err := n.call(ctx, method, call, &answer)
		if method == "log.append" {
			answer.Entries = []placement{answer.placement}
		}
		return answer, err
	}
}
