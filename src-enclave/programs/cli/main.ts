#!/usr/bin/env node
// The entry point of the `cloister` program. It connects the command line to this process and exits with the command's exit code.

import { guardRows } from '../../security/confinement/row-guard.ts';
import { commandContext } from './command-context.ts';
import { runAndExit } from './own-process.ts';
import { runProgram } from './program.ts';

guardRows();
const argv = process.argv.slice(2);
const context = commandContext();

await runAndExit('running cloister', argv.includes('--json'), async () => await runProgram(argv, context));
