// Implements the hub client's fetch on Electron's network stack. net.fetch cannot be used: with redirect 'manual' it fails at the first
// redirect, and with 'follow' it would send the token wherever a server points. This file depends only on the shape of net.request, so it
// can be tested without Electron.

import { Readable } from 'node:stream';

import { bodyOf } from './response-body.ts';
import type { HubFetch } from './hub-client.ts';

type RequestOptions = {
  readonly url: string;
  readonly redirect: 'manual';
  readonly credentials: 'omit';
  readonly cache: 'no-store';
};

/** The part of Electron.AuthInfo that is used. */
type AuthInfo = { readonly isProxy: boolean; readonly host: string; readonly port: number };
type Login = { readonly name: string; readonly password: string };

/** The part of Electron.ClientRequest that is used. */
type NetRequest = {
  on(event: 'response', listener: (response: NetResponse) => void): unknown;
  on(
    event: 'redirect',
    listener: (statusCode: number, method: string, url: string, headers: Record<string, string[]>) => void,
  ): unknown;
  on(event: 'error', listener: (error: Error) => void): unknown;
  on(event: 'login', listener: (who: AuthInfo, answer: (name?: string, password?: string) => void) => void): unknown;
  setHeader(name: string, value: string): void;
  abort(): void;
  end(): unknown;
};

/** The part of Electron.IncomingMessage that is used. It is also a Readable, although Electron's types do not say so. */
type NetResponse = {
  readonly statusCode: number;
  readonly headers: Record<string, string | string[]>;
};

/**
 * @param request Electron's `net.request`, or that of a session.
 * @param loginFor Returns the credentials for a proxy that requests them, or null if there are none. Servers never receive credentials this
 * way.
 */
export function createNetRequestFetch(
  request: (options: RequestOptions) => NetRequest,
  loginFor: (proxy: AuthInfo) => Promise<Login | null> = async () => null,
): HubFetch {
  return (url, { headers, redirect, credentials, cache, signal }) =>
    new Promise((resolve, reject) => {
      if (signal.aborted) {
        reject(abortError(signal));
        return;
      }
      const outgoing = request({ url, redirect, credentials, cache });
      const onAbort = (): void => {
        outgoing.abort();
        reject(abortError(signal));
      };
      signal.addEventListener('abort', onAbort, { once: true });
      outgoing.on('redirect', (status, _method, target, redirectHeaders) => {
        // The redirect is not followed, so the request ends with an error after this response has been returned.
        resolve(new Response(null, { status, headers: headersOf({ ...redirectHeaders, location: target }) }));
      });
      outgoing.on('response', (response) => {
        if (!(response instanceof Readable)) throw new TypeError('the response is not a readable stream');
        signal.addEventListener('abort', () => response.destroy(abortError(signal)), { once: true });
        resolve(new Response(bodyOf(response), { status: response.statusCode, headers: headersOf(response.headers) }));
      });
      let isAnswered = false;
      outgoing.on('login', (who, answer) => {
        // A second login prompt means that the credentials were wrong. Without credentials, the request ends with status 407.
        const login = who.isProxy && !isAnswered ? loginFor(who) : Promise.resolve(null);
        isAnswered = true;
        void login.then((found) => (found === null ? answer() : answer(found.name, found.password)));
      });
      outgoing.on('error', (error) => {
        signal.removeEventListener('abort', onAbort);
        reject(error);
      });
      for (const [name, value] of Object.entries(headers)) outgoing.setHeader(name, value);
      outgoing.end();
    });
}

function headersOf(values: Readonly<Record<string, string | readonly string[]>>): Headers {
  const headers = new Headers();
  for (const [name, value] of Object.entries(values)) headers.set(name, [value].flat().join(', '));
  return headers;
}

function abortError(signal: AbortSignal): Error {
  const reason: unknown = signal.reason;
  return reason instanceof Error ? reason : new DOMException('The request was stopped.', 'AbortError');
}
