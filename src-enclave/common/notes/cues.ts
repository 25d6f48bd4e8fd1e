// The words by which the reader of a note's structure recognises abbreviations, headings and answers, in English, German and Spanish.
// They say where a statement ends. What it means is left to the encoder.

const wordSet = (words: string): ReadonlySet<string> => new Set(words.trim().split(/\s+/));

/** A full stop after one of these does not end a sentence. */
export const abbreviations = wordSet(`
  approx bilat ca cf dr e.g evid fig i.e incl lt mr mrs poss prev prob prof rt st susp vs
  ausschl bzw chron d.h evtl fr ggf hinw inkl li nachw pat re sog u.a v.a z.a z.b z.n
  aprox dcha dcho dra izq izda izdo p.ej sr sra`);

/** A statement does not end with one of these, so the next line continues it. */
export const openEndings = wordSet(`
  a an and any are as at but by denies for from had has have his in is neither no nor not of or showed than that the to was were with without your
  auf bei das der des die ein eine einer für im kein keine keinen mit oder ohne und von zum zur
  con de del el en la las los ni o para por que se sin un una y`);

/** A statement does not begin with one of these in lower case, so it continues the previous line. */
export const openBeginnings = wordSet(`
  and are but is nor of or was were which excluded ruled
  aber oder und wurde wurden ausgeschlossen
  de del fue ni pero que y`);

/** A line of only these words is a heading, even without a colon. */
export const headingWords = wordSet(`
  & active admission advice allergies and assessment background chief clinical complaint complications conclusion consent course current
  ddx diagnoses diagnosis differential discharge discussed dx exam examination explained family fh fhx final findings follow-up for history
  hospital hpi hx illness imp impression indication information investigations list medical medication medications new of past patient
  patients plan pmh pmhx present primary problem problems procedure progress question reason results risks secondary signs social
  summary surgical warning
  allergien anamnese aufklärung befund befunde beurteilung diagnose diagnosen epikrise familienanamnese fragestellung hauptdiagnose
  indikation komplikationen medikation nebendiagnosen procedere risiken sozialanamnese therapie verlauf vorerkrankungen
  actual alergias antecedentes clínico complicaciones conclusión consulta de diagnóstico diagnósticos diferencial enfermedad evolución
  exploración familiares física hallazgos juicio motivo personales principal riesgos tratamiento`);

/** A line with one of these is a statement of its own, even if it is laid out like a heading. */
export const denials = wordSet('nil no none not kein keine nicht ohne sin');

export const yes = 'yes|y|true|present|ja|vorhanden|sí|si|presente|oui';
export const no = 'no|n|false|none|nil|absent|nein|keine|ninguno|ninguna|ausente|non';
export const unknown = 'unknown|unsure|n/a|unbekannt|desconocido';

const verdict =
  'ruled out|excluded|unlikely|confirmed|negative|positive|ausgeschlossen|bestätigt|descartad[oa]|confirmad[oa]';
export const verdictWord = new RegExp(verdict, 'i');
/** A sentence that only gives the verdict on the one before it, such as "This was ruled out by CT". */
export const verdictSentence = new RegExp(
  `^(?:(?:this|it|these|both|dies|diese|esto) (?:[^ ]+ ){1,3}|not )?(?:${verdict})(?:$| (?:by|on|durch|por) )`,
  'i',
);

export const pageNumber =
  /(?:^| )(?:page|seite|p[aá]gina|pág\.) [0-9]+(?: ?(?:of|von|de|sur|di|van|\/) ?[0-9]+|$)|^- ?[0-9]+ ?-$/i;
