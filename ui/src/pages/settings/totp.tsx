import { encode } from "uqr";
import { api } from "../../api/client";
import { status } from "../../api/live";
import type { Action } from "../../components/actions";
import { pcctl } from "../../format";

function QrCode({ text }: { text: string }) {
  const { data, size } = encode(text, { border: 4 });
  const path = data.flatMap((row, y) => row.map((dark, x) => (dark ? `M${x} ${y}h1v1h-1z` : ""))).join("");
  return (
    <svg class="qr" role="img" aria-label="The key as a QR code" viewBox={`0 0 ${size} ${size}`}>
      <path d={path} />
    </svg>
  );
}

export function enableTotp(user: string): Action {
  const secret = Array.from(
    crypto.getRandomValues(new Uint8Array(32)),
    (byte) => "ABCDEFGHIJKLMNOPQRSTUVWXYZ234567"[byte % 32],
  ).join("");
  const issuer = status.value?.cluster ?? location.hostname;
  return {
    title: "Turn on one-time codes",
    confirm: "Turn on",
    description: (
      <>
        Scan this with an authenticator app, or enter the key <code>{secret}</code>.
        <QrCode
          text={`otpauth://totp/${issuer}:${encodeURIComponent(user)}?secret=${secret}&issuer=${issuer}`}
        />
        If you lose the device, run <code>pcctl ui</code> on a node to log in. Your other sessions end.
      </>
    ),
    fields: [{ name: "code", label: "Code from the app", required: true, autocomplete: "one-time-code" }],
    command: () => pcctl("user totp", user),
    run: ({ code = "" }) =>
      api
        .PUT("/v1/users/{user}/totp", { params: { path: { user } }, body: { secret, code } })
        .then(() => "One-time codes are on."),
  };
}

export const disableTotp = (user: string, isOwn = false): Action => ({
  title: `Turn off one-time codes for ${user}`,
  confirm: "Turn off",
  loses: "The password alone is then enough to log in.",
  fields: isOwn
    ? [{ name: "code", label: "Code from the app", required: true, autocomplete: "one-time-code" }]
    : [],
  command: () => pcctl("user totp", user, "--off", isOwn && "--code", isOwn && "CODE"),
  run: ({ code }) =>
    api
      .DELETE("/v1/users/{user}/totp", { params: { path: { user }, query: { code } } })
      .then(() => "One-time codes are off."),
});
