// Common clinical terms and abbreviations with their everyday wording, which the built-in encoder does not recognise as synonyms. The list
// is model-written, and no clinician has checked it.

/** The expressions of one line mean the same. Each matches at the start of a word. */
const synonyms = [
  'abdom|belly|tummy|stomach',
  'allerg|nkda',
  'ambulat|walk',
  'appendectom|appendicectom|appendix (?:\\w+ )?(?:removed|taken|out)',
  'arthralgi|joint (?:pain|ache)',
  'atrial fibrillation|afib|af\\b',
  'blood pressure|b ?p\\b',
  'cabg|bypass',
  'cad\\b|coronary artery disease',
  'cardiomegal|enlarged (?:heart|cardiac)|(?:heart|cardiac) (?:\\w+ ){0,3}enlarge',
  'ca?esar|c.section',
  'chest|thora[cx]',
  'cholecystectom|gall ?bladder (?:\\w+ )?(?:removed|removal|taken|out|surgery)',
  'copd|chronic obstructive',
  'computed tomograph|cat scan|c ?t\\b',
  'cva|cerebrovascular|stroke',
  'diabet|(?:t[12])?dm\\b',
  'diaphore|sweat',
  'dysphagi|swallow',
  'dyspno?e|sob\\b|short(?:ness)? of breath|breathless|(?:trouble|difficulty) (?:in )?breathing',
  'dysuri|(?:pain|burn)\\w* (?:\\w+ ){1,2}(?:urinat|pee)|painful urinat',
  'e[ck]g|electrocardio',
  'o?edema|swelling|swollen',
  'elevated|increased|raised|high',
  'emesis|vomit|thr[eo]w(?:ing|n)? up',
  'emergency|e ?[dr]\\b',
  'epistaxis|nose ?bleed',
  'erythema|redness',
  'etoh|alcohol|nondrinker|drink',
  'fatigue|tired|exhaust',
  'gerd|gastro.?esophageal|reflux|heartburn',
  'ha?ematochezi|blood in (?:\\w+ )?stool|bloody stool',
  'ha?ematuri|blood in (?:\\w+ )?urine',
  'ha?emoptysis|cough\\w* (?:up )?(?:\\w+ )?blood',
  'heart rate|pulse|hr\\b',
  'htn|hypertens|high (?:blood pressure|b ?p)',
  'hyperinflat|hyperexpan',
  'hyperlipid|hypercholesterol|dyslipid|high cholesterol',
  'hypoinflat|low lung volume|lung volumes are low',
  'hysterectom|(?:uterus|womb) (?:\\w+ )?(?:removed|taken|out)',
  'illicit|recreational|drugs',
  'insomnia|(?:trouble|difficulty) sleeping',
  'intravenous|i ?v\\b',
  'lacerat|cuts?\\b',
  'lumbar|low(?:er)? back',
  'marijuana|cannabis|weed',
  'mass(?:es)?\\b|lump|tumou?r',
  'myalgi|muscle (?:pain|ache)',
  'myocardial|infarction|heart attack|mi\\b',
  'nocturia|urinat\\w* (?:\\w+ ){1,2}night',
  'opaci|consolidat|infiltrat|airspace|densit',
  'pain|ache|hurt|sore|cp\\b',
  'para?esthesi|tingl|pins and needles',
  'prurit|itch',
  'pulmonary|lung|lobe',
  'pulmonary embol|pe\\b',
  'pyrexi|a?febrile|fever',
  'rheumatoid arthritis|r ?a\\b',
  'rhinorrh|runny nose',
  'syncop|faint|pass(?:ed|ing) out',
  'tobacco|nonsmoker|smok|cigar',
  'tonsillectom|tonsils (?:\\w+ )?(?:removed|taken|out)',
].map((expressions) => new RegExp(`\\b(?:${expressions})`, 'gi'));

/** Returns a pattern for the expressions that mean the same as a word, or undefined if the glossary lacks it. */
export const synonymPatternOf = (word: string): RegExp | undefined =>
  synonyms.find((pattern) => word.search(pattern) === 0);

/** Returns the patterns of the expressions in a text that include the character at an offset, such as "breath" in "short of breath". */
export const synonymPatternsAt = (text: string, offset: number): readonly RegExp[] =>
  synonyms.filter((pattern) =>
    [...text.matchAll(pattern)].some(({ 0: { length }, index }) => index <= offset && offset < index + length),
  );
