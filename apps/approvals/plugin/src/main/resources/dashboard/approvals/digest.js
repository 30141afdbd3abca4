// A worker that hashes one file in parts, so that neither its size nor the time that it takes affects the page.

// @ts-expect-error: the node serves this library from its jar.
import "./sha256.js";

const PART_BYTES = 4 << 20;

onmessage = async ({ data: file }) => {
  try {
    const hash = globalThis.sha256.create();
    for (let done = 0; done < file.size; done += PART_BYTES) {
      postMessage({ done });
      hash.update(await file.slice(done, done + PART_BYTES).arrayBuffer());
    }
    postMessage({ digest: hash.hex() });
  } catch {
    postMessage({ failed: true });
  }
};
