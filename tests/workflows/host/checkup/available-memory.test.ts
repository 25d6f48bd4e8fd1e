import { execFileSync } from 'node:child_process';
import { expect, it, onTestFinished, vi } from 'vitest';
import { availableInContainer } from '../../../../src-enclave/workflows/host/checkup/available-memory.ts';

function limitMemory(limitBytes: number, unusedBytes: number): void {
  vi.spyOn(process, 'constrainedMemory').mockReturnValue(limitBytes);
  vi.spyOn(process, 'availableMemory').mockReturnValue(unusedBytes);
  onTestFinished(() => void vi.restoreAllMocks());
}

it.each([
  ['0::/\n', '/sys/fs/cgroup/memory.stat'],
  ['0::/system.slice/cloister.service\n', '/sys/fs/cgroup/system.slice/cloister.service/memory.stat'],
  ['4:memory:/docker/1f\n0::/\n', '/sys/fs/cgroup/memory/memory.stat'],
])('counts the cached files of the control group %j as available', (groups, statisticsPath) => {
  limitMemory(1e9, 1e8);
  const files = new Map([
    ['/proc/self/cgroup', groups],
    [statisticsPath, 'anon 400000000\ninactive_file 300000000\nactive_file 200000000\ntotal_active_file 200000000\n'],
  ]);
  expect(availableInContainer((path) => files.get(path) ?? '')).toBe(6e8);
});

it.each([0, 2 ** 64])('takes the limit %d for no limit', (limitBytes) => {
  limitMemory(limitBytes, 1e8);
  expect(availableInContainer()).toBe(Infinity);
});

it('warns of a container’s memory limit, however much memory its host has', () => {
  const source = new URL('../../../../src-enclave/workflows/host/checkup/machine-facts.ts', import.meta.url);
  const program = `
    process.constrainedMemory = process.availableMemory = () => 1e8;
    const { memoryFacts } = await import(${JSON.stringify(source)});
    console.log(JSON.stringify(await memoryFacts()));`;
  const printed = execFileSync(process.execPath, ['--input-type=module', '--eval', program], { encoding: 'utf8' });
  expect(JSON.parse(printed)).toEqual({ state: 'caution', freeBytes: 1e8, totalBytes: 1e8 });
});
