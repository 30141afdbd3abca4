// What the page and its worker send each other.

/** The form. A field that was left empty is "". */
export interface Inputs {
  genesis: File;
  file: File;
  chainId: string;
  trusted: string;
  log: string;
  from: string;
  to: string;
}

/** An entry of a log, as printable text. */
export interface Row {
  index: string;
  time: string;
  member: string;
  data: string;
  /** Its id, key and headers. */
  labels: string[];
}

/** The entries that are shown at once, from the index `first` on. `rows` is JSON, which a browser can keep on disk. */
export interface Sheet {
  first: bigint;
  rows: Blob;
}

export interface Verdict {
  /** A `qualified` file is genuine, but says no or is of a development chain. `unchecked` says nothing about the file. */
  kind: "proven" | "qualified" | "refused" | "unchecked";
  title: string;
  statement: string;
  /** What the statement means, or what to do about it. */
  remarks: string[];
  /** What is not proven. */
  limits?: string[];
  facts?: [name: string, value: string][];
  /** The sender and calls of a transaction. */
  lines?: string[];
  sheets?: Sheet[];
}

/** `progress` is the share of the file that was read. */
export type Reply = { progress: number } | { verdict: Verdict };
