// The messages between the borrower and the lender of an engine. A program is sent as its ordered list of operations. The lender rebuilds
// the graph from them, which checks every shape.

import { z } from 'zod';
import { Graph, type Tensor } from '../../tensor/graph.ts';
import type { Operation } from '../../tensor/operation.ts';
import type { Program } from '../executor.ts';
import { layOutParameters } from '../parameter-layout.ts';

const floatsSchema = z.custom<Float32Array>((value) => value instanceof Float32Array);
const numbersSchema = z.custom<Float32Array | Int32Array>(
  (value) => value instanceof Float32Array || value instanceof Int32Array,
);
const operationSchema = z.custom<Operation>((value) => typeof value === 'object' && value !== null && 'kind' in value);
/** A tensor reference: the index of its node in the program, and its index among that node's outputs. */
const tensorSchema = z.tuple([z.int().nonnegative(), z.int().nonnegative()]);
type SentTensor = z.infer<typeof tensorSchema>;

const programSchema = z.object({
  nodes: z.array(z.tuple([operationSchema, z.array(tensorSchema)])),
  tables: z.map(z.string(), numbersSchema),
  outputs: z.map(z.string(), tensorSchema),
  parameters: z.array(z.tuple([z.string(), z.array(z.int().nonnegative())])),
  gradients: z.array(tensorSchema),
  isReading: z.boolean().default(false),
});
export type SentProgram = z.infer<typeof programSchema>;

export const engineRequestSchema = z.discriminatedUnion('kind', [
  z.object({ kind: z.literal('compile'), program: programSchema }),
  z.object({
    kind: z.literal('run'),
    program: z.int(),
    inputs: z.map(z.string(), numbersSchema),
    parameters: floatsSchema,
    dropout: z.object({ seed: z.number(), step: z.number() }),
  }),
  z.object({ kind: z.literal('release'), program: z.int() }),
]);
export type EngineRequest = z.infer<typeof engineRequestSchema>;

export const engineAnswerSchema = z.discriminatedUnion('kind', [
  z.object({ kind: z.literal('compiled'), program: z.int() }),
  z.object({ kind: z.literal('ran'), outputs: z.map(z.string(), floatsSchema), gradients: floatsSchema }),
  z.object({ kind: z.literal('released') }),
]);
export type EngineAnswer = z.infer<typeof engineAnswerSchema>;

const sent = ({ node, index }: Tensor): SentTensor => [node.id, index];

export function writeProgram({ graph, outputs, layout, gradients, isReading = false }: Program): SentProgram {
  const tables = graph.nodes.flatMap(({ operation }) =>
    operation.kind === 'constant' ? [[operation.label, graph.table(operation.label)] as const] : [],
  );
  return {
    nodes: graph.nodes.map(({ operation, inputs }) => [operation, inputs.map(sent)]),
    tables: new Map(tables),
    outputs: new Map([...outputs].map(([name, tensor]) => [name, sent(tensor)])),
    parameters: layout.entries.map(({ name, shape }) => [name, [...shape]]),
    gradients: gradients.map(sent),
    isReading,
  };
}

/** Rebuilds a program from a message. @throws RangeError if the program is malformed. */
export function readProgram({ nodes, tables, outputs, parameters, gradients, isReading }: SentProgram): Program {
  const graph = new Graph();
  const made: (readonly Tensor[])[] = [];
  const tensorAt = ([node, index]: SentTensor): Tensor => {
    const tensor = made[node]?.[index];
    if (tensor === undefined) throw new RangeError(`no tensor ${node}.${index}`);
    return tensor;
  };
  for (const [operation, inputs] of nodes) {
    if (operation.kind === 'constant') {
      const values = tables.get(operation.label);
      if (values === undefined) throw new RangeError(`no values for constant ${operation.label}`);
      made.push([graph.constant(operation.label, operation.shape, values)]);
    } else made.push(graph.applyAll(operation, ...inputs.map(tensorAt)));
  }
  return {
    graph,
    outputs: new Map([...outputs].map(([name, tensor]) => [name, tensorAt(tensor)])),
    layout: layOutParameters(parameters),
    gradients: gradients.map(tensorAt),
    isReading,
  };
}
