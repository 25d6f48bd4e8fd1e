// Looks up a user's choices in the table of combinations. It needs neither data nor a model.

import { failureFor, terminalOr } from '../../i18n/failure-messages.ts';
import { sentence, renderMessage, type catalogues } from '../../i18n/sentence.ts';
import { definitionOf, type Choices, type Setting } from './settings.ts';
import { rules, type Reason } from './table.ts';

type Language = keyof typeof catalogues;

/** A rule that applies, with the chosen setting from each of its sides. */
type Refusal = { readonly reason: Reason; readonly settings: readonly Setting[] };

export function refusalsOf(choices: Choices): readonly Refusal[] {
  const isChosen = (setting: Setting): boolean => Boolean(definitionOf(setting).chosenBy(choices));
  return rules.flatMap(({ reason, sides }) => {
    const settings = sides.flatMap((side) => side.find(isChosen) ?? []);
    return settings.length === sides.length ? [{ reason, settings }] : [];
  });
}

export const reasonText = (reason: Reason, language: Language = 'en'): string =>
  renderMessage(sentence(`combinations.${reason}`), language);

/**
 * Returns why the choices are refused, or undefined if they are allowed.
 * @param settings Limits the answer to rules that involve all of them, so that a control is not blocked by an unrelated conflict.
 */
export function whyRefused(choices: Choices, language: Language, ...settings: readonly Setting[]): string | undefined {
  const refusal = refusalsOf(choices).find((one) => settings.every((setting) => one.settings.includes(setting)));
  return refusal && reasonText(refusal.reason, language);
}

/** @throws Failure option-invalid that names the settings and gives the reason. */
export function expectCombination(choices: Choices): void {
  const [refusal] = refusalsOf(choices);
  if (refusal === undefined) return;
  const [one, other] = refusal.settings.map((setting) => definitionOf(setting).chosenBy(choices));
  const within = refusal.settings[2];
  const conflict = `${one} cannot be combined with ${other}${within ? ` in ${definitionOf(within).title}` : ''}`;
  const first = terminalOr(
    `${conflict.replace(/^./, (letter) => letter.toUpperCase())}.`,
    sentence('failures.cannotCombine'),
  );
  throw failureFor('option-invalid', 'both', { first, second: sentence(`combinations.${refusal.reason}`) });
}
