import { api, data } from "../../api/client";
import { refresh, useQuery } from "../../api/useQuery";
import { Loaded } from "../../components/basics";
import { isApp } from "../../components/cluster";
import { AppForm } from "../deploy/AppForm";
import { CatalogueEntry } from "../deploy/catalogue";
import type { StackProps } from "./props";

function AppSettings({ stack }: { stack: string }) {
  const app = useQuery(
    () => data(api.GET("/v1/apps/{stack}", { params: { path: { stack } } })),
    refresh.onChange,
  );
  return <Loaded query={app}>{(value) => <AppForm app={value} />}</Loaded>;
}

/** The form that created the stack. It starts again with each new revision. */
export function SettingsTab({ stack }: StackProps) {
  const Form = isApp(stack) ? AppSettings : CatalogueEntry;
  return <Form key={stack.source?.content} stack={stack.name} />;
}
