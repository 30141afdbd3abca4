package quorate

import (
	"context"
	"crypto/tls"
	"errors"
	"math"
	"net"
	"net/http"
	"slices"
	"time"
)

// The codes of docs/reference/errors.md.
const (
	codeInvalidParams      = -32602
	codeInternal           = -32603
	codeTransactionFailed  = -32000
	codeTransactionRefused = -32001
	codeNotFinalInTime     = -32002
	codeNotFound           = -32003
	codeOverloaded         = -32005
	codeNoInstanceKey      = -32006
	codePermissionDenied   = -32007
	codeStorageFailed      = -32011
	codeStale              = -32012
	codeChainMismatch      = -32013
)

// nodeRefusals are the refusals of a transaction that concern the node, and not the transaction.
var nodeRefusals = []string{
	"DISK_FULL", "LEFT_BEHIND", "MEMPOOL_FULL", "OVERLOADED", "STOPPED", "UPGRADE_REQUIRED", "VERIFICATION_ERROR",
}

// A failure classifies the error of one node. If all nodes fail, the greatest failure decides the call: a node that
// lies or is on another chain must not end it while another merely lags.
type failure int

const (
	passedOver failure = iota
	unreachable
	onOtherChain
	refused
	badProof
	busy
	behind
)

func (f failure) isTemporary() bool { return f == unreachable || f == busy }

func classify(err error) failure {
	switch {
	case errors.Is(err, errOtherMember):
		return passedOver
	case errors.Is(err, ErrBehind):
		return behind
	case errors.Is(err, ErrStale):
		return busy
	case errors.Is(err, ErrHistoryChanged):
		return onOtherChain
	case is[*ProofError](err):
		return badProof
	case is[*exchangeError](err) && !is[*tls.CertificateVerificationError](err):
		return unreachable
	}
	if e, ok := errors.AsType[*HTTPError](err); ok && !e.isRefusal() {
		return unreachable
	}
	if e, ok := errors.AsType[*RPCError](err); ok && (e.concernsNode() || e.Code == codeNotFinalInTime) {
		return busy
	}
	return refused
}

// isRefusal reports whether the status concerns the caller or its request, so that waiting does not help.
func (e *HTTPError) isRefusal() bool {
	return slices.Contains([]int{
		http.StatusUnauthorized, http.StatusForbidden, http.StatusProxyAuthRequired, http.StatusRequestEntityTooLarge,
	}, e.Status)
}

// suggestsWrongURL reports whether something has shown that no node is there, as opposed to being slow or overloaded.
func suggestsWrongURL(err error) bool {
	if classify(err) != unreachable || errors.Is(err, context.Canceled) {
		return false
	}
	if e, ok := errors.AsType[*HTTPError](err); ok {
		return e.Status == http.StatusNotImplemented ||
			(e.Status < 500 && e.Status != http.StatusRequestTimeout && e.Status != http.StatusTooManyRequests)
	}
	e, ok := errors.AsType[net.Error](err)
	return !ok || !e.Timeout()
}

// dependsOnNode reports whether another node may accept what one has refused, since tokens and keys differ.
func dependsOnNode(err error) bool {
	e, ok := errors.AsType[*RPCError](err)
	return classify(err) == refused && (!ok || e.Code == codeNoInstanceKey || e.Code == codePermissionDenied)
}

func (e *RPCError) concernsNode() bool {
	return slices.Contains([]int{codeStale, codeOverloaded, codeStorageFailed, codeInternal}, e.Code) ||
		(e.Code == codeTransactionRefused && slices.Contains(nodeRefusals, e.Data.Code))
}

// mayHaveExecuted reports whether a write with this error may have taken effect, or still may (rpc.md, Retries).
func mayHaveExecuted(err error) bool {
	if is[*screeningError](err) {
		return false
	}
	if e, ok := errors.AsType[*RPCError](err); ok {
		sentNothing := e.Code == codeTransactionRefused ||
			((e.Code == codeOverloaded || e.Data.Lagging) && e.Data.TxID == "")
		return e.Code == codeNotFinalInTime || (e.concernsNode() && !sentNothing)
	}
	if e, ok := errors.AsType[*HTTPError](err); ok {
		return e.Status < 300 || (e.Status >= 500 && e.Status != http.StatusNotImplemented)
	}
	e, ok := errors.AsType[*exchangeError](err)
	return ok && e.sent
}

// endIfRejected keeps a write that has had no effect from going to another node, if the reason concerns the chain.
// Another member's node must not sign what the chain's rules reject, and every node has the same backlog.
func endIfRejected(n *node, err error) error {
	e, ok := errors.AsType[*RPCError](err)
	switch {
	case ok && e.Data.Code == "MEMPOOL_FULL" && e.Data.RetryAfterMillis > 0:
		return backlog{err, time.Duration(min(e.Data.RetryAfterMillis, math.MaxInt32)) * time.Millisecond}
	case ok && (e.Code == codeTransactionFailed || (e.Code == codeTransactionRefused && !e.concernsNode())):
		return final{n.name(err)}
	}
	return err
}

// endUnlessRepeatable is endIfRejected for a write without an id, which must not take effect twice.
func endUnlessRepeatable(n *node, err error) error {
	if mayHaveExecuted(err) {
		return final{&OutcomeUnknownError{Cause: n.name(err)}}
	}
	return endIfRejected(n, err)
}

// hasCode reports whether a node has refused a call with one of these values of data.code.
func hasCode(err error, codes ...string) bool {
	e, ok := errors.AsType[*RPCError](err)
	return ok && slices.Contains(codes, e.Data.Code)
}

func is[E error](err error) bool {
	_, ok := errors.AsType[E](err)
	return ok
}
