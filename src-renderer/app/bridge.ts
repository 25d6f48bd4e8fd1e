// The transport to the main process. In Electron, the preload script puts a bridge on `window`. In a browser, calls go to the browser shell
// over HTTP and notifications arrive as server-sent events. Messages are validated by the layer above.

import type { Bridge } from '../../src-main/contract/index.ts';

declare global {
  // eslint-disable-next-line typescript/consistent-type-definitions
  interface Window {
    /** Set by Electron's preload script. It is absent in a browser. */
    readonly cloister?: Bridge;
    /**
     * Set by Electron's preload script. It exchanges a file dropped on the window for an opaque handle, which calls take instead of a path.
     */
    readonly cloisterFiles?: { readonly ticket: (file: File) => Promise<unknown> };
  }
}

/** The delay before reconnecting when EventSource has given up, because the shell refused the stream (not signed in, or too many tabs). */
const retryMs = 3000;

/** The calls sent with `keepalive`, so that the user's last input is saved even if the page is closed. */
const outlivesPage: ReadonlySet<string> = new Set(['imports.keepForms']);

/** Makes one call to the browser shell, sending `null` for no input. It never rejects: a network error becomes a failed reply. */
export async function callBrowserShell(name: string, input: unknown): Promise<unknown> {
  try {
    const body = JSON.stringify(input ?? null);
    const response = await fetch(`/call/${encodeURIComponent(name)}`, {
      method: 'POST',
      headers: { 'content-type': 'application/json' },
      body,
      // Browsers allow at most 64 KiB of keepalive request bodies (Fetch standard, "inflight keepalive bytes").
      keepalive: outlivesPage.has(name) && body.length < 30_000,
    });
    return await response.json();
  } catch {
    return { ok: false, code: 'shell-disconnected', detail: 'The program behind this page does not answer.' };
  }
}

/**
 * Creates a bridge that sends calls by POST and receives notifications by EventSource. Calls wait until the stream has opened or been
 * refused, so that no notification is missed after the first read.
 * @param onLink Called when the connection is established or lost. After a reconnection, all state must be reloaded.
 */
export function browserBridge(onLink: (isConnected: boolean) => void): Bridge {
  const listeners = new Set<(name: string, payload: unknown) => void>();

  const receive = ({ data }: MessageEvent<string>): void => {
    const message: unknown = JSON.parse(data);
    if (typeof message !== 'object' || message === null || !('name' in message) || typeof message.name !== 'string')
      return;
    const payload = 'payload' in message ? message.payload : undefined;
    for (const listener of listeners) listener(message.name, payload);
  };
  const connect = (onTried: () => void): void => {
    const source = new EventSource('/events');
    source.addEventListener('open', () => {
      onLink(true);
      onTried();
    });
    source.addEventListener('error', () => {
      onLink(false);
      onTried();
      if (source.readyState === EventSource.CLOSED) window.setTimeout(() => connect(() => {}), retryMs);
    });
    source.addEventListener('message', receive);
  };
  const tried = new Promise<void>(connect);

  return {
    call: async (name, input) => {
      await tried;
      return await callBrowserShell(name, input);
    },
    listen: (listener) => {
      listeners.add(listener);
      return () => listeners.delete(listener);
    },
  };
}
