// Parses and formats network addresses of the form `host:port` or `[::1]:port`.

export type HostPort = { readonly host: string; readonly port: number };

/** Parses an address. Returns null if the text is not a valid `host:port`. */
export function parseHostPort(text: string): HostPort | null {
  const [, bracketed, plain, digits] = /^(?:\[([^\]]+)\]|([^:/\\[\]]+)):(\d{1,5})$/.exec(text.trim()) ?? [];
  const host = bracketed ?? plain;
  const port = Number(digits);
  return host === undefined || port > 65_535 ? null : { host, port };
}

/** True if `host` is the path of a Unix socket or a named pipe, which has no port. */
export const isLocalSocket = (host: string): boolean => /^[/\\]/.test(host);

export function formatHostPort({ host, port }: HostPort): string {
  if (isLocalSocket(host)) return host;
  return `${host.includes(':') ? `[${host}]` : host}:${port}`;
}
