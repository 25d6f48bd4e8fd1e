// The project's own lint rules, as a plugin in ESLint's form, which oxlint runs.

import { relative, sep } from 'node:path';
import { refusalOfImport } from './layers.ts';

type Node = {
  readonly type: string;
  readonly name?: string;
  readonly value?: unknown;
  readonly operator?: string;
  readonly left?: Node;
  readonly right?: Node;
  readonly property?: Node;
  readonly expression?: Node;
  readonly discriminant?: Node;
  readonly source?: Node | null;
  readonly specifiers?: readonly Node[];
  readonly imported?: Node;
};
type Context = {
  readonly filename: string;
  readonly report: (problem: { readonly node: Node; readonly message: string }) => void;
};

/** `task`, `plan.data.task`, `card?.task`, `datasetTask`, `task ?? other`. */
function isTask(node: Node | undefined): boolean {
  if (node === undefined) return false;
  if (node.type === 'Identifier') return /^task$|Task$/.test(node.name ?? '');
  return isTask(node.property ?? node.expression ?? (node.operator === '??' ? node.left : undefined));
}

const isText = (node: Node | undefined): boolean => node?.type === 'Literal' && typeof node.value === 'string';

const message =
  'Do not tell tasks apart by their names: ask for what matters (specOf, supports, isGenerative, hasPair in common/schemas/tasks), or add it to the spec.';

const noTaskLiteral = {
  create: (context: Context) => ({
    BinaryExpression(node: Node): void {
      const { left, right, operator = '' } = node;
      if (/^[!=]=/.test(operator) && ((isTask(left) && isText(right)) || (isText(left) && isTask(right))))
        context.report({ node, message });
    },
    SwitchStatement(node: Node): void {
      if (isTask(node.discriminant)) context.report({ node, message });
    },
  }),
};

const noBareRename = {
  create: (context: Context) => ({
    ImportDeclaration({ source, specifiers = [] }: Node): void {
      if (source?.value !== 'node:fs/promises') return;
      for (const node of specifiers.filter(({ imported }) => imported?.name === 'rename'))
        context.report({ node, message: 'Take rename from base/rename.ts: it waits while Windows holds the file.' });
    },
  }),
};

const layers = {
  create(context: Context) {
    const file = relative(`${import.meta.dirname}/..`, context.filename).replaceAll(sep, '/');
    function check({ source }: Node): void {
      if (typeof source?.value !== 'string') return;
      const refusal = refusalOfImport(file, source.value);
      if (refusal !== undefined) context.report({ node: source, message: refusal });
    }
    return {
      ImportDeclaration: check,
      ImportExpression: check,
      ExportNamedDeclaration: check,
      ExportAllDeclaration: check,
    };
  },
};

export default {
  meta: { name: 'cloister' },
  rules: { 'no-task-literal': noTaskLiteral, 'no-bare-rename': noBareRename, layers },
};
