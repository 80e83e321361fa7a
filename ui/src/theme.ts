import { effect, signal } from "@preact/signals";

const systemTheme = matchMedia("(prefers-color-scheme: dark)");
const preferred = () => localStorage.getItem("theme") ?? (systemTheme.matches ? "dark" : "light");

export const theme = signal(preferred());
systemTheme.addEventListener("change", () => (theme.value = preferred()));
effect(() => void (document.documentElement.dataset.theme = theme.value));

export function toggleTheme() {
  theme.value = theme.value === "dark" ? "light" : "dark";
  localStorage.setItem("theme", theme.value);
}
