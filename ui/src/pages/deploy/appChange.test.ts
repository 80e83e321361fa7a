import { expect, test } from "vitest";
import { toChange, toOptions } from "./appChange";

const APP = {
  image: "blog:1",
  domains: "a.example.org",
  port: "80",
  users: "anna",
  env: "A=1\nB=2",
  secretEnv: "KEY=",
  publish: "53:53/udp",
  memory: "1G",
};
const options = (edits: object) => toOptions(toChange(APP, { ...APP, ...edits }));

test("keeps secret values and logins that the user does not touch", () => {
  expect(options({})).toEqual([]);
  expect(options({ domains: "b.example.org" })).toEqual([
    "--domain-rm=a.example.org",
    "--domain=b.example.org",
  ]);
});

test("removes what the user deletes", () => {
  expect(options({ env: "A=3", secretEnv: "", publish: "", memory: "" })).toEqual([
    "--publish-rm=53/udp",
    "--env-rm=B",
    "--env-rm=KEY",
    "--env=A=3",
    "--memory=0",
  ]);
});

test("gives the password only to a new user", () => {
  expect(toChange(APP, { ...APP, users: "anna bob", password: "x" }).logins).toEqual({
    add: ["bob:x"],
    remove: [],
  });
  expect(() => options({ users: "anna bob" })).toThrow("bob");
});
