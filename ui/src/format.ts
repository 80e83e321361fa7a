const UNITS = ["B", "KiB", "MiB", "GiB", "TiB"];

export function bytes(value: number): string {
  const power = Math.min(Math.floor(Math.log2(Math.max(value, 1)) / 10), UNITS.length - 1);
  const scaled = value / 1024 ** power;
  return `${scaled.toFixed(power === 0 || scaled >= 100 ? 0 : 1)} ${UNITS[power]}`;
}

export const percent = (part: number, total: number) => (total > 0 ? Math.round((100 * part) / total) : 0);

export function duration(seconds: number): string {
  if (seconds < 60) return `${Math.max(0, Math.floor(seconds))}s`;
  if (seconds < 3600) return `${Math.floor(seconds / 60)}m`;
  if (seconds < 2 * 86400) return `${Math.floor(seconds / 3600)}h`;
  return `${Math.floor(seconds / 86400)}d`;
}

export const plural = (count: number, noun: string) => `${count} ${noun}${count === 1 ? "" : "s"}`;

/** Turns an enum constant such as "rolled-back" into "Rolled back". */
export const label = (constant: string) =>
  constant.charAt(0).toUpperCase() + constant.slice(1).replaceAll("-", " ");

/** Starts a message of the API with a capital letter, unless it starts with a name such as "pi1". */
export const sentence = (text: string) => text.replace(/^[a-z](?=[a-z]*,? )/, (first) => first.toUpperCase());

/** Makes control characters visible, including ANSI escapes and those that reverse the text's direction. */
export function printable(text: string): string {
  return text.replace(/[\x00-\x08\x0b-\x1f\x7f-\x9f\u202a-\u202e\u2066-\u2069]/g, (character) => {
    const code = character.charCodeAt(0).toString(16);
    return code.length > 2 ? `\\u${code}` : `\\x${code.padStart(2, "0")}`;
  });
}

export const withoutDigest = (image: string) => image.replace(/(:[^/@]+)@sha256:.*$/, "$1");

/** Returns a pcctl command line that is safe to paste into a shell. Empty arguments are omitted. */
export function pcctl(words: string, ...args: (string | number | false | undefined)[]): string {
  const quote = (arg: string) => (/^[\w@%+=:,./-]+$/.test(arg) ? arg : `'${arg.replaceAll("'", `'\\''`)}'`);
  const present = args.filter((arg) => arg || arg === 0).map((arg) => quote(printable(String(arg))));
  return ["pcctl", words, ...present].join(" ");
}

export const lines = (text = "") => text.split(/\r?\n/).filter((line) => line.trim());

/** Parses lines of the form NAME=VALUE. */
export function keyValues(text = ""): Record<string, string> {
  return Object.fromEntries(
    lines(text).map((line, index) => {
      const separator = line.indexOf("=");
      if (separator < 1) throw new Error(`line ${index + 1} must have the form NAME=VALUE`);
      return [line.slice(0, separator).trim(), line.slice(separator + 1)];
    }),
  );
}

export function toBase64(data: string | Uint8Array): string {
  const raw = typeof data === "string" ? new TextEncoder().encode(data) : data;
  return btoa(Array.from(raw, (byte) => String.fromCharCode(byte)).join(""));
}

export const fromBase64 = (text: string) =>
  Uint8Array.from(atob(text), (character) => character.charCodeAt(0));

/** Turns a setting such as GITEA_SSH_PORT of the stack gitea into "SSH port". */
export const settingLabel = (name: string, stack: string) =>
  label(
    name
      .toLowerCase()
      .replaceAll("_", "-")
      .replace(new RegExp(`^${stack}-`), ""),
  ).replace(/\b(ssh|url|smtp|dns|db|mqtt|tls)\b/gi, (word) => word.toUpperCase());
