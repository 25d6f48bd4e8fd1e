#!/usr/bin/env node
// Deployed systemd units and containers name this path, so it must keep starting the command line.

await import('../programs/cli/main.ts');
