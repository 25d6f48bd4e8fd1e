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
  readonly callee?: Node;
  readonly arguments?: readonly Node[];
  readonly properties?: readonly Node[];
  readonly key?: Node;

  readonly init?: Node | null;
  readonly consequent?: Node;
  readonly alternate?: Node;
  readonly typeAnnotation?: Node | null;
};
type Scope = {
  readonly set: ReadonlyMap<string, { readonly defs: readonly { readonly name: Node; readonly node: Node }[] }>;
  readonly upper: Scope | null;
};
type Context = {
  readonly filename: string;
  readonly sourceCode: { readonly getScope: (node: Node) => Scope };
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

/** The functions and classes whose second argument is the message of a Failure. */
const takersOfMessages = new Set(['Failure', 'orFail', 'takeFolder', 'withFolderLock']);
const passedOnTexts = new Set(['message', 'reason', 'detail']);

function definitionOf(name: string, scope: Scope | null): { readonly name: Node; readonly node: Node } | undefined {
  return scope === null ? undefined : (scope.set.get(name)?.defs[0] ?? definitionOf(name, scope.upper));
}

/** True for a literal text, for the English message of another error, and for a variable or parameter that holds plain text. */
function isPlainText(node: Node | null | undefined, scope: Scope): boolean {
  if (node === null || node === undefined) return false;
  if (node.type === 'MemberExpression') return passedOnTexts.has(node.property?.name ?? '');
  if (node.type === 'ConditionalExpression')
    return isPlainText(node.consequent, scope) || isPlainText(node.alternate, scope);
  if (node.type !== 'Identifier') return isText(node) || node.type === 'TemplateLiteral' || node.operator === '+';
  const definition = definitionOf(node.name ?? '', scope);
  return (
    definition?.name.typeAnnotation?.typeAnnotation?.type === 'TSStringKeyword' ||
    isPlainText(definition?.node.init, scope)
  );
}

const noLiteralFailure = {
  create(context: Context) {
    function check(node: Node): void {
      const [, text, options] = node.arguments ?? [];
      if (node.callee?.type !== 'Super' && !takersOfMessages.has(node.callee?.name ?? '')) return;
      if (options?.properties?.some(({ key }) => key?.name === 'sentence') === true) return;
      if (isPlainText(text, context.sourceCode.getScope(node)))
        context.report({
          node,
          message:
            'The app cannot translate this message. Take it from the catalogue with failureFor or failureMessage, or with failureFor in code that a server runs.',
        });
    }
    return { NewExpression: check, CallExpression: check };
  },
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
  rules: {
    'no-task-literal': noTaskLiteral,
    'no-bare-rename': noBareRename,
    'no-literal-failure': noLiteralFailure,
    layers,
  },
};
