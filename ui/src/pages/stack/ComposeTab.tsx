import { FileCode } from "lucide-preact";
import { api, data, type Schemas } from "../../api/client";
import { refresh, useQuery } from "../../api/useQuery";
import { Card, Empty, Loaded } from "../../components/basics";
import { ComposeForm } from "../deploy/ComposeForm";
import type { StackProps } from "./props";

export function ComposeTab({ stack: { name: stack, source, state } }: StackProps) {
  const details = useQuery(
    () => data(api.GET("/v1/stacks/{stack}", { params: { path: { stack } } })),
    refresh.onStacks,
  );
  if (!source || state === "unmanaged")
    return <Empty icon={FileCode} title="A stack that was deployed with docker has no compose file" />;
  return (
    <Card>
      <Loaded query={details}>{(value: Schemas["StackDetails"]) => <ComposeForm deployed={value} />}</Loaded>
    </Card>
  );
}
