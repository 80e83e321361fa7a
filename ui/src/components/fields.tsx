import { useId } from "preact/hooks";

export type Values = Record<string, string | undefined>;

export type Field = {
  name: string;
  label: string;
  type?: "text" | "password" | "number" | "email" | "textarea" | "checkbox";
  /** The labels by value. They make the field a drop-down list. */
  options?: Record<string, string>;
  initial?: string;
  required?: boolean;
  placeholder?: string;
  rows?: number;
  hint?: string;
  autocomplete?: string;
  /** The field is shown only while this returns true. */
  when?: (values: Values) => boolean;
};

export const optionsOf = (values: string[]) => Object.fromEntries(values.map((value) => [value, value]));

export const initialValues = (fields: Field[]): Values =>
  Object.fromEntries(
    fields.map((field) => [field.name, field.initial ?? Object.keys(field.options ?? {})[0] ?? ""]),
  );

function Input({
  field,
  value,
  onChange,
}: {
  field: Field;
  value: string;
  onChange: (value: string) => void;
}) {
  const id = useId();
  const { type = "text", options, required, placeholder } = field;
  const common = { id, required, "aria-describedby": field.hint && `${id}-hint` };
  const onInput = (event: { currentTarget: { value: string } }) => onChange(event.currentTarget.value);
  const text = { ...common, value, placeholder, onInput, spellcheck: false, autocapitalize: "off" as const };
  return (
    <div class={`field ${type}`}>
      <label for={id}>{field.label}</label>
      {options ? (
        <select {...common} value={value} onChange={onInput}>
          {Object.entries(options).map(([option, name]) => (
            <option value={option}>{name}</option>
          ))}
        </select>
      ) : type === "textarea" ? (
        <textarea {...text} rows={field.rows ?? 3} />
      ) : type === "checkbox" ? (
        <input
          {...common}
          type="checkbox"
          checked={value === "true"}
          onChange={() => onChange(String(value !== "true"))}
        />
      ) : (
        <input
          {...text}
          type={type as "text"}
          min={type === "number" ? 0 : undefined}
          autocomplete={field.autocomplete ?? (type === "password" ? "new-password" : "off")}
        />
      )}
      {field.hint && <small id={`${id}-hint`}>{field.hint}</small>}
    </div>
  );
}

export function Fields({
  fields,
  values,
  onChange,
}: {
  fields: Field[];
  values: Values;
  onChange: (values: Values) => void;
}) {
  return (
    <>
      {fields
        .filter(({ when }) => when?.(values) ?? true)
        .map((field) => (
          <Input
            key={field.name}
            field={field}
            value={values[field.name] ?? ""}
            onChange={(value) => onChange({ ...values, [field.name]: value })}
          />
        ))}
    </>
  );
}
