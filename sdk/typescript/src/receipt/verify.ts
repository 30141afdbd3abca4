// receipts.md, Verification. The order of the checks is part of the specification.
import { requireBigInt, requireBytes, requireId, requireType } from "../arguments.js";
import { equal, toHex } from "../bytes.js";
import { isQuorum, validatorsHash, VoteKind, voteMessage, type Header, type Validator } from "../consensus.js";
import { check, wellFormed } from "../errors.js";
import { requireGenesis, type Genesis } from "../genesis.js";
import { isValidSignature, schemeNamed, type Scheme } from "../keys.js";
import { checkClaim } from "./claims.js";
import { readReceipt, type Claim, type Step } from "./form.js";
import { EXPORT_LINE } from "./range.js";

/** A block that the caller knows to be final. It keeps former validators from forging receipts. */
export type Pin = Pick<Header, "height" | "id">;

/** What was true after `block`. A node may prove an old state, so check the height or time where that matters. */
export type Proven<T> = T & { block: Header };

export const OTHER_CHAIN = "it is of another chain: check the genesis file";

interface Trusted {
  header: Pick<Header, "height" | "epoch" | "validatorsHash" | "nextValidatorsHash">;
  set: readonly Validator[];
}

/** Reads a pin that is written as `HEIGHT:ID`. */
export function parsePin(text: string): Pin {
  const [, height, id] = /^([1-9][0-9]{0,17}):([0-9a-fA-F]{64})$/.exec(String(text).trim()) ?? [];
  wellFormed(height && id, "write a pin as HEIGHT:ID, with the block's id in 64 hex digits");
  return { height: BigInt(height), id: id.toLowerCase() };
}

export function requirePin(pin: Pin): void {
  requireType(typeof pin === "object" && pin !== null, "the pin", pin, "the result of parsePin, or a header");
  requireBigInt("the height of the pin", pin.height);
  requireId("the id of the pin", pin.id);
}

/**
 * Verifies a receipt, **whatever it is about**. Prefer `verifyKey` and its siblings, which also check
 * that the claim is the one you asked for.
 * @throws `ReceiptRefusedError`, or `UnsupportedSchemeError` if the chain uses Falcon
 */
export function verifyAnyReceipt(genesis: Genesis, receipt: Uint8Array, pin?: Pin): Proven<{ claim: Claim }> {
  requireGenesis(genesis);
  if (pin !== undefined) requirePin(pin);
  const schemes = genesis.schemes.map(schemeNamed);
  requireBytes("the receipt", receipt);
  const isExport = equal(receipt.subarray(0, EXPORT_LINE.length), EXPORT_LINE);
  wellFormed(!isExport, "this is an exported log, and not a receipt: use verifyExport");
  const { checkpoint, steps, descent, claim, sealIsCorrect } = readReceipt(receipt);
  const isPinned = (header: Header) => header.height === pin?.height && header.id === pin.id;

  const headers = [...(checkpoint ? [checkpoint.header] : []), ...steps.map((step) => step.header), ...descent];
  for (const { chain, version } of headers) {
    check("chain", chain === genesis.chainId, OTHER_CHAIN);
    check("chain", version === 1, `a header has version ${version}: upgrade this client`);
  }
  if (checkpoint) {
    check(
      "start",
      isPinned(checkpoint.header),
      "its first block is not pinned: fetch it again, or pass the pin it was fetched with",
    );
    check("set", validatorsHash(checkpoint.set) === checkpoint.header.validatorsHash, "the checkpoint has a wrong set");
  }
  let trusted = checkpoint ?? trustedAtGenesis(genesis);
  for (const step of steps) {
    checkStep(step, trusted, schemes);
    trusted = step;
  }
  const certified = steps.at(-1)!.header;
  for (const [i, header] of descent.entries()) {
    check("descent", header.id === (descent[i + 1] ?? certified).parent, "a header is not the parent of the next");
  }
  if (pin) {
    check("checkpoint", headers.some(isPinned), "it lacks the pinned block: fetch it again with that pin");
    const pinned = descent.find(isPinned);
    const isSameSet = !pinned || pinned.nextValidatorsHash === certified.validatorsHash;
    check("checkpoint", isSameSet, "the pinned block does not name the validators that signed");
  }
  const block = descent[0] ?? certified;
  checkClaim(claim, block, schemes);
  check("seal", sealIsCorrect, "it is damaged: fetch it again");
  return { block, claim };
}

function trustedAtGenesis({ validators }: Genesis): Trusted {
  const hash = validatorsHash(validators);
  return { header: { height: 0n, epoch: 0n, validatorsHash: hash, nextValidatorsHash: hash }, set: validators };
}

function checkStep(step: Step, trusted: Trusted, schemes: Scheme[]): void {
  const { header, set, subject, signatures } = step;
  const previous = trusted.header;
  const block = `block ${header.height}`;
  check("order", header.height > previous.height && header.epoch >= previous.epoch, `${block} is out of order`);

  const isOfBlock = toHex(subject.block) === header.id && subject.epoch === header.epoch;
  check("certificate", subject.kind === VoteKind.FINALIZE && isOfBlock, `the certificate does not finalize ${block}`);
  check("set", validatorsHash(set) === header.validatorsHash, `${block} has a wrong set`);
  check("quorum", step.setSize === set.length, `the certificate of ${block} is for a set of another size`);

  const signers = step.signerIndexes.map((i) => set[i]!);
  check("quorum", isQuorum(signers, set), `the signers of ${block} are no quorum`);

  const follows =
    (header.epoch === previous.epoch && header.validatorsHash === previous.validatorsHash) ||
    (header.epoch === previous.epoch + 1n && header.validatorsHash === previous.nextValidatorsHash) ||
    isQuorum(signers, trusted.set);
  check("trust", follows, `the validators of ${block} do not follow from trusted ones`);

  const message = voteMessage(header.chain, subject);
  for (const [i, { key }] of signers.entries()) {
    check("signatures", isValidSignature(schemes, key, message, signatures[i]!), `a vote for ${block} is invalid`);
  }
}
