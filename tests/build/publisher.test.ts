// What a package says about its maker and the systems that it runs on.

import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { readPublisher } from '../../build/publisher.ts';

const read = (path: string): Buffer => readFileSync(join(import.meta.dirname, '../..', path));
const config = String(read('electron-builder.yml'));
const maker = { CLOISTER_MAINTAINER: 'Ash Hospital IT <it@ash.example>', CLOISTER_HOMEPAGE: 'https://ash.example/it' };

it('the maintainer and the home page come from the environment, and not from the configuration', () => {
  expect(readPublisher(maker)).toEqual({
    args: ['-c.linux.maintainer=Ash Hospital IT <it@ash.example>', '-c.extraMetadata.homepage=https://ash.example/it'],
    isComplete: true,
  });
  expect(config + String(read('package.json'))).not.toContain('example.org');
});

it.each([{}, { ...maker, CLOISTER_HOMEPAGE: '' }, { ...maker, CLOISTER_MAINTAINER: '' }])(
  'a placeholder is used and reported with %j',
  (environment) => {
    const { args, isComplete } = readPublisher(environment);
    expect([args.join(' '), isComplete]).toEqual([expect.stringContaining('example.org'), false]);
  },
);

it.each([
  ['CLOISTER_MAINTAINER', 'it@ash.example'],
  ['CLOISTER_MAINTAINER', 'Ash\nHospital <it@ash.example>'],
  ['CLOISTER_HOMEPAGE', 'ash.example'],
  ['CLOISTER_HOMEPAGE', 'ftp://ash.example'],
])('%s may not be %j', (name, value) => {
  expect(() => readPublisher({ ...maker, [name]: value })).toThrow(name);
});

it('the AppImage’s menu entry keeps the sandbox', () => {
  expect(config).toMatch(/^appImage:\n(?: {2}#.*\n)* {2}executableArgs: \[\]$/m);
});

it('the minimum version of macOS is that of ONNX Runtime', () => {
  const binary = read('node_modules/onnxruntime-node/bin/napi-v6/darwin/arm64/onnxruntime_binding.node');
  // A 64-bit Mach-O header has 32 bytes. Each load command that follows starts with its type and its size.
  const buildVersionCommand = 0x32;
  let offset = 32;
  while (binary.readUInt32LE(offset) !== buildVersionCommand) offset += binary.readUInt32LE(offset + 4);
  const [minor, major] = binary.subarray(offset + 13, offset + 15);
  expect(config).toContain(`minimumSystemVersion: '${major}.${minor}'`);
});
