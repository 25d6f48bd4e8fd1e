declare module 'proxy-from-env' {
  /** Returns the proxy for a URL according to the usual environment variables, or an empty string if there is none. */
  export function getProxyForUrl(url: string): string;
}
