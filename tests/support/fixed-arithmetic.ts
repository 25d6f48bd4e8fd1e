// Makes `--arithmetic auto` select float32 on every processor, in this process and in those that it starts. A test of another arithmetic
// names it, and a test of `auto` stubs this variable.

export function fixArithmetic(): void {
  process.env['CLOISTER_CPU_FEATURES'] = 'none';
}
