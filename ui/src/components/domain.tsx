import { api, type Schemas } from "../api/client";
import { status } from "../api/live";
import { pcctl } from "../format";
import type { Action } from "./actions";
import type { Values } from "./fields";
import { specChange } from "./plans";

const domainOf = ({ domain = "" }: Values) => domain.trim().toLowerCase();
const isDuckDns = (values: Values) => domainOf(values).endsWith(".duckdns.org");
const providerOf = (values: Values) => (isDuckDns(values) ? "duckdns" : values.provider);
const hasProvider = (values: Values) => !!providerOf(values);
const isRfc2136 = (values: Values) => providerOf(values) === "rfc2136";
const given = (text?: string) => text?.trim() || undefined;

function provider(values: Values): Schemas["SetDomainRequest"]["provider"] {
  switch (providerOf(values)) {
    case "duckdns":
      return { kind: "duck-dns" };
    case "cloudflare":
      return { kind: "cloudflare" };
    case "digitalocean":
      return { kind: "digital-ocean" };
    case "rfc2136":
      return { kind: "rfc2136", server: values.server!, key: values.key!, algorithm: "hmac-sha256" };
  }
}

/** Omits the values of hidden fields. Applying the plan confirms the records that it overwrites. */
const request = (values: Values): Schemas["SetDomainRequest"] => ({
  domain: domainOf(values),
  email: given(values.email),
  vip: given(values.vip),
  overwrite: true,
  ...(hasProvider(values) && {
    provider: provider(values),
    zone: isDuckDns(values) ? undefined : given(values.zone),
    credential: given(values.token),
    address: given(values.address) as Schemas["SetDomainRequest"]["address"],
  }),
});

export const setDomain = (hasRecords: boolean, domain?: string, email?: string): Action => ({
  title: "Set the domain and certificates",
  description:
    "If you have no domain, register a free name at duckdns.org. With a DNS provider, no port needs to be open.",
  confirm: "Apply",
  fields: [
    { name: "domain", label: "Domain", required: true, initial: domain, placeholder: "myhome.duckdns.org" },
    {
      name: "provider",
      label: "DNS provider",
      options: { "": "None", cloudflare: "Cloudflare", digitalocean: "DigitalOcean", rfc2136: "RFC 2136" },
      hint: "Without a provider, point the subdomains at your router, and forward ports 80 and 443 to the cluster.",
      when: (values) => !isDuckDns(values),
    },
    {
      name: "zone",
      label: "Zone",
      hint: "Leave it empty if it is the last two labels of the domain.",
      when: (values) => hasProvider(values) && !isDuckDns(values),
    },
    { name: "server", label: "Name server", required: true, placeholder: "192.168.1.5", when: isRfc2136 },
    { name: "key", label: "Name of the hmac-sha256 key", required: true, when: isRfc2136 },
    { name: "token", label: "Token", type: "password", hint: "It is stored as a secret.", when: hasProvider },
    {
      name: "address",
      label: "Reachable from",
      options: {
        ...(hasRecords && { "": "Unchanged" }),
        lan: "Your LAN",
        public: "The internet, through your router",
      },
      when: hasProvider,
    },
    {
      name: "email",
      label: "E-mail address",
      type: "email",
      initial: email,
      hint: "With an address, you accept the terms of Let's Encrypt and get trusted certificates.",
    },
    {
      name: "vip",
      label: "Floating address",
      hint: "A free IPv4 address of the LAN, outside the router's DHCP range.",
      when: () => status.value!.nodes.length > 1 && !status.value!.vip,
    },
  ],
  command(values) {
    const { domain, zone, email, vip, address } = request(values);
    const server = isRfc2136(values) ? { server: values.server, key: values.key } : {};
    const options = { provider: !isDuckDns(values) && values.provider, zone, ...server, email, vip, address };
    return pcctl(
      "cluster domain",
      domain,
      ...Object.entries(options).map(([name, value]) => value && `--${name}=${value}`),
    );
  },
  ...specChange((query, values) => api.PUT("/v1/spec/domain", { params: { query }, body: request(values) })),
});
