// Recognises medical terms that are named after a person or a town, so that they are not redacted: "a Bedford splint", "espacio de Bogros",
// "3 Tesla", "Solaraze Gel", "Exzision nach Friedrich". If the thing could belong to a patient ("Jones drain out"), the word is still
// treated as a name.

import { isAmbiguousEponym, isInTermPhrase, isEponymName } from '../gazetteer/named-terms.ts';
import { inList } from '../tagger/lexicon.ts';

const article = /(?<!\p{L})(?:an?|the|positive|negative|modified|standard) $/iu;
const thingBehind =
  /^ (?:splint|brace|collar|cast|sling|bar|frame|lamp|screen|chart|space|boot|balloon|clip|bag|needle|approach|procedure|technique|method|man(?:o?eu)vre|maneuver|repair|osteotomy|incision|flap|suture|sign|test|scale|score|classification|criteria|forceps|clamp|retractor|prosthesis|anastomosis|\p{L}+(?:ectomy|plasty|stomy))s?(?!\p{L})/u;
const thingBefore =
  /(?<!\p{L})(?:(?:espacio|fórmula|tablas|tubo|malla|tinción|medio|gránulos?|colgajo|formule|coloration|lambeau|signo|aguja|maniobra|técnica|pinza|triángulo|ligamento|clasificación|escala|espace|signe|aiguille|man(?:œ|oe)uvre|technique|pince|triangle|ligament|classification|échelle) (?:\p{Ll}+ )?(?:(?:de |d['’])[\p{L}-]+ (?:y|e|et|ou|o) )?(?:de |d['’])|(?:Zeichen|(?:Haut)?schnitt|\p{L}*(?:plastik|technik|methode|klassifikation)) (?:nach|n\.) )$/iu;
/** Matches nouns that are named after people but never belong to one, so no article is needed before the name: "Cook balloon". */
const termBehind =
  /^(?: |-|['’]s )(?:signs?|forceps|balloon|spots?|syndromes?|disease|classification|criteria|triage|hallucinations?|retractor|clamp|manoeuvre|maneuver|Klassifikation|Kriterien|Zeichen|Syndrom|Krankheit|Triage|Ballon|Zange|Schema)(?!\p{L})/u;
/** Matches nouns that can follow either an eponym or a patient's name: "Zi. 3 Müller Katheter gezogen", "Ross tube feeding". */
const thingOrTermBehind =
  /^(?: |-)(?:grades?|scores?|catheter|cannula|stages?|staging|scale|index|needle|tube|Grad|Stadium|Typ|Score|Skala|Katheter|Drainage|Nadel|Sonde|grado|estadio|stade|type|tipo|[IVX]{2,4}[a-cA-C]?)(?!\p{L})/u;
/** Matches a bed or room number. The name after it is a patient's: "Bed 4: Hughes", "Zi. 3 Wolf". */
const bedBefore =
  /(?:Zi|Zimmer|Bett|[Bb]ed|[Rr]oom|Bay|[Ll]it|Ch|[Cc]hambre|[Cc]ama|Hab|[Hh]abitación|Box)\.? ?\d{1,4}[a-z]?[:,.]? $/u;
/**
 * Matches nouns that mark an eponym only if the name has several words. A single word may be a patient's name: "Smith colectomy Friday".
 */
const operationBehind =
  /^ (?:\p{L}*(?:tomy|plasty|ectomie|plastie|plastik)|operation|procedure|sequence|pupils?|murmur|splint|boots|prosthesis)(?!\p{L})/u;
/** Matches a medical noun that introduces an eponym: "balón de Cook", "grade B de Los Angeles", "Triage gelb (Manchester)". */
const termBefore =
  /(?<!\p{L})(?:(?:bal(?:ón|lon(?:net)?)|sonda?e?|drena?je?|pupil(?:a|le)s?|bolsa|dieta|régimen|régime|ejercicios|exercices|collarín|collier|bota|silla|broches?|lame|manchette|épingles|purpura|púrpura|vendaje|bandage|bottines|línea|lesión|lésion|œdème|edema|hematoma|escalas|échelles|drain|catéter|cathéter|forceps|fórceps|spatules|ventosa|clas(?:ificación|sification)|criteri?os|critères|escala|échelle|score|grado|grade|stade|estadio|test|prueba|épreuve|índice|indice|s[íi]ndrome|syndrome|enfermedad|maladie|signe|signo|maniobra|man(?:œ|oe)uvre|hernia|hernie|fractur[ae]|fondo de saco|cul-de-sac|saco|punto|point|hallucinosis|triaje|triage|hallucinations|alucinaciones|manchas?|taches?|quiste|kyste|férula|attelle|puntos?|sutura|suture|resección|plastia|plastie|corset|corsé|prothèse|prótesis|vena|veine|vía|agujero|ampolla|ampoule|ángulo|angle|asa|anse|nervio|nerf|conducto|canal|ganglio|ganglion|músculo|muscle|arteria|artère|criterios) (?:\p{Ll}+ |[A-D\d] )?(?:de |d['’]|tipo |type )|triag\p{L}*[^.\n]{0,20} ?\()$/iu;
/**
 * Matches a procedure or a classification followed by "according to": "Exzision nach Friedrich", "yeyunostomía según Blumgart", "suture
 * selon Kessler".
 */
const operationBefore =
  /(?<!\p{L})(?:\p{L}*(?:tom[iíy]|stom[iíy]|plast|ektomie|ectom[iíy]|raph|raf[ií]a|desis?|odese|resektion|resection|resección|operation|operación|opération|naht|sutur|suture|grad|stadium|score|stufe|klassifikation|classification|clasificación|triage|triaje|typ|type|tipo|stage|débridement|desbridamiento|exzision|excisión|excision|repair|technik|technique|técnica|schema|hernie|hernia|anastomos[ei]s?)\p{Ll}{0,4} (?:[IVX\d]{1,4}[a-c]? )?(?:nach|n\.|según|selon|according to|as per) )$/iu;
/**
 * Matches nouns that cannot belong to a patient. A known eponym after one is a term even if it is also a common name: "volar approach
 * (Henry)".
 */
const kindBefore =
  /(?<!\p{L})(?:approach|sling|splint|incision|classification|tonometry|perimetry|stage|staging|grade|manoeuvre|maneuver|criteria|forceps|retractor|sign|Zugang|Schnitt|Technik|Klassifikation|Schiene|Tonometrie|Perimetrie|Zeichen|Stadium|Einteilung|Lagerung|abordajes?|abords?|spatules?|fórceps|espátulas?|clasificación|criterios?|critères?|maniobras?|man(?:œ|oe)uvres?|signos?|signes?|tonometría|tonométrie|tinción|incisión|tr[ií]ada|triade|cesárea|césarienne|espolón|lámparas?|lampe|cámara|placas?|medio|fórmula|formule|anillo|anneau|perlas|perles|vis|clou|écarteurs?|valves?|espacio|espace|ligamento|ligament|triángulo|triangle|foramen|canal|circle|pouch|fascia|ampulla|lambeaux?|colgajos?|bloqueo|voie|mots|lignes?|pinces?|pinzas?|separador(?:es)?)(?: \p{Ll}+)? (?:of |de |d['’]|tipo |type |nach |n\. |selon |según |\()$/iu;
const kindBehind =
  /^(?:['’]s)? (?:approach|speculum|bougie|blade|circuit|stirrups|bodies|tubercle|triad|formula|tonomet(?:er|ry)|manoeuvre|maneuver|retractor|stain|agar|phenomenon|questionnaire|nomogram|clamps|rules|frail(?:ty)?)(?!\p{L})/u;
/**
 * With `deviceBehind`, matches the words around a named device or technique: "elevated in Bradford sling", "delivered after Neville
 * rotation".
 */
const deviceBefore = /(?<!\p{L})(?:in|into|via|using|through|after|the) $/iu;
const deviceBehind =
  /^(?:['’]s)? (?:sling|splint|frame|brace|collar|traction|incision|lens|hook|rotation|flap|exercises|questions|position)(?!\p{L})/u;
/**
 * Matches German phrases in which "nach" means "according to" rather than a destination: "Lymphdrainage nach Vodder", "rechts nach
 * Shouldice".
 */
const treatmentBefore =
  /(?<!\p{L}|(?:zu[rm]|für|weiteren) )(?:\p{L}*(?:drainage|behandlung|therapie|gymnastik|übung(?:en)?|massage|verband|reparation|versorgung|lagerung|plastik|arthrodese|umstellung|exzision|score|skala|index|risiko|dekubitus|kost|diät|färbung|schuhe?|entspannung|schaft|pfanne|prothese|nagel|zeichen|knoten|röntgen|winkel|einteilung|punkte?)|rechts|links|beidseits) nach $/iu;
/** With `levelBehind`, matches the words around a named grading system: "36 nach Black Klasse II", "by Wagner grade 2". */
const systemBefore = /(?<!\p{L})(?:nach|by|selon|según|par|por) $/iu;
const levelBehind =
  /^ (?:(?:Klasse|Grad|Typ|Stadium|[Cc]lass|[Gg]rade|[Tt]ype|[Ss]tage|[Cc]lase|[Gg]rado|[Tt]ipo|[Ee]stadio|[Cc]lasse|[Ss]tade) [IVX\d]|[IVX]+[a-d]?(?![\p{L}.]))/u;
/** Matches a German verb of transport, which shows that the name is a destination: "mit Drainage nach Wien verlegt". */
const journeyBehind =
  /^ (?:(?:zurück|wieder|heim) ?)?(?:verleg|überwiesen|überstellt|transport|gebracht|geflogen|entlassen|gefahren|gereist|umgezogen)/u;
/** Matches the names of measurement methods: "IOP 11 and 15 by Goldmann", "QTc 431 nach Bazett". */
const methods =
  /^(?:goldmann|schirmer|schi[öø]tz|snellen|cockcroft|bazett|fridericia|friedewald|teichholz|westergren|devereux|haigis|holladay|hadlock|mosteller|amsler|ishihara)$/u;
/** Matches a measured value before a method's name. It excludes times of day, as in "at 11 by Goldmann". */
const valueBefore =
  /(?<![:.h]\d?|(?:at|um|à|las) \d?)\d(?: ?(?:mm ?Hg|mm|ms|%))? (?:\(|(?:by|nach|selon|según|por|par|mit|with|con) )$/u;
/** Matches the preceding item in a list of names: "Bobath, Vojta und ", "Grober et ". */
const namedBefore =
  /(?<=(?:^|[ (]))([\p{Lu}][\p{L}-]+)(?:, | (?:und|and|et|y|e|&) |, (?:and|und) )(?:de |d['’]|nach )?$/u;

/** Matches the ending of a German compound with an eponym: "Douglas-Raum", "Manchester-Triage". */
const compound =
  /-(?:Raum|Zugang|Schraube|Draht|Handgriff|Regel|Läsion|Drüsen?|Faszie|Spatel|Agar|Retraktor|Sperrer|Spekulum|Pessar|Spange|Rahmen|Extension|Korsett|Ödem|Struma|Neurom|Tonometrie|Perimetrie|Pupille|Tubulus|Karzinom|Bündel|Knötchen|Pinzette|Schere|Meißel|Kürette|Implantat|Klappe|Gleichung|Lösung|Einteilung|Therapie|Übung(?:en)?|Triage|Syndrom|Zeichen|Klassifikation|Score|Skala|Test|Katheter|Drainage|Ballon|Schiene|Plastik|Naht|Operation|OP|Schnitt|Grad|Typ|Stadium|Krankheit|Kriterien|Manöver|Index|Anastomose|Knoten|Körperchen|Zellen?|Hernie|Fraktur|Lappen|Prothese|Linse|Färbung|Nadel|Zange|Klemme|Haken|Tubus|Kanüle|Sonde|Schema|Protokoll|Formel|Technik|Methode|Verfahren|Lagerung|Virus|Reflex|Phänomen|Lymphom|Tumor|Sarkom|Zyste|Anämie|Demenz|Epilepsie|Chorea|Neuropathie|Thyreoiditis|Ulkus|Divertikel|Stent|Shunt|Pouch|Dreieck|Linie|Winkel|Kanal|Gips|Verband|Orthese|Osteotomie|Resektion|Exzision|Anomalie|Halluzinationen|Flecken?|Abszess|Lähmung|Kontraktur|Ganglion)s?$/u;
/** Matches an age or a date of birth after a name, which shows that a person is meant: "Charles Bonnet, 71". */
const personBehind = /^,? ?(?:\(?\d|\*|\(?(?:geb|né|born|nac|d\.?o\.?b))/iu;
const robot = /(?<!\p{L})da Vinci$/iu;
const fieldStrength = /\d[ -]?Tesla$/u;

const dosageForm =
  'gel|salbe|creme|tabletten|tropfen|kapseln|saft|spray|cream|ointment|tablets|drops|capsules|pommade|crème|comprimés|gouttes|sirop|collyre|crema|pomada|comprimidos|gotas|jarabe|colirio';
const dosageFormAlone = new RegExp(`^(?:${dosageForm})$`, 'u');
const dosageFormBehind = new RegExp(String.raw`^ (?:${dosageForm})(?!\p{L})`, 'iu');
const dosageFormBefore = new RegExp(String.raw`(?<!\p{L})(?:${dosageForm}) $`, 'iu');

/** True if the lower-case word is a dosage form, such as "gel" or "tablets". */
export const isDosageForm = (key: string): boolean => dosageFormAlone.test(key);

/** Strips a trailing list of eponyms: "Behandlung nach Bobath, Vojta und " becomes "Behandlung nach ". */
function withoutNamed(before: string): string {
  const named = namedBefore.exec(before);
  if (named === null || !isEponymName((named[1] ?? '').toLowerCase())) return before;
  return withoutNamed(before.slice(0, named.index));
}

/** True if the surrounding words show that the name is used as part of a medical term. */
function isOfTerm(name: string, textBefore: string, behind: string, listed: number): boolean {
  if (compound.test(name)) return true;
  if (!isEponymName(name.toLowerCase()) || bedBefore.test(textBefore) || journeyBehind.test(behind)) return false;
  const before = withoutNamed(textBefore);
  if (termBehind.test(behind) || kindBehind.test(behind)) return true;
  if (deviceBefore.test(before) && deviceBehind.test(behind)) return true;
  if ([operationBefore, kindBefore, treatmentBefore].some((pattern) => pattern.test(before))) return true;
  if (systemBefore.test(before) && levelBehind.test(behind)) return true;
  if (methods.test(name.toLowerCase()) && valueBefore.test(before)) return true;
  if (name.includes(' '))
    return termBefore.test(before) || thingOrTermBehind.test(behind) || operationBehind.test(behind);
  // A given name here refers to a person: "Le score de Robert est bon".
  if ((listed & inList.given) === 0 && termBefore.test(before)) return true;
  return (listed & (inList.given | inList.family)) === 0 && thingOrTermBehind.test(behind);
}

/**
 * True if the name from `start` to `end` denotes a medical thing rather than a person or a place.
 * @param listed The word's bit mask from `listsOf`.
 */
export function isNamedThing(text: string, start: number, end: number, listed: number): boolean {
  // The tagger may have tagged only the second word of "Los Angeles".
  if (text.slice(Math.max(0, start - 5), start) === ' Los ') return isNamedThing(text, start - 4, end, listed);
  const before = text.slice(Math.max(0, start - 60), start);
  const behind = text.slice(end, end + 18);
  // The tagger may have tagged only the first word of "Marcus Gunn".
  const next = /^ \p{Lu}\p{L}+/u.exec(behind)?.[0];
  if (next !== undefined && isAmbiguousEponym(text.slice(start, end) + next))
    return isNamedThing(text, start, end + next.length, listed);
  const withBefore = text.slice(Math.max(0, start - 4), end);
  const name = text.slice(start, end);
  return (
    (isInTermPhrase(text, start + name.lastIndexOf(' ') + 1, end) && !personBehind.test(behind)) ||
    isOfTerm(name, before, behind, listed) ||
    // A given name here refers to a person: "La technique de Chloé est bonne".
    ((listed & inList.given) === 0 && thingBefore.test(before)) ||
    // "Solaraze Gel" is a drug, but "Müller Tabletten gegeben" names a patient.
    ((listed & (inList.given | inList.family)) === 0 &&
      (dosageFormBehind.test(behind) || dosageFormBefore.test(before))) ||
    (article.test(before) && thingBehind.test(behind)) ||
    robot.test(withBefore) ||
    fieldStrength.test(withBefore)
  );
}
