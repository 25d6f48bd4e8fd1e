// The message channel between an enclave process and its parent, over Electron's parent port or Node's IPC channel. It only carries JSON
// values; calls and replies are built on top of it.

import { packedMessagesVariable, packMessage, unpackMessage } from './packed-messages.ts';

export type EnclavePort = {
  send(message: unknown): void;
  onMessage(listener: (message: unknown) => void): void;
  onClose(listener: () => void): void;
};

type ParentPort = {
  on(event: 'message' | 'close', listener: (event: unknown) => void): unknown;
  postMessage(message: unknown): void;
};

function isParentPort(value: unknown): value is ParentPort {
  return (
    typeof value === 'object' &&
    value !== null &&
    'on' in value &&
    typeof value.on === 'function' &&
    'postMessage' in value &&
    typeof value.postMessage === 'function'
  );
}

/** Returns the port to the parent process, or null if no parent is connected. */
export function openParentPort(): EnclavePort | null {
  const parentPort: unknown = Reflect.get(process, 'parentPort');
  if (isParentPort(parentPort)) return utilityPort(parentPort);
  if (process.send === undefined || !process.connected) return null;
  const isPacked = packedMessagesVariable in process.env;
  return {
    send: (message) => {
      // Send errors are ignored, because the `disconnect` event reports that the parent has gone.
      if (process.connected)
        process.send?.(isPacked ? packMessage(message) : message, undefined, undefined, () => undefined);
    },
    onMessage: (listener) => process.on('message', (message) => listener(isPacked ? unpackMessage(message) : message)),
    onClose: (listener) => process.on('disconnect', listener),
  };
}

function utilityPort(port: ParentPort): EnclavePort {
  return {
    send: (message) => port.postMessage(message),
    onMessage: (listener) =>
      port.on('message', (event) => {
        listener(typeof event === 'object' && event !== null && 'data' in event ? event.data : undefined);
      }),
    onClose: (listener) => port.on('close', listener),
  };
}
