import type { Field } from "./fields";

/** Each field has the name of the variable in which the stack keeps it. */
export type Setting = Field & { stored: (value: string) => string; option: (stored: string) => string };

export const LOGIN: Setting = {
  name: "PCCTL_LOGIN",
  label: "Require the cluster's login",
  type: "checkbox",
  stored: (value) => (value === "true" ? "cluster" : "none"),
  option: (stored) => `--auth=${stored}`,
};
