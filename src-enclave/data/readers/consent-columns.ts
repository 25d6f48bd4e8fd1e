// Recognises the columns that record a patient's consent to research, and what their cells say. A heading counts only if it mentions
// research or says nothing else, so that a clinical column such as `consent_to_surgery` or `alcohol_withdrawal` does not.

import type { CellMeaning } from '../../common/schemas/datasets/consent-reading.ts';

export type ConsentDecision = 'agreed' | 'refused' | 'unclear';

export type ConsentReader = (cell: string) => ConsentDecision;

/** Joins patterns, which are separated by white space, into one alternative. They are in lower case and without accents. */
const anyOf = (patterns: string): string => `(?:${patterns.trim().split(/\s+/).join('|')})`;

const consent = anyOf(`
  e?consent(?:ed|s)? opt(?:ed)?in permission agreed?s?(?=to)
  einwilligung(?:en|s)? eingewilligt einverstae?ndnis einverstanden zustimmungs? zugestimmt (?:general)?konsent
  consentement consentimi?ento consenso toestemming samty[ck]ke suostumus zgoda souhlas согласие 同意`);
const refusal = anyOf(`
  opt(?:ed)?out ndoo withdr(?:awn|awal|aw|ew) revo(?:ked|cation) refus(?:ed|al|e)? declined denied object(?:ion|ed) dissent(?:ed)?
  widerruf(?:en|s)? widerspruchs? widersprochen abgelehnt ablehnung verweigert zurue?ckgezogen
  opposition retrait retire revoque oposicion revoca(?:do|cion|to)? revogado retirado rechaz(?:o|ado) recusado
  opposizione ritirato rifiut(?:o|ato) negato bezwaar ingetrokken geweigerd отказ 拒绝 撤回`);
const research = anyOf(`
  research study trial secondary participat(?:e|ion) forschungs? studien? teilnahme datennutzung
  recherche etude investigacion estudio ricerca pesquisa onderzoek forskning 研究`);
const negation = anyOf('no not non without kein keine nicht ohne sans pas sin senza geen 不 未');
const date = anyOf('date dt at on datum am fecha');
const neutral = anyOf(String.raw`
  v?\d{1,4} patients? pat pt participant subject informed broad general national nhs gdpr data use usage sharing share processing ai ml training
  status state flag ind indicator code value type decision yn yesno jn janein bool current valid active written verbal enroll?ment
  given give gave obtained signed provided granted received recorded has have is was did does the to for of from in
  patienten daten nutzung verarbeitung schutz dsgvo mii erklae?rung erteilt vorhanden liegt vor unterschrieben schriftliche zur der fue?r gegen
  eclaire statut signe a la de du informad[oa] informato firmado estado paciente paziente del para al alla voor gegeven 知情 是否 患者 书`);

const maxHeadingLength = 150;
const hasConsent = new RegExp(consent);
const hasRefusal = new RegExp(refusal);
const hasResearch = new RegExp(research);
/** Matches a heading that consists only of such words. The limit on their number bounds the backtracking. */
const onlyWords = (...kinds: readonly string[]): RegExp => new RegExp(`^(?:${kinds.join('|')}){1,12}$`);
const plainHeading = onlyWords(consent, refusal, research, neutral);
const datedHeading = onlyWords(consent, refusal, research, neutral, date);
const negated = new RegExp(`^${negation}(?=${research}?(?:${consent}|${refusal}))`);
/** These words make a heading one about the consent form, or about something other than the use of the patient's data. */
const otherSubject =
  /date|datum|version|complete|timestamp|copy|witness|contact|kontakt|drug|sleep|swallow|sample|tissue|genetic/;

const yes = /^(?:1|x|✓|y|yes|t|true|checked|j|ja|wahr|o|oui|vrai|s|si|sim|tak|kylla|ano|да|是)(?: |$)/;
const no =
  /^(?:0|n(?! a$)|no|not|f|false|unchecked|nein|nicht|keine?|falsch|non|faux|nao|ne[eij]?|nie|ei|нет|否)(?: |$)/;
const granted = /^(?:given|granted|obtained|signed|active|valid|permit|accepted|erteilt|vorhanden|liegt vor)/;
const noObjection = /^(?:not withdrawn|not opted out|no objection|non opposition|kein widerspruch|nicht widerrufen)$/;
const notGranted =
  /^(?:deny|decline|disagreed?)|\b(?:rejected|inactive|expired|abgelaufen|not|nicht|pas|sin|sans)\b|^[不未]/;
const notAnswered =
  /\b(?:pending|awaiting|unknown|unclear|missing|requested|partial|only|except|ausstehend|offen|unbekannt|fehlt|teilweise|nur|attente|pendiente)\b/;

const wordsOf = (text: string): string =>
  text
    .normalize('NFKD')
    .replaceAll(/\p{M}/gu, '')
    .toLowerCase()
    .replaceAll(/[^\p{L}\d✓]+/gu, ' ')
    .trim();
const isDate = (words: string): boolean => /(?:19|20)\d\d|^\d\d? \w+ \d\d$/.test(words);
const joined = (words: string): string => words.replaceAll(' ', '');
/** True for "withdrawn" or "opted out", but not for "not withdrawn". */
const saysRefused = (words: string): boolean => hasRefusal.test(joined(words)) && !negated.test(joined(words));

function readConsent(cell: string): ConsentDecision {
  const words = wordsOf(cell);
  if (noObjection.test(words)) return 'agreed';
  // In a column of 1 and 2, one of the codes means no, and it is usually 2.
  if (hasRefusal.test(joined(words)) || no.test(words) || notGranted.test(words) || /^2(?: 0)?$/.test(words))
    return 'refused';
  return yes.test(words) || isDate(words) || granted.test(words) || hasConsent.test(joined(words))
    ? 'agreed'
    : 'unclear';
}

/** Reads an opt-out column, in which a yes or a date is a refusal, and an empty cell is none. */
function readOptOut(cell: string): ConsentDecision {
  const words = wordsOf(cell);
  if (no.test(words) || /^(?:|none|n ?a|nan|nat|null|opt(?:ed)? in)$/.test(words)) return 'agreed';
  return yes.test(words) || saysRefused(words) || isDate(words) ? 'refused' : 'unclear';
}

/** Reads a column such as `study_status`, in which only an explicit withdrawal counts. */
const readStatus = (cell: string): ConsentDecision => (saysRefused(wordsOf(cell)) ? 'refused' : 'agreed');

/** Returns the reader for a column's cells, or null if its heading is not about consent to research. */
export function consentReaderFor(heading: string): ConsentReader | null {
  // REDCap exports one column for each box of a checkbox field, and only the box for "yes" says whether the patient agreed.
  if (/___(?!1$|yes$)|\(choice=(?:no|nein)/i.test(heading)) return null;
  const whole = joined(wordsOf(heading.replace(/^(?:meta|metadata|attributes)\.|___.*|\(.*\)/gi, '')));
  if (whole.length > maxHeadingLength) return null;
  if (/^(?:study|studien|research|enroll?ment|participa(?:nt|tion)|teilnahme)status$/.test(whole)) return readStatus;
  const name = whole.replace(negated, '');
  const isNegated = name !== whole;
  if (hasRefusal.test(name)) {
    if (!datedHeading.test(name)) return null;
    return isNegated ? readConsent : readOptOut;
  }
  const isAboutResearch = plainHeading.test(name) || (hasResearch.test(name) && !otherSubject.test(name));
  if (!hasConsent.test(name) || !isAboutResearch) return null;
  return isNegated ? readOptOut : readConsent;
}

/** True if the column records who agreed, so that an empty cell is no consent. */
export const isOptInHeading = (heading: string): boolean => consentReaderFor(heading) === readConsent;

export const statesRefusal = (cell: string): boolean => saysRefused(wordsOf(cell));

/** True for the date of a consent, such as `consent_date` or `Einwilligungsdatum`, but not for its end or its withdrawal. */
export function isConsentDateHeading(heading: string): boolean {
  const name = joined(wordsOf(heading));
  if (name.length > maxHeadingLength || !hasConsent.test(name) || hasRefusal.test(name)) return false;
  return datedHeading.test(name) && !plainHeading.test(name) && !/valid|todate|dateto/.test(name);
}

/** Returns the function that proposes what a cell of this column means. A column with an unknown heading is read as a consent column. */
export function meaningProposer(heading: string): (cell: string) => CellMeaning {
  const read = consentReaderFor(heading) ?? (statesRefusal(heading) ? readOptOut : readConsent);
  return (cell) => {
    const words = wordsOf(cell);
    if (/^(?:|n ?a|nan|nat|null)$/.test(words) && !/[^\w\s/.-]/.test(cell)) return 'none';
    // A negative number is usually a code for a missing value.
    const isOpen = notAnswered.test(words) || /^-\d/.test(cell);
    const decision = read(cell);
    if (decision === 'agreed' && read !== readConsent) return 'none';
    if (decision === 'agreed' && !isOpen) return 'consented';
    return decision === 'refused' ? 'refused' : 'undecided';
  };
}
