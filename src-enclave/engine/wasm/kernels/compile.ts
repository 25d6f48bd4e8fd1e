// From what a kernel is to do to a module that threads can run.

import { setFlagsFromString } from 'node:v8';
import wabt from 'wabt';
import { panelKernel, type PanelCopy } from './panel-kernel.ts';
import { productKernel, type PanelProduct } from './product-kernel.ts';
import type { RowFormula } from './row-formula.ts';
import { rowKernel } from './row-kernel.ts';

export type KernelDesign = RowFormula | PanelProduct | PanelCopy;
export type CompileKernel = (design: KernelDesign) => WebAssembly.Module;

/**
 * Has V8 join halves of vectors where the processor has AVX2 (src/compiler/turboshaft/wasm-revec-reducer.cc), for the whole process.
 * That changes no bit of a result, and doubles the speed. Before 13.2 the compiler that does it has to be asked for too.
 */
function widenVectors(): void {
  if (process.arch !== 'x64') return;
  const [major = 0, minor = 0] = process.versions.v8.split('.').map(Number);
  if (major === 13 && minor < 2) setFlagsFromString('--turboshaft-wasm --turboshaft-wasm-instruction-selection-staged');
  if (major >= 13) setFlagsFromString('--experimental-wasm-revectorize');
}

function textOf(design: KernelDesign): string {
  if (design.kind === 'rows') return rowKernel(design);
  return design.kind === 'product' ? productKernel(design) : panelKernel(design);
}

export async function openCompiler(): Promise<CompileKernel> {
  const assembler = await wabt();
  widenVectors();
  return (design) => {
    const parsed = assembler.parseWat(design.kind, textOf(design), { threads: true, relaxed_simd: true });
    try {
      return new WebAssembly.Module(parsed.toBinary({}).buffer.slice());
    } finally {
      parsed.destroy();
    }
  };
}
