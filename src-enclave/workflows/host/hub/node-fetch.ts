// Implements the hub client's fetch for the command line. Unlike Node's own fetch, it supports what hospital networks need: the proxy from
// HTTPS_PROXY, HTTP_PROXY, ALL_PROXY and NO_PROXY, including its credentials, and the system's certificate authorities.

import { request as requestHttp, type RequestOptions } from 'node:http';
import { request as requestHttps } from 'node:https';

import { HttpsProxyAgent } from 'https-proxy-agent';
import { getProxyForUrl } from 'proxy-from-env';

import { knownAuthorities } from '../known-authorities.ts';
import { bodyOf } from './response-body.ts';
import type { HubFetch } from './hub-client.ts';

/** The statuses that have no body by definition. The Response constructor rejects a body for them. */
const bodiless: ReadonlySet<number> = new Set([204, 205, 304]);

export const nodeFetch: HubFetch = async (address, { headers, signal }) => {
  const url = new URL(address);
  const proxy = getProxyForUrl(address);
  const isSecure = url.protocol === 'https:';
  const options: RequestOptions & { ca?: string[] } = {
    headers,
    signal,
    ...(isSecure ? knownAuthorities() : {}),
    ...(proxy === '' ? {} : { agent: new HttpsProxyAgent(proxy) }),
  };
  return await new Promise((resolve, reject) => {
    const outgoing = (isSecure ? requestHttps : requestHttp)(url, options, (incoming) => {
      const status = incoming.statusCode ?? 502;
      const received = new Headers();
      for (const [name, values] of Object.entries(incoming.headersDistinct))
        for (const value of values ?? []) received.append(name, value);
      const hasBody = !bodiless.has(status);
      if (!hasBody) incoming.resume();
      resolve(new Response(hasBody ? bodyOf(incoming) : null, { status, headers: received }));
    });
    outgoing.on('error', reject);
    outgoing.end();
  });
};
