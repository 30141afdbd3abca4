package quorate

import (
	"crypto/tls"
	"errors"
	"net/http"
	"slices"
)

// The codes of docs/reference/errors.md.
const (
	codeInternal           = -32603
	codeTransactionFailed  = -32000
	codeTransactionRefused = -32001
	codeNotFinalInTime     = -32002
	codeOverloaded         = -32005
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
	if e, ok := errors.AsType[*HTTPError](err); ok && (e.Status >= 500 || e.Status == http.StatusTooManyRequests) {
		return unreachable
	}
	if e, ok := errors.AsType[*RPCError](err); ok && (e.concernsNode() || e.Code == codeNotFinalInTime) {
		return busy
	}
	return refused
}

func (e *RPCError) concernsNode() bool {
	return slices.Contains([]int{codeStale, codeOverloaded, codeStorageFailed, codeInternal}, e.Code) ||
		(e.Code == codeTransactionRefused && slices.Contains(nodeRefusals, e.Data.Code))
}

// mayHaveExecuted reports whether a write with this error may have taken effect, or still may (rpc.md, Retries).
func mayHaveExecuted(err error) bool {
	if e, ok := errors.AsType[*RPCError](err); ok {
		sentNothing := e.Code == codeTransactionRefused ||
			((e.Code == codeOverloaded || e.Data.Lagging) && e.Data.TxID == "")
		return e.Code == codeNotFinalInTime || (e.concernsNode() && !sentNothing)
	}
	if e, ok := errors.AsType[*HTTPError](err); ok {
		return e.Status < 300 || e.Status >= 500
	}
	e, ok := errors.AsType[*exchangeError](err)
	return ok && e.sent
}

// endIfRejected ends a write that the chain's rules reject, since another member's node must not sign it instead.
func endIfRejected(err error) error {
	if e, ok := errors.AsType[*RPCError](err); ok &&
		(e.Code == codeTransactionFailed || (e.Code == codeTransactionRefused && !e.concernsNode())) {
		return final{err}
	}
	return err
}

func is[E error](err error) bool {
	_, ok := errors.AsType[E](err)
	return ok
}
