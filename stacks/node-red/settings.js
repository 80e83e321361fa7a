const hash = require("fs").readFileSync("/run/secrets/admin_hash", "utf8").trim();

module.exports = {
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
