// approvals.md, Tables.
import { create, type DescMessage, type MessageShape } from "@bufbuild/protobuf";
import { toHex } from "../bytes.js";
import { FormatError, messageOf, wellFormed } from "../errors.js";
import { StoredVersionSchema, type StoredVersion, type Version } from "../gen/quorate/approvals_pb.js";
import type { EntryClaim } from "../gen/quorate/wire_pb.js";
import { decodeCanonical } from "../protobuf.js";
import { quoted } from "../quoted.js";
import { versionHash } from "./version.js";

export type HashedVersion = Pick<StoredVersion, "amendment"> & { version: Version };

export function nameKey({ policy, name, amendment }: { policy: string; name: string; amendment: boolean }): string {
  return `${policy}/${amendment ? "amendment" : "request"}/${name}`;
}

/** The entries of a verified receipt. One that the receipt lacks is unknown and not absent, so reading it throws. */
export class ProvenTables {
  readonly #values: Map<string, Uint8Array | undefined>;

  constructor(entries: readonly EntryClaim[]) {
    this.#values = new Map(entries.map(({ kind, name, value }) => [`${kind}/${name}`, value]));
  }

  find<D extends DescMessage>(table: string, key: string, schema: D): MessageShape<D> | undefined {
    const path = `approvals/${table}/${key}`;
    wellFormed(this.#values.has(path), `the receipt lacks the entry ${quoted(key)} of approvals/${table}`);
    const value = this.#values.get(path);
    try {
      return value && decodeCanonical(schema, value);
    } catch (cause) {
      throw new FormatError(`an entry of approvals/${table} is malformed: ${messageOf(cause)}`, { cause });
    }
  }

  /** An absent entry counts as one without fields. */
  get<D extends DescMessage>(table: string, key: string, schema: D): MessageShape<D> {
    return this.find(table, key, schema) ?? create(schema);
  }

  /** The version that has this hash, which is in hex. */
  version(hash: string): HashedVersion {
    const { version, amendment } = this.get("versions", hash, StoredVersionSchema);
    wellFormed(version && versionHash(version) === hash, "a version is missing, or has another hash");
    return { version, amendment };
  }

  /** The versions that lead from an ancestor to its descendant, newest first. Hashes cannot form a cycle. */
  versionsAfter(ancestor: string, descendant: string): HashedVersion[] {
    const versions = [];
    for (let hash = descendant; hash !== ancestor; hash = toHex(versions.at(-1)!.version.previous)) {
      wellFormed(hash !== "", "a version is not related to the pin");
      versions.push(this.version(hash));
    }
    return versions;
  }
}
