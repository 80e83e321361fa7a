// Succeeds only if Uptime Kuma has a user, and creates one otherwise. The ingress routes only to healthy tasks.
const { readFileSync } = require("node:fs");
const { io } = require("socket.io-client");

// The server drops requests that arrive before it has registered its handlers, hence the retries.
const socket = io("http://127.0.0.1:3001", { transports: ["websocket"], ackTimeout: 3000, retries: 3 });

function fail(message) {
  console.error(message);
  process.exit(1);
}

async function main() {
  if ((await socket.emitWithAck("needSetup")) !== false) {
    const password = readFileSync("/run/secrets/admin_password", "utf8");
    const result = await socket.emitWithAck("setup", "admin", password);
    if (result.ok !== true) fail(`cannot create the admin: ${result.msg}`);
  }
  process.exit(0);
}

setTimeout(fail, 20000, "the server did not respond");
main().catch((error) => fail(error.message));
