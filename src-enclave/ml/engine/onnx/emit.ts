// Converts a tensor graph to an ONNX graph. Operators are lowered to those that the runtime has kernels for, and an addition that follows a
// matrix product is fused into that product.

import { expectDefined } from '../../../common/base/expect.ts';
import { isDirectMl } from '../../../common/options/gpu-providers.ts';
import { reachableNodes, type GraphNode, type Tensor } from '../../tensor/graph.ts';
import { lowerGraph } from '../../tensor/lowering.ts';
import type { Shape } from '../../tensor/operation.ts';
import type { Program } from '../executor.ts';
import { typeOf, type EmittedProgram, type WeightPlacement } from './emitted-program.ts';
import { Emitter, type EmitOptions } from './emitter.ts';
import type { Provider } from './messages.ts';
import type { OnnxValue } from './model-writer.ts';

const fusedKinds: ReadonlySet<string> = new Set(['layerNorm', 'rmsNorm', 'rope']);
/** The operators that stay fused for inference. In training, the backward pass would have to recompute the intermediate values of GELU. */
const fusedInferenceKinds: ReadonlySet<string> = new Set([...fusedKinds, 'gelu']);

/** With integer arithmetic, the GELU gradient also has a fused implementation (scaled-rows.ts). */
const fusedIntegerKinds: ReadonlySet<string> = new Set([...fusedInferenceKinds, 'geluGradient']);

/**
 * `rmsNorm` is not fused on GPUs. On WebGPU, SimplifiedLayerNormalization returns the mean as its second output, where the gradient expects
 * the inverse standard deviation (onnxruntime/core/providers/webgpu/nn/layer_norm.cc, 1.30).
 */
const fusedGpuKinds: ReadonlySet<string> = new Set(['layerNorm', 'rope']);

/**
 * DirectML accepts LayerNormalization only with one output (`QueryLayerNormalization` in ONNX Runtime). Ours has three, so it would run on
 * the CPU, with a copy in each direction.
 */
const fusedDirectMlKinds: ReadonlySet<string> = new Set(['rope']);

function fusedKindsOf(program: Program, hasIntegers: boolean, provider: Provider): ReadonlySet<string> {
  if (hasIntegers) return fusedIntegerKinds;
  if (provider !== 'cpu') return isDirectMl(provider) ? fusedDirectMlKinds : fusedGpuKinds;
  return program.gradients.length > 0 ? fusedKinds : fusedInferenceKinds;
}

/** Lowers, fuses and emits a program. */
export function emitOnnx(program: Program, placement: WeightPlacement, options: EmitOptions): EmittedProgram {
  const named = [...program.outputs];
  const wanted = [...named.map(([, tensor]) => tensor), ...program.gradients];
  const fused = fusedKindsOf(program, options.largestStep !== null, options.provider ?? 'cpu');
  const { graph, outputs } = lowerGraph(program.graph, wanted, fused);
  const nodes = reachableNodes(graph, outputs);
  const emitter = new Emitter(graph, placement, options);
  emitter.countUses(nodes, outputs);

  const results = outputs.map((tensor, index) => ({ tensor, onnxName: `out_${index}`, shape: tensor.shape }));
  const copies = results.map(({ tensor, onnxName }) => emitter.result(tensor, onnxName));

  const absorbedInto = new Map<GraphNode, Tensor>();
  const isAbsorbed = new Set<GraphNode>();
  for (const node of nodes) {
    const product = emitter.absorbed(node);
    if (!product || isAbsorbed.has(product.node)) continue;
    absorbedInto.set(node, product);
    isAbsorbed.add(product.node);
  }
  for (const node of nodes) {
    if (isAbsorbed.has(node)) continue;
    const product = absorbedInto.get(node);
    if (!product) emitter.node(node);
    else {
      const addend = expectDefined(
        node.inputs.find((input) => input !== product),
        'addend',
      );
      emitter.product(product.node, addend, expectDefined(node.outputs[0], 'sum'));
    }
  }

  for (const copy of copies) copy?.();
  const anySize = (shape: Shape): OnnxValue['shape'] => (options.hasFixedSizes ? shape : shape.map(() => null));
  const inputs = emitter.leaves.map((leaf): OnnxValue => ({
    name: leaf.onnxName,
    type: typeOf(leaf),
    shape: leaf.kind === 'weight' || leaf.kind === 'parameter' ? leaf.shape : anySize(leaf.shape),
  }));
  return {
    model: {
      nodes: emitter.nodes,
      inputs,
      outputs: results.map(({ onnxName, shape }) => ({ name: onnxName, type: 'float32', shape: anySize(shape) })),
      initializers: [...emitter.initializers.values()],
    },
    leaves: emitter.leaves,
    outputs: named.map(([name], index) => {
      const { onnxName, shape } = expectDefined(results[index], name);
      return { name, onnxName, shape };
    }),
    gradients: results.slice(named.length).map(({ onnxName, shape }) => ({ onnxName, shape })),
  };
}
