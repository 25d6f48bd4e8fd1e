// The project's own lint rules, as a plugin in ESLint's form, which oxlint runs.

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
  readonly source?: Node;
  readonly specifiers?: readonly Node[];
  readonly imported?: Node;
};
type Context = { readonly report: (problem: { readonly node: Node; readonly message: string }) => void };

/** `task`, `plan.data.task`, `card?.task`, `datasetTask`, `task ?? other`. */
function isTask(node: Node | undefined): boolean {
  if (node === undefined) return false;
  if (node.type === 'Identifier') return /^task$|Task$/.test(node.name ?? '');
  return isTask(node.property ?? node.expression ?? (node.operator === '??' ? node.left : undefined));
}

const isText = (node: Node | undefined): boolean => node?.type === 'Literal' && typeof node.value === 'string';

const message =
  'Do not tell tasks apart by their names: ask for what matters (specOf, supports, writes, hasPair in protocol/tasks), or add it to the spec.';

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

export default {
  meta: { name: 'cloister' },
  rules: { 'no-task-literal': noTaskLiteral, 'no-bare-rename': noBareRename },
};
