const fs = require("fs");

const hash = fs.readFileSync("/run/secrets/admin_hash", "utf8").trim();

// Node-RED syncs a new file and renames it, but does not sync the directory.
// This does so before the editor gets its response, so that a power cut keeps deployed flows.
function syncBeforeResponse(request, response, next) {
  if (request.method !== "GET") {
    const end = response.end.bind(response);
    response.end = (...args) => {
      const directory = fs.openSync("/data", "r");
      try {
        fs.fsyncSync(directory);
      } finally {
        fs.closeSync(directory);
      }
      return end(...args);
    };
  }
  next();
}

module.exports = {
  httpAdminMiddleware: syncBeforeResponse,
  flowFile: "flows.json",
  flowFilePretty: true,
  adminAuth: {
    type: "credentials",
    users: [{ username: "admin", password: hash, permissions: "*" }],
  },
  httpNodeAuth: process.env.OPEN_ENDPOINTS === "true" ? undefined : { user: "admin", pass: hash },
  functionExternalModules: true,
  telemetry: { enabled: false },
};
