// approvals.md, Versions.
import { create, type MessageInitShape } from "@bufbuild/protobuf";
import { hash, toHex } from "../bytes.js";
import { wellFormed } from "../errors.js";
import { VersionSchema, type Person, type Version } from "../gen/quorate/approvals_pb.js";
import { encode, requireFieldTypes } from "../protobuf.js";
import { decodeKey, type VoterKey } from "./signature.js";
import { checkMemberName, checkName, checkPolicyName, MAX_PERSON_LENGTH } from "./text.js";

export const MAX_DOCUMENT_BYTES = 48 * 1024;
const MAX_PEOPLE = 100;
const MAX_KEYS = 4;

/** A person or a requester, as one version lists them. */
export interface KeyHolder {
  readonly name: string;
  /** The member whose operator key can revoke the keys. */
  readonly member: string;
  readonly keys: readonly VoterKey[];
}

/** A well-formed version of a policy, with its keys decoded. */
export interface PolicyVersion {
  readonly message: Version;
  /** The people of each group, in the order of the message. */
  readonly groups: readonly (readonly KeyHolder[])[];
  readonly requesters: readonly KeyHolder[];
}

/**
 * The hash of a version in hex, which a verifier can hold as the pin of its policy.
 * @throws `FormatError` if the version is malformed
 */
export function policyPin(version: MessageInitShape<typeof VersionSchema>): string {
  requireFieldTypes(VersionSchema, version);
  return versionHash(readVersion(create(VersionSchema, version)).message);
}

export function versionHash(version: Version): string {
  return toHex(hash("quorate.policy.v1", encode(VersionSchema, version)));
}

/** The people, and then the requesters. Somebody who is both occurs twice. */
export function holdersOf({ groups, requesters }: PolicyVersion): KeyHolder[] {
  return [...groups.flat(), ...requesters];
}

export function holds({ keys }: KeyHolder, key: VoterKey): boolean {
  return keys.some(({ text }) => text === key.text);
}

export function readVersion(message: Version): PolicyVersion {
  checkHeader(message);
  const groups = message.groups.map(({ people, member }) => people.map((person) => readHolder(person, member)));
  const requesters = message.requesters.map(({ person, member }) => readHolder(person, member));
  const version = { message, groups, requesters };
  checkNames("a group", message.groups);
  checkNames("a person", groups.flat());
  checkNames("a requester", requesters);
  checkHolders(holdersOf(version));
  checkThresholds(message);
  checkHosts(groups);
  return version;
}

function checkHeader(version: Version): void {
  const { chain, policy, number, previous } = version;
  wellFormed(encode(VersionSchema, version).length <= MAX_DOCUMENT_BYTES, "a version may have at most 48 KiB");
  wellFormed(chain.length === 32, "the chain id of a version must have 32 bytes");
  checkPolicyName(policy);
  wellFormed(number >= 1, "versions are numbered from 1");
  wellFormed(
    previous.length === (number === 1 ? 0 : 32),
    "every version but the first must name the hash of the version before",
  );
}

function readHolder(person: Person | undefined, member: string): KeyHolder {
  wellFormed(person, "a requester has no name and no keys");
  checkMemberName(member);
  return { name: person.name, member, keys: person.keys.map(decodeKey) };
}

function checkNames(what: string, items: readonly { name: string }[]): void {
  wellFormed(
    items.length >= 1 && items.length <= MAX_PEOPLE,
    `a version must list ${what}, and may list at most ${MAX_PEOPLE}`,
  );
  const seen = new Set<string>();
  for (const { name } of items) {
    checkName(what, name, MAX_PERSON_LENGTH);
    wellFormed(!seen.has(name), `${name} is listed twice as ${what}`);
    seen.add(name);
  }
}

/** No person may count twice. */
function checkHolders(holders: KeyHolder[]): void {
  const memberByName = new Map<string, string>();
  const nameByKey = new Map<string, string>();
  for (const { name, member, keys } of holders) {
    const isSameMember = (memberByName.get(name) ?? member) === member;
    wellFormed(isSameMember, `${name} must have the same member as a person and as a requester`);
    memberByName.set(name, member);
    wellFormed(keys.length >= 1 && keys.length <= MAX_KEYS, `${name} must have 1 to ${MAX_KEYS} keys`);
    wellFormed(new Set(keys.map(({ material }) => material)).size === keys.length, `${name} has a key twice`);
    for (const { material, fingerprint } of keys) {
      const other = nameByKey.get(material) ?? name;
      wellFormed(other === name, `the key ${fingerprint} of ${name} is already listed for ${other}`);
      nameByKey.set(material, name);
    }
  }
}

function checkThresholds({ groups, minGroups, amendmentGroups, perGroup }: Version): void {
  wellFormed(minGroups >= 1 && minGroups <= groups.length, "minGroups must be from 1 to the number of groups");
  wellFormed(
    amendmentGroups >= minGroups && amendmentGroups <= groups.length,
    "amendmentGroups must be from minGroups to the number of groups",
  );
  wellFormed(
    perGroup >= 1 && groups.every(({ people }) => people.length >= perGroup),
    "perGroup must be from 1 to the size of the smallest group",
  );
}

/** Whoever serves a passkey's page can have it sign anything, and must not control more than one group. */
function checkHosts(groups: KeyHolder[][]): void {
  const seen = new Set<string>();
  for (const group of groups) {
    for (const host of new Set(group.flatMap(({ keys }) => keys.flatMap(({ passkeyHost }) => passkeyHost ?? [])))) {
      wellFormed(host === "localhost" || !seen.has(host), `the passkeys of two groups rely on the host ${host}`);
      seen.add(host);
    }
  }
}
