// encodings.md, SSH keys and signatures. SSH libraries disagree about unusual signatures, so none is used.
import { base64Decode, base64Encode } from "@bufbuild/protobuf/wire";
import { p256 } from "@noble/curves/nist.js";
import { bytesToNumberBE } from "@noble/curves/utils.js";
import { sha512 } from "@noble/hashes/sha2.js";
import { requireText } from "./arguments.js";
import { bytesOf, equal, hash, join, sized, uint, viewOf, type Content } from "./bytes.js";
import { FormatError, wellFormed } from "./errors.js";
import { isValidSignature, publicKeyOf, schemeNamed, signWith, type Signer } from "./keys.js";

/** A well-formed OpenSSH public key. Its point need not be on the curve; no signature of such a key is valid. */
export interface SshKey {
  readonly type: string;
  /** The binary form. */
  readonly bytes: Uint8Array;
  readonly point: Uint8Array;
  /** Only a security key has one. */
  readonly application?: string;
  /** The host whose pages can have the key sign, if it is a passkey. */
  readonly passkeyHost?: string;
}

export interface SshSignature {
  readonly key: SshKey;
  readonly namespace: string;
  verifies(namespace: string, message: Content): boolean;
}

const ED25519 = "ssh-ed25519";
const TYPES = [ED25519, "ecdsa-sha2-nistp256", "sk-ssh-ed25519@openssh.com", "sk-ecdsa-sha2-nistp256@openssh.com"];
const MAGIC = "SSHSIG";
const MAX_SIGNATURE_BYTES = 1024;
const USER_PRESENT = 0x01;
const USER_VERIFIED = 0x04;
const HAS_CREDENTIAL = 0x40;
const HAS_EXTENSIONS = 0x80;
const HOST = /^(?=.{1,100}$)(?:[a-z0-9-]+\.)*[a-z][a-z0-9-]*$/;
const KEY_LINE = /^([!-~]+)[ \t]+([A-Za-z0-9+/]+={0,2})(?:[ \t][^\r\n]*)?$/;
const WHITE_SPACE = " \t\r\n";

const string = (content: Content) => sized(content, 4);
const isEcdsa = (type: string) => type.includes("ecdsa");

/** Reads the data types of RFC 4251, section 5. */
class Reader {
  #rest: Uint8Array;

  constructor(
    bytes: Uint8Array,
    readonly subject: string,
  ) {
    this.#rest = bytes;
  }

  require(condition: boolean, problem: string): void {
    wellFormed(condition, `${this.subject} is malformed: ${problem}`);
  }

  bytes(length: number): Uint8Array {
    this.require(length <= this.#rest.length, "it is cut short");
    const bytes = this.#rest.subarray(0, length);
    this.#rest = this.#rest.subarray(length);
    return bytes;
  }

  uint32(): number {
    return viewOf(this.bytes(4)).getUint32(0);
  }

  string(): Uint8Array {
    return this.bytes(this.uint32());
  }

  /** Each byte becomes one character, so that different strings stay different. */
  name(): string {
    return Array.from(this.string(), (byte) => String.fromCharCode(byte)).join("");
  }

  positiveInteger(): bigint {
    const bytes = this.string();
    const [first = 0x80, second = 0] = bytes;
    this.require(first < 0x80, "a number is not positive");
    this.require(first > 0 || second >= 0x80, "a number has a leading zero");
    return bytesToNumberBE(bytes);
  }

  end(): void {
    this.require(this.#rest.length === 0, "other data follows it");
  }
}

function checkType(type: string): void {
  wellFormed(
    TYPES.includes(type),
    "only SSH keys of the types Ed25519 and ECDSA P-256 are accepted, and neither RSA keys nor certificates: create a key with ssh-keygen -t ed25519",
  );
}

export function decodeSshKey(bytes: Uint8Array): SshKey {
  const reader = new Reader(bytes, "the SSH key");
  const type = reader.name();
  checkType(type);
  if (isEcdsa(type)) reader.require(reader.name() === "nistp256", "its curve is not nistp256");
  const point = reader.string();
  reader.require(
    isEcdsa(type) ? point.length === 65 && point[0] === 4 : point.length === 32,
    "its point has another form",
  );
  const application = type.startsWith("sk-") ? reader.name() : undefined;
  const passkeyHost = isEcdsa(type) && HOST.test(application ?? "") ? application : undefined;
  reader.require(
    passkeyHost !== undefined || /^ssh:[ -~]{0,124}$/.test(application ?? "ssh:"),
    "its application is neither one of SSH nor the host name of a passkey",
  );
  reader.end();
  return { type, bytes, point, application, passkeyHost };
}

/**
 * Reads the line of a `.pub` file.
 * @throws {@link FormatError}
 */
export function parseSshKey(line: string): SshKey {
  requireText("the line of an SSH key", line);
  wellFormed(
    !line.includes("PRIVATE KEY-----"),
    "this is a private key: use the public key, whose file ends with .pub",
  );
  const [, type, base64] = KEY_LINE.exec(trim(line)) ?? [];
  wellFormed(
    type && base64,
    'an SSH public key is one line such as "ssh-ed25519 AAAA...", as in a file that ends with .pub',
  );
  checkType(type);
  const key = decodeSshKey(fromBase64(base64, "the SSH key"));
  wellFormed(key.type === type, "the SSH key is malformed: its line names another type than its content");
  return key;
}

/** The SSH form of one of our own Ed25519 keys. */
export function sshKeyOf(ed25519: Uint8Array): SshKey {
  return decodeSshKey(join(string(ED25519), string(ed25519)));
}

/** The line of a `.pub` file, without a comment. */
export function sshKeyLine({ type, bytes }: SshKey): string {
  return `${type} ${base64Encode(bytes)}`;
}

/** The fingerprint as `ssh-keygen -l` prints it. */
export function sshFingerprint({ bytes }: SshKey): string {
  return `SHA256:${base64Encode(hash(bytes), "std_raw")}`;
}

export function decodeSshSignature(bytes: Uint8Array): SshSignature {
  const outer = new Reader(bytes, "the SSH signature");
  outer.require(equal(outer.bytes(MAGIC.length), bytesOf(MAGIC)), "it does not begin with SSHSIG");
  outer.require(outer.uint32() === 1, "its version is not 1");
  const key = decodeSshKey(outer.string());
  outer.require(bytes.length <= MAX_SIGNATURE_BYTES, `it has more than ${MAX_SIGNATURE_BYTES} bytes`);
  const namespace = outer.name();
  outer.require(outer.string().length === 0, "its reserved field is not empty");
  const algorithm = outer.name();
  outer.require(["sha512", "sha256"].includes(algorithm), "its hash algorithm is neither sha512 nor sha256");
  const inner = new Reader(outer.string(), outer.subject);
  outer.end();

  inner.require(inner.name() === (key.passkeyHost ? "webauthn-" : "") + key.type, "its type is not that of its key");
  const signs = isEcdsa(key.type) ? readEcdsa(key, inner) : readEd25519(key, inner);
  const signedBytes = readAuthenticator(key, inner);
  inner.end();
  return {
    key,
    namespace,
    verifies(expected, message) {
      const signed = signedBytes(signedData(namespace, algorithm, message));
      return namespace === expected && signed !== undefined && signs(signed);
    },
  };
}

/** Gives the bytes that the key must have signed for some data, or nothing if it was asked for other data. */
type Authenticator = (data: Uint8Array) => Uint8Array | undefined;

/** Reads what a security key or a browser adds to a signature. */
function readAuthenticator({ application, passkeyHost }: SshKey, inner: Reader): Authenticator {
  if (!application) return (data) => data;
  const flagsAndCounter = inner.bytes(5);
  if (passkeyHost) return readPasskey(passkeyHost, flagsAndCounter, inner);
  wellFormed(
    flagsAndCounter[0]! & USER_PRESENT,
    "the security key signed without being touched: use a key that was not created with no-touch-required",
  );
  return (data) => join(hash(application), flagsAndCounter, hash(data));
}

function readPasskey(host: string, flagsAndCounter: Uint8Array, inner: Reader): Authenticator {
  const has = (flag: number) => (flagsAndCounter[0]! & flag) !== 0;
  const [origin, clientData, extensions] = [inner.name(), inner.string(), inner.string()];
  const hasExtensions = extensions.length > 0;
  inner.require(!has(HAS_CREDENTIAL) && has(HAS_EXTENSIONS) === hasExtensions, "its flags do not match its content");
  wellFormed(has(USER_PRESENT) && has(USER_VERIFIED), "the passkey signed without verifying its user");
  const site = origin.replace(/:[0-9]{1,5}$/, "");
  wellFormed(
    site === `https://${host}` || (host === "localhost" && site === "http://localhost"),
    `the passkey signed for a page that is not at https://${host}`,
  );
  const beginsWith = (text: string) => equal(clientData.subarray(0, text.length), bytesOf(text));
  return (data) => {
    const expected = `{"type":"webauthn.get","challenge":"${base64Encode(data, "url")}","origin":"${origin}"`;
    if (!beginsWith(expected) || beginsWith(`${expected},"crossOrigin":true`)) return undefined;
    return join(hash(host), flagsAndCounter, extensions, hash(clientData));
  };
}

function readEcdsa({ point }: SshKey, inner: Reader): (signed: Uint8Array) => boolean {
  const numbers = new Reader(inner.string(), inner.subject);
  const [r, s] = [numbers.positiveInteger(), numbers.positiveInteger()];
  numbers.end();
  const { ORDER } = p256.Point.Fn;
  return (signed) =>
    r < ORDER && s < ORDER && p256.verify(join(uint(r, 32), uint(s, 32)), signed, point, { lowS: false });
}

function readEd25519({ point }: SshKey, inner: Reader): (signed: Uint8Array) => boolean {
  const value = inner.string();
  inner.require(value.length === 64, "it does not have 64 bytes");
  return (signed) => isValidSignature([schemeNamed("ed25519")], point, signed, value);
}

function signedData(namespace: string, algorithm: string, message: Content): Uint8Array {
  const digest = algorithm === "sha256" ? hash(message) : sha512(bytesOf(message));
  return join(MAGIC, ...[namespace, "", algorithm, digest].map(string));
}

/** The binary form of the signature that `ssh-keygen` would make with this Ed25519 key. */
export async function signAsSsh(signer: Signer, namespace: string, message: Content): Promise<Uint8Array> {
  const signature = join(string(ED25519), string(await signWith(signer, signedData(namespace, "sha512", message))));
  const fields = [sshKeyOf(publicKeyOf(signer)).bytes, namespace, "", "sha512", signature];
  return join(MAGIC, uint(1, 4), ...fields.map(string));
}

/** Base64 between two marker lines, such as those with the label `SSH SIGNATURE`. */
export function armor(label: string, bytes: Uint8Array): string {
  return `-----BEGIN ${label}-----\n${base64Encode(bytes).replace(/.{1,70}/g, "$&\n")}-----END ${label}-----\n`;
}

export function unarmor(label: string, text: string): Uint8Array {
  const [begin, end, trimmed] = [`-----BEGIN ${label}-----`, `-----END ${label}-----`, trim(text)];
  wellFormed(
    trimmed.startsWith(begin) && trimmed.slice(begin.length).endsWith(end),
    `a signature begins with ${begin} and ends with ${end}: give both lines and all between`,
  );
  return fromBase64(trimmed.slice(begin.length, -end.length).replace(/[ \t\r\n]/g, ""), "the signature");
}

/** `String.trim` removes more characters than these four. */
function trim(text: string): string {
  let [from, to] = [0, text.length];
  while (from < to && WHITE_SPACE.includes(text[from]!)) from++;
  while (from < to && WHITE_SPACE.includes(text[to - 1]!)) to--;
  return text.slice(from, to);
}

/** Accepts only the one padded encoding of the bytes. */
function fromBase64(text: string, subject: string): Uint8Array {
  const problem = `${subject} is malformed: it is not base64, or a part of it is missing`;
  let bytes;
  try {
    bytes = base64Decode(text);
  } catch (cause) {
    throw new FormatError(problem, { cause });
  }
  wellFormed(base64Encode(bytes) === text, problem);
  return bytes;
}
