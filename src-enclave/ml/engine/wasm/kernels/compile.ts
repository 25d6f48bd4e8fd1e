// Compiles a kernel description to a WebAssembly module that threads can run.
//
// V8 merges vectors only in a kernel's first memory, and only if it guards memory with traps instead of explicit bounds checks, so
// Electron's fuse `wasmTrapHandlers` must stay on. It silently skips kernels for which it expects no gain: `node --print-wasm-code` shows
// `ymm` registers for merged vectors, and `xmm` otherwise.

import { setFlagsFromString } from 'node:v8';
import wabt from 'wabt';
import { directKernel, type DirectProduct } from './direct-kernel.ts';
import { panelKernel, type PanelCopy } from './panel-kernel.ts';
import { productKernel, type PanelProduct } from './product-kernel.ts';
import type { RowFormula } from './row-formula.ts';
import { rowKernel } from './row-kernel.ts';
import { softmaxKernel, type TileSoftmax } from './softmax-kernel.ts';
import { wideningKernel, type Widening } from './widening-kernel.ts';

export type KernelDesign = RowFormula | PanelProduct | PanelCopy | Widening | DirectProduct | TileSoftmax;
export type Assemble = (name: string, text: string) => WebAssembly.Module;

/**
 * Enables V8's revectorisation for the whole process, which merges pairs of 128-bit vectors on CPUs with AVX2
 * (src/compiler/turboshaft/wasm-revec-reducer.cc). It doubles the speed and leaves results bit-identical. The flag has one name in V8 13.6
 * and 14.6 and another in 15.6. Versions in between get both, since V8 only prints a line to standard error for an unknown flag.
 */
function enableRevectorisation(): void {
  if (process.arch !== 'x64') return;
  const version = Number.parseFloat(process.versions.v8);
  if (version >= 13.6 && version < 15.6) setFlagsFromString('--experimental-wasm-revectorize');
  if (version > 14.6) setFlagsFromString('--wasm-revectorize');
}

function textOf(design: KernelDesign): string {
  if (design.kind === 'rows') return rowKernel(design);
  if (design.kind === 'widening') return wideningKernel(design);
  if (design.kind === 'direct') return directKernel(design);
  if (design.kind === 'softmax') return softmaxKernel(design);
  return design.kind === 'product' ? productKernel(design) : panelKernel(design);
}

/** wabt supports `multi_memory`, although its type declarations omit it. */
const features = { threads: true, relaxed_simd: true, multi_memory: true };

export async function openAssembler(): Promise<Assemble> {
  const assembler = await wabt();
  enableRevectorisation();
  return (name, text) => {
    const parsed = assembler.parseWat(name, text, features);
    try {
      return new WebAssembly.Module(parsed.toBinary({}).buffer.slice());
    } finally {
      parsed.destroy();
    }
  };
}

export const compileKernel = (assemble: Assemble, design: KernelDesign): WebAssembly.Module =>
  assemble(design.kind, textOf(design));
