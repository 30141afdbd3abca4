package quorate

import (
	"errors"
	"fmt"
)

// Test for these errors with [errors.Is].
var (
	// ErrInvalid reports a malformed argument or configuration. Nothing was sent.
	ErrInvalid = errors.New("invalid argument")
	// ErrUnsupported reports a signature scheme, module or kind of receipt that this package lacks. It is no verdict.
	ErrUnsupported = errors.New("not supported by this package")
	// ErrUnavailable reports that no node could serve the call before its deadline. Nothing was written.
	ErrUnavailable = errors.New("no node could serve the call in time")
	// ErrNoNode reports that no node has ever answered this client, and that every URL refuses the connection, has an
	// unknown host or leads to something else. It comes with an [*HTTPError] if a web server has answered, and otherwise
	// with ErrUnavailable, because a node may yet start there. Nothing was written.
	ErrNoNode = errors.New("found no Quorate node")
	// ErrStale reports that a node has proven a block that is too old. It comes with ErrUnavailable.
	ErrStale = errors.New("the proven block is too old")
	// ErrHistoryChanged reports that a position, or every reachable node, is of another chain than the genesis, or
	// that a log provably has other entries than those before a position. Repeating the call does not help.
	ErrHistoryChanged = errors.New("the history has changed")
	// ErrNotFound reports that a log has no entry with an id. See [Client.Find] for when that is proven.
	ErrNotFound = errors.New("no such entry")
	// ErrProducerFailed reports that an earlier append of a [Producer] has failed. Nothing was sent.
	ErrProducerFailed = errors.New("an append of the producer has failed: open it again, and go on after its last number")
	// ErrBehind reports that a log ends before a position. That proves nothing, because the nodes may lag.
	ErrBehind = errors.New("the log ends before the position")
)

func invalid(format string, arguments ...any) error {
	return fmt.Errorf("%w: %s", ErrInvalid, fmt.Sprintf(format, arguments...))
}

// A ProofError reports that a receipt was refused.
type ProofError struct {
	// Check is the failed check of receipts.md, Verification, such as "signatures" or "links". It is "claim" if the
	// receipt is genuine, but does not prove what was asked for. It is "export" if the receipts of a file are not a
	// whole log, or lack the demanded part.
	Check  string
	Reason string
}

func (e *ProofError) Error() string {
	if e.Check == "export" {
		return fmt.Sprintf("the file is not the whole log or the demanded part: %s; have the log exported again", e.Reason)
	}
	return fmt.Sprintf("the receipt fails the check %q: %s; get one from another node", e.Check, e.Reason)
}

func refuse(check, format string, arguments ...any) error {
	return &ProofError{check, fmt.Sprintf(format, arguments...)}
}

// A TrimmedError reports that an entry was deleted. A receipt has proven that.
type TrimmedError struct {
	Log    string
	Oldest int64 // the index at which the log now begins
}

func (e *TrimmedError) Error() string {
	return fmt.Sprintf("the entries of %s before index %d were deleted: read from there", e.Log, e.Oldest)
}

// A ConflictError reports that nothing was appended, because the member has used the id for other content.
type ConflictError struct {
	Index int64 // of the entry that has the id
}

func (e *ConflictError) Error() string {
	return fmt.Sprintf("entry %d has this id and other data, or another key or other headers: use another id", e.Index)
}

// An UnmetError reports that nothing was appended, because [AppendOptions.IfIndex] is not the next index.
type UnmetError struct {
	NextIndex int64
}

func (e *UnmetError) Error() string {
	return fmt.Sprintf("the next index is %d, not the expected one: read the log, and try again", e.NextIndex)
}

// An OutcomeUnknownError reports that a write may have taken effect, or still may. It matches what its Cause matches,
// except for [ErrUnavailable], which would say that nothing was written.
type OutcomeUnknownError struct {
	ID, Member string // for an append, the [AppendOptions] with which it is safe to repeat; a batch has no ID
	Cause      error
}

func (e *OutcomeUnknownError) Error() string {
	if e.ID == "" && e.Member != "" {
		return fmt.Sprintf("the entries may be appended, so repeat them with their outcomes' ids and the member %q, "+
			"or open their producer again: %v", e.Member, e.Cause)
	}
	if e.ID == "" {
		return fmt.Sprintf("the write may take effect, so read the state before you repeat it: %v", e.Cause)
	}
	return fmt.Sprintf("the entry may be appended, so repeat the call with the id %q and the member %q: %v",
		e.ID, e.Member, e.Cause)
}

// Is supports [errors.Is].
func (e *OutcomeUnknownError) Is(target error) bool {
	return target != ErrUnavailable && errors.Is(e.Cause, target)
}

// As supports [errors.As].
func (e *OutcomeUnknownError) As(target any) bool { return errors.As(e.Cause, target) }

// An RPCError is a node's refusal, which nothing proves. docs/reference/errors.md lists the codes.
type RPCError struct {
	Code    int // of JSON-RPC, such as -32000 for a transaction that failed
	Message string
	Data    struct {
		Code             string // such as VALUE_MISMATCH, NO_SUCH_KEY, TERMS_CHANGED or NOT_OWNER
		TxID             string // in hex, if the node has sent a transaction
		Parameter        string // the parameter that was refused
		LeftOut          string // after a timeout, why the leaders leave the transaction out, if the node knows
		Lagging          bool   // whether the node is catching up
		RetryAfterMillis int64
		ReadableFrom     int64 // with NOT_GRANTED, the next index that the node can decrypt; 0 if there is none
	}
}

func (e *RPCError) Error() string {
	return fmt.Sprintf("the node answered %.500q (code %d, %.64q)", e.Message, e.Code, e.Data.Code)
}

// An HTTPError is a response that is not JSON-RPC. The status 401 means that the token was refused.
type HTTPError struct {
	Status int
}

func (e *HTTPError) Error() string {
	advice := "check the URL, and any proxy before the node"
	switch e.Status {
	case 401:
		advice = "the token is missing, invalid or expired, so ask the node's operator for one"
	case 403:
		advice = "ask the node's operator to allow this host name"
	case 407:
		advice = "check the user name and password of the proxy"
	}
	return fmt.Sprintf("HTTP status %d without a JSON-RPC response: %s", e.Status, advice)
}
