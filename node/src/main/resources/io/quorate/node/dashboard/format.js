// Formats numbers and times for display.

const WHOLE = new Intl.NumberFormat("en");

/** A whole number; one that JavaScript can't hold exactly is marked as such. */
export function whole(number) {
  if (number === undefined) return "–";
  return (Number.isSafeInteger(number) ? "" : "≈ ") + WHOLE.format(number);
}

/** About three significant digits. */
export function short(number) {
  return number >= 100 ? WHOLE.format(Math.round(number)) : number.toFixed(number >= 10 ? 1 : 2);
}

export function millis(time) {
  return time < 1000
    ? `${time >= 100 ? Math.round(time) : time.toFixed(1)} ms`
    : `${(time / 1000).toFixed(time < 10000 ? 2 : 1)} s`;
}

/** A duration as an axis label. */
export function tick(time) {
  if (time === 0) return "0";
  return time < 1000 ? `${Number(time.toPrecision(3))} ms` : `${Number((time / 1000).toPrecision(3))} s`;
}

/** Elapsed time; coarse, so that it does not flicker. */
export function ago(time) {
  return time < 1000 ? "just now" : `${coarse(time)} ago`;
}

/** A duration, rounded down to one unit. */
export function coarse(time) {
  if (time < 60_000) return `${Math.floor(time / 1000)} s`;
  if (time < 3_600_000) return `${Math.floor(time / 60_000)} min`;
  return time < 172_800_000 ? `${Math.floor(time / 3_600_000)} h` : `${Math.floor(time / 86_400_000)} days`;
}

const UNIT_MILLIS = { d: 86_400_000, h: 3_600_000, min: 60_000, s: 1000, ms: 1 };

/** An exact duration, in the largest unit that divides it. */
export function duration(time) {
  const [unit, size] = Object.entries(UNIT_MILLIS).find(([, size]) => time % size === 0);
  return `${whole(time / size)} ${unit}`;
}

/** A block time, to the millisecond. */
export const instant = (blockMillis) => new Date(blockMillis).toISOString().replace("T", " ").replace("Z", " UTC");

/** A block time, to the minute. */
export function time(blockMillis) {
  const date = new Date(blockMillis);
  return Number.isNaN(date.getTime()) ? "never" : `${date.toISOString().slice(0, -8).replace("T", " ")} UTC`;
}

/** The block time at which something ends, and how long that is from now. */
export function deadline(end, now) {
  return `${time(end)} (${end > now ? `in ${coarse(end - now)}` : "passed"})`;
}

/** A constant such as NO_CONSENSUS, as words. */
export function words(constant) {
  return constant.toLowerCase().replaceAll("_", " ");
}

export function bytes(count) {
  const units = ["B", "KB", "MB", "GB", "TB"];
  let power = 0;
  let rest = count;
  while (rest >= 1000 && power < units.length - 1) {
    rest /= 1000;
    power++;
  }
  return `${power === 0 || rest >= 100 ? Math.round(rest) : rest.toFixed(1)} ${units[power]}`;
}

export function count(number, one, more) {
  return `${whole(number)} ${number === 1 ? one : more}`;
}

export function percent(part, all) {
  const share = (100 * part) / all;
  return `${share >= 10 || Number.isInteger(share) ? Math.round(share) : share.toFixed(1)} %`;
}

/** Truncates untrusted text with an ellipsis. */
export function clip(text, maxLength) {
  const letters = Array.from(text);
  return letters.length <= maxLength ? text : `${letters.slice(0, maxLength - 1).join("")}…`;
}

/** A validator's display name. It is untrusted: a validator may choose its own. */
export function label(validator) {
  return validator.name ?? `#${validator.index}`;
}

const MISBEHAVIOURS = { Equivocation: "equivocation", InvalidProposal: "an invalid proposal", Collusion: "collusion" };

/** The kind of a validator's fault, as words within a sentence. */
export const misbehaviour = (reason) => MISBEHAVIOURS[reason] ?? reason;
