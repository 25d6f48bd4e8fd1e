// The window's single client for the app's contract. Features import `api` and `listen` from here rather than using a bridge directly.

import {
  appContract,
  createClient,
  createListen,
  type Bridge,
  type Client,
  type AppContract,
  type Listen,
} from '../../src-main/contract/index.ts';
import { browserBridge } from './bridge.ts';

export type LinkListener = (isConnected: boolean) => void;

const linkListeners = new Set<LinkListener>();
let isLinked = true;

function onLink(isConnected: boolean): void {
  if (isLinked === isConnected) return;
  isLinked = isConnected;
  for (const listener of linkListeners) listener(isConnected);
}

const bridge: Bridge = window.cloister ?? browserBridge(onLink);

export const api: Client<AppContract> = createClient(appContract, bridge);

/** Subscribes to a notification. One that fails validation is dropped, and the next full reload of the state corrects the screen. */
export const listen: Listen<AppContract> = createListen(appContract, bridge, () => {});

/** Subscribes to changes in the connection to the main process. In Electron it is always connected. */
export function listenToLink(listener: LinkListener): () => void {
  linkListeners.add(listener);
  return () => linkListeners.delete(listener);
}
