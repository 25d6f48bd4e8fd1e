import { existsSync, readFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { dirname, join, relative, resolve, sep } from 'node:path';
import { fileURLToPath } from 'node:url';
import { describe, expect, it } from 'vitest';

const root = resolve(import.meta.dirname, '../..');
const entries = [
  'src-enclave/programs/desktop/client-enclave.ts',
  'src-enclave/programs/hospital/hospital-process.ts',
  'src-enclave/programs/office/office-link-process.ts',
  'src-enclave/programs/support/marks-process.ts',
  'src-enclave/programs/support/row-worker.ts',
  'src-enclave/ml/engine/onnx/worker.ts',
  'src-enclave/ml/engine/wasm/worker.ts',
];
const forbidden =
  /^(node:)?(net|http|https|http2|tls|dgram|dns|dns\/promises|cluster|inspector|child_process)$|^(undici|ws|node-fetch|axios|got|electron)$/;
// `Buffer.from('…')` is no import, and neither is that of a WebAssembly module's memory.
const specifiers = /(?<!\.|\(module \()\b(?:from|import|require)\s*\(?\s*(['"])([^'"\n]+)\1/g;

/** The keystore's loader runs `ldd --version` where it cannot tell otherwise which C library the system has. */
const allowed: ReadonlySet<string> = new Set(['@napi-rs/keyring child_process']);

/** A process tries whether it is confined, and a shielded run speaks to its accelerator over a socket. */
const tryingConfinement = ['dgram', 'net'].map(
  (name) => `src-enclave/security/confinement/network-self-test.ts imports node:${name}`,
);
const toAccelerator = ['net', 'tls'].map(
  (name) => `src-enclave/ml/engine/shielded/accelerator.ts imports node:${name}`,
);
const ofBoth = ['src-enclave/programs/support/confined.ts imports electron', ...tryingConfinement, ...toAccelerator];
const connecting: Readonly<Record<string, readonly string[]>> = {
  'src-enclave/programs/desktop/client-enclave.ts': ofBoth,
  // The office opens the study's model with the hospitals' code, but is never given an accelerator.
  'src-enclave/programs/office/office-link-process.ts': toAccelerator,
  'src-enclave/programs/support/marks-process.ts': tryingConfinement,
  // HTTP and TLS of a study on Flower run over the relay's pipe; they open no socket (docs/flower.md).
  'src-enclave/programs/hospital/hospital-process.ts': [
    ...ofBoth,
    'src-enclave/federation/flower/http-over-pipe.ts imports node:http',
    'src-enclave/federation/flower/http-over-pipe.ts imports node:tls',
    'src-enclave/workflows/host/known-authorities.ts imports node:tls',
  ],
};

/** TensorFlow.js holds code that could connect. It is loaded where a person asks for that engine, or no other works: docs/hardware.md. */
const onRequest = join(root, 'src-enclave/ml/engine/tfjs/load-library.ts');

/** Imported in a module, also on demand. */
function importsOf(file: string): readonly string[] {
  const code = readFileSync(file, 'utf8')
    .replaceAll(/^\s*(\/\/|\*).*$/gm, '')
    // Types are gone when it runs.
    .replaceAll(/^import type [^;]*;$/gm, '');
  return [...code.matchAll(specifiers)].map(([, , name = '']) => name);
}

/** All modules of ours that an entry can load, with what each imports. */
function graphOf(entry: string): ReadonlyMap<string, readonly string[]> {
  const found = new Map<string, readonly string[]>();
  const waiting = [join(root, entry)];
  for (const file of waiting) {
    if (found.has(file)) continue;
    const imports = importsOf(file);
    found.set(file, imports);
    waiting.push(...imports.filter((name) => name.startsWith('.')).map((name) => resolve(dirname(file), name)));
  }
  return found;
}

/** What an import of a package loads first; some have no entry for `require`. */
function entryOf(name: string, require: NodeJS.Require): string {
  try {
    return require.resolve(name);
  } catch {
    return fileURLToPath(import.meta.resolve(name));
  }
}

const graphs = entries.map((entry) => [entry, graphOf(entry)] as const);

describe.each(graphs)('%s', (process, graph) => {
  it('reaches no module that opens connections', () => {
    const uses = [...graph].flatMap(([file, imports]) =>
      imports
        .filter((name) => forbidden.test(name))
        .map((name) => `${relative(root, file).replaceAll(sep, '/')} imports ${name}`),
    );
    expect(graph.size).toBeGreaterThan(3);
    expect(uses.toSorted()).toEqual((connecting[process] ?? []).toSorted());
  });

  it('calls no global that opens connections', () => {
    const calls = [...graph.keys()].filter((file) =>
      /(?<![.\w])(fetch\s*\(|new (WebSocket|XMLHttpRequest|EventSource)\b)/.test(readFileSync(file, 'utf8')),
    );
    expect(calls.map((file) => relative(root, file))).toEqual([]);
  });

  it('uses packages that open none either', () => {
    const require = createRequire(join(root, 'package.json'));
    const imported = [...graph].flatMap(([file, imports]) => (file === onRequest ? [] : imports));
    expect(imported.filter((name) => name.startsWith('@tensorflow/'))).toEqual([]);
    const packages = [...new Set(imported)].filter((name) => /^(?!node:|electron$)[a-z@]/.test(name));
    const offending: string[] = [];
    for (const name of packages) {
      const entry = entryOf(name, require);
      const waiting = [entry];
      const seen = new Set<string>();
      for (const file of waiting) {
        if (seen.has(file) || !/\.(c|m)?js$/.test(file)) continue;
        seen.add(file);
        for (const used of importsOf(file)) {
          if (allowed.has(`${name} ${used}`)) continue;
          if (forbidden.test(used)) offending.push(`${name}: ${relative(root, file)} imports ${used}`);
          else if (used.startsWith('.')) {
            const target = resolve(dirname(file), used);
            const path = [target, `${target}.js`, `${target}.cjs`, join(target, 'index.js')].find(
              (one) => existsSync(one) && /\.(c|m)?js$/.test(one),
            );
            if (path !== undefined) waiting.push(path);
          }
        }
      }
    }
    expect(packages.length).toBeGreaterThan(0);
    expect(offending).toEqual([]);
  });
});
