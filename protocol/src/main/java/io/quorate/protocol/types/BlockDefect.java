package io.quorate.protocol.types;

/**
 * The rules that a block as a whole can break. A block is also invalid if one of its transactions is rejected; it then
 * has the code of that rejection. See consensus.md, Blocks and execution.
 */
public enum BlockDefect implements Rejection.Code {
    /** The header has another protocol version, chain or epoch than expected. */
    WRONG_CONTEXT,
    /**
     * The block does not extend the parent that it must extend, or its height or time does not follow from the
     * parent's.
     */
    WRONG_PARENT,
    /** The header names a proposer who does not lead the view, or is not a validator. */
    WRONG_PROPOSER,
    /** The header names another current or next validator set than the chain has. */
    WRONG_VALIDATOR_SET,
    /** The block was proposed before, and is not one of the blocks that may be proposed again. */
    PROPOSED_AGAIN,
    /** The block has more transactions, operations or bytes than its epoch allows. */
    OVER_LIMITS,
    /** The signature of a transaction is not valid for this chain. */
    INVALID_TRANSACTION_SIGNATURE,
    /** More transactions contain evidence than a block may have. */
    TOO_MUCH_EVIDENCE,
    /** Executing the transactions takes more work than a block may. */
    BLOCK_WORK_EXCEEDED,
    /** A transaction comes before one that it must follow. */
    EARLY_TRANSACTION,
    /** Executing the block gives another state or other results than its header states. */
    WRONG_RESULT,
    /** An ancestor of the block is invalid. */
    INVALID_ANCESTOR
}
