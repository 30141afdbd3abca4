// Verifies on a thread of its own, so that a large file does not freeze the page.
import { check } from "./check.js";
import type { Inputs, Reply } from "./messages.js";

const reply = (message: Reply): void => postMessage(message);

addEventListener("message", async ({ data }: MessageEvent<Inputs>) => {
  reply({ verdict: await check(data, (progress) => reply({ progress })) });
});
