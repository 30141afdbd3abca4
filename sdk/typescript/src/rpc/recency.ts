import type { Header } from "../consensus.js";
import { check } from "../errors.js";

/** Call this when a verified read begins. The result refuses a proven block that is too old for that read. */
export function recencyCheck(
  minHeight = 0n,
  maxAgeMillis = 300_000n,
): (block: Pick<Header, "height" | "timeMillis">) => void {
  const oldest = BigInt(Date.now()) - maxAgeMillis;
  return ({ height, timeMillis }) => {
    check("age", height >= minHeight, `it is of block ${height}, which is below ${minHeight}: ask another node`);
    check(
      "age",
      timeMillis >= oldest,
      `it is over ${maxAgeMillis} ms old: ask another node, or check this machine's clock`,
    );
  };
}
