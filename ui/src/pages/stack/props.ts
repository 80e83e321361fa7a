import type { Schemas } from "../../api/client";

export type StackProps = { stack: Schemas["StackList.Stack"] };
