import { expect, test } from "vitest";
import { bytes, fromBase64, keyValues, pcctl, printable, sentence, toBase64, withoutDigest } from "./format";

test("formats sizes in binary units", () => {
  expect([0, 1023, 1536, 200 * 1024 ** 3].map(bytes)).toEqual(["0 B", "1023 B", "1.5 KiB", "200 GiB"]);
});

test("shows ANSI escapes and direction overrides as text", () => {
  expect(printable("\x1b[31mred\u202e\tx\n")).toBe("\\x1b[31mred\\u202e\tx\n");
});

test("quotes shell metacharacters in a command", () => {
  expect(pcctl("node label", "pi1", "a=$(id) 'b'", false, "", 0)).toBe(
    `pcctl node label pi1 'a=$(id) '\\''b'\\''' 0`,
  );
});

test("keeps the case of a leading node name", () => {
  expect(["pi1 is down", "the disk is full"].map(sentence)).toEqual(["pi1 is down", "The disk is full"]);
});

test("removes a digest only if the image has a tag", () => {
  expect(["nginx:1@sha256:ab", "host:5000/a@sha256:ab"].map(withoutDigest)).toEqual([
    "nginx:1",
    "host:5000/a@sha256:ab",
  ]);
});

test("splits a variable at its first equals sign, and rejects a line without one", () => {
  expect(keyValues("A=b=c\n\nD=")).toEqual({ A: "b=c", D: "" });
  expect(() => keyValues("A=1\nB")).toThrow("line 2");
});

test("encodes text as UTF-8", () => {
  expect(new TextDecoder().decode(fromBase64(toBase64("grün ✓")))).toBe("grün ✓");
});
