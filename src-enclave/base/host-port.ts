// Where something listens on a network, as people write it: `host:port`, `[::1]:port`.

export type HostPort = { readonly host: string; readonly port: number };

/** Null when the text is no such address. */
export function parseHostPort(text: string): HostPort | null {
  const [, bracketed, plain, digits] = /^(?:\[([^\]]+)\]|([^:/\\[\]]+)):(\d{1,5})$/.exec(text.trim()) ?? [];
  const host = bracketed ?? plain;
  const port = Number(digits);
  return host === undefined || port > 65_535 ? null : { host, port };
}

/** A `host` that is the path of a Unix socket or the name of a pipe, and has no port. */
export const isLocalSocket = (host: string): boolean => /^[/\\]/.test(host);

export function formatHostPort({ host, port }: HostPort): string {
  if (isLocalSocket(host)) return host;
  return `${host.includes(':') ? `[${host}]` : host}:${port}`;
}
