// Takes the place of src/rpc/proxy.ts in the build for browsers, which apply their own proxy settings.
export function proxyFor() {
  return undefined;
}
