// The app words a remedy with its own fields and buttons. No message on its screens names a flag, and none loses its remedy.

import { describe, expect, it } from 'vitest';
import { failures as failuresDe } from '../../../src-enclave/common/i18n/de/failures.ts';
import { failures as failuresEn } from '../../../src-enclave/common/i18n/en/failures.ts';
import { catalogues } from '../../../src-enclave/common/i18n/sentence.ts';
import { de as screensDe } from '../../../src-enclave/common/i18n/de/screens/index.ts';
import { en as screensEn } from '../../../src-enclave/common/i18n/en/screens/index.ts';

function leaves(tree: object, path = ''): readonly (readonly [key: string, text: string])[] {
  return Object.entries(tree).flatMap(([key, value]) =>
    typeof value === 'string' ? [[path + key, value] as const] : leaves(value, `${path}${key}.`),
  );
}

function messagesIn(language: 'en' | 'de', failures: object): ReadonlyMap<string, string> {
  const { notes, remarks, combinations, controls } = catalogues[language];
  return new Map(leaves({ failures, notes, remarks, combinations, controls }));
}

const english = messagesIn('en', failuresEn);
const german = messagesIn('de', failuresDe);
const isForTerminal = (key: string): boolean => key.endsWith('_terminal');
const keys = [...english.keys()].filter((key) => !isForTerminal(key));
const inEnglish = (key: string): string => english.get(key) ?? '';
const inGerman = (key: string): string => german.get(key) ?? '';
const inTerminal = (key: string): string => english.get(`${key}_terminal`) ?? inEnglish(key);
const controlsIn = (text: string): readonly string[] => [...new Set(text.match(/(?<=\$t\()controls\.\w+/g))].toSorted();

const commandLine = /(?<![\w-])--[a-z{]|\bcloister [a-z]|\bthe (?:same )?command\b(?! line)|\bden Befehl\b/;
const verbs =
  'add|ask|change|check|choose|close|confirm|connect|continue|copy|correct|create|define|delete|describe|deselect|download|enter|export|' +
  'finish|free|give|import|increase|install|invite|list|lower|map|move|name|omit|open|pass|reduce|reinstall|remove|restore|resume|' +
  'review|run|save|set|shorten|sign|specify|split|start|stop|tell|tick|train|try|turn|undo|unlock|update|use|wait';
/** Matches a later sentence that begins with an imperative, directly or after a clause such as "To resume,". */
const instruction = new RegExp(`[.}] (?:(?:to|if|for) [^.]*, )?(?:${verbs}) `, 'i');
const germanInstruction = /\p{L}n Sie\b/u;

it.each([
  ['English', inEnglish],
  ['German', inGerman],
])('no %s message of the app names a flag or a command', (_, textOf) => {
  expect(keys.length).toBeGreaterThan(500);
  expect(keys.filter((key) => textOf(key) === '' || commandLine.test(textOf(key)))).toEqual([]);
});

describe('a remedy', () => {
  const withRemedy = keys.filter((key) => key.startsWith('failures.') && instruction.test(inTerminal(key)));

  it('that the terminal gives is also given in the app', () => {
    expect(withRemedy.length).toBeGreaterThan(200);
    expect(withRemedy.filter((key) => !instruction.test(inEnglish(key)))).toEqual([]);
  });

  it('is also given in German', () => {
    expect(withRemedy.filter((key) => !germanInstruction.test(inGerman(key)))).toEqual([]);
  });

  it('refers to the same controls in both languages', () => {
    const differs = (key: string): boolean => String(controlsIn(inEnglish(key))) !== String(controlsIn(inGerman(key)));
    expect(keys.filter(differs)).toEqual([]);
  });

  it('refers in the terminal only to controls that have a flag or a command', () => {
    const lacksFlag = (control: string): boolean => !commandLine.test(inTerminal(control));
    expect(keys.filter((key) => controlsIn(inTerminal(key)).some(lacksFlag))).toEqual([]);
  });
});

it('every wording for the terminal belongs to a message of the app', () => {
  const owners = [...english.keys()].filter(isForTerminal).map((key) => key.replace(/_terminal$/, ''));
  expect(owners.filter((key) => !english.has(key))).toEqual([]);
});

describe('the controls', () => {
  const controls = keys.filter((key) => key.startsWith('controls.'));

  it('are those that the messages refer to', () => {
    expect(new Set(keys.flatMap((key) => controlsIn(inEnglish(key))))).toEqual(new Set(controls));
  });

  it.each(controls)('have the name that a screen gives them: %s', (key) => {
    const onGermanScreens = new Map(leaves(screensDe));
    const germanNames = leaves(screensEn)
      .filter(([, text]) => `“${text}”` === inEnglish(key))
      .map(([place]) => `„${onGermanScreens.get(place)}“`);
    expect(germanNames).toContain(inGerman(key));
  });
});
