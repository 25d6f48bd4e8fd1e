import { expect, it } from 'vitest';
import { listeningAddress } from '../../../src-enclave/federation/server/serve-study.ts';

it.each([
  ['ws://127.0.0.1:7443', '127.0.0.1', 7443],
  ['ws://localhost', 'localhost', 80],
  ['ws://[::1]:7443', '::1', 7443],
  ['wss://study.example.org', '0.0.0.0', 443],
  ['wss://127.example.org', '0.0.0.0', 443],
])('the server of %s listens on %s', (server, host, port) => {
  expect(listeningAddress(server)).toEqual({ host, port });
});
