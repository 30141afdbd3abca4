// An OpenID provider on loopback, which gives the client "shop" long JWTs for any resource. It prints its URL.
// A request for /replace-key withdraws its key, and so ends all earlier JWTs.
import { generateKeyPairSync } from "node:crypto";
import { once } from "node:events";
import { createServer } from "node:http";
import process from "node:process";
import Provider from "oidc-provider";

const server = createServer().listen(0, "127.0.0.1");
await once(server, "listening");
const url = `http://127.0.0.1:${server.address().port}`;

function withNewKey() {
  const { privateKey } = generateKeyPairSync("rsa", { modulusLength: 2048 });
  return new Provider(url, {
    jwks: { keys: [privateKey.export({ format: "jwk" })] },
    clients: [
      {
        client_id: "shop",
        client_secret: "secret",
        token_endpoint_auth_method: "client_secret_post",
        grant_types: ["client_credentials"],
        redirect_uris: [],
        response_types: [],
      },
    ],
    extraTokenClaims: () => ({ groups: Array.from({ length: 200 }, (_, number) => `department-${number}-staff`) }),
    features: {
      clientCredentials: { enabled: true },
      devInteractions: { enabled: false },
      resourceIndicators: {
        enabled: true,
        getResourceServerInfo: (_context, audience) => ({ audience, scope: "", accessTokenFormat: "jwt" }),
      },
    },
  }).callback();
}

let provider = withNewKey();
server.on("request", (request, response) => {
  if (request.url !== "/replace-key") return provider(request, response);
  provider = withNewKey();
  response.end();
});
process.stdout.write(`${url}\n`);
// It ends with the test's process.
process.stdin.on("end", () => process.exit()).resume();
