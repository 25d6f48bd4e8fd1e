// Hand-written lists of eponyms in addition to those in ./medical-words.ts, and of words that the name lists contain although they are not
// names. The tagger was trained without them; they are only used to reject a name or a town that has been found.

import { furtherEponyms, jointEponyms } from './eponyms.ts';
import { isEponym, wordSet } from './medical-words.ts';

const phrasesOf = (text: string): readonly string[] => text.trim().split(/\|\s*/u);

/** Multi-word terms in lower case, with hyphens and apostrophes replaced by spaces. */
const phrases = phrasesOf(`${jointEponyms.trim().replaceAll(/\s+/gu, '|').replaceAll('-', ' ')}|
campbell de morgan|wolff parkinson white|lown ganong levine|argyll robertson|holmes adie|gilles de la tourette|guillain barré|
guillain barre|charcot marie tooth|brown séquard|brown sequard|dandy walker|arnold chiari|tolosa hunt|parry romberg|klippel feil|
klippel trenaunay|klippel trénaunay|sturge weber|von hippel|hippel lindau|rendu osler|osler weber|henoch schönlein|schönlein henoch|
churg strauss|kimmelstiel wilson|zollinger ellison|mallory weiss|peutz jeghers|plummer vinson|dubin johnson|crigler najjar|budd chiari|
gilbert meulengracht|muir torre|birt hogg|li fraumeni|von willebrand|willebrand jürgens|bernard soulier|wiskott aldrich|chediak higashi|
diamond blackfan|prader willi|cornelia de lange|smith magenis|smith lemli|rubinstein taybi|beckwith wiedemann|ellis van creveld|
ehlers danlos|loeys dietz|hailey hailey|melkersson rosenthal|paget schroetter|paget von schroetter|osgood schlatter|legg calvé|legg calve|
legg perthes|sinding larsen|salter harris|hill sachs|jackson pratt|swan ganz|sengstaken blakemore|port a cath|blalock taussig|
blalock hanlon|st jude medical|björk shiley|bjork shiley|carpentier edwards|starr edwards|bentall de bono|roux en y|milligan morgan|
misgav ladach|fitz hugh curtis|stein leventhal|braxton hicks|glasgow coma|glasgow blatchford|child pugh|child turcotte|hoehn yahr|
hoehn und yahr|hoehn and yahr|hoehn et yahr|hoehn y yahr|hunt hess|hunt und hess|hunt and hess|hunt et hess|hunt y hess|clavien dindo|
marsh oberhuber|young mania|yale brown|bristol stool|calvé perthes|st john s wort|cruz roja|croix rouge|rotes kreuz|deutsches rotes kreuz|
red cross|epstein barr|west nile|da vinci|bristow latarjet|le fort|creutzfeldt jakob|gerstmann sträussler|lambert eaton|landry guillain|
lesch nyhan|niemann pick|tay sachs|kearns sayre|steele richardson|shy drager|lennox gastaut|landau kleffner|unverricht lundborg|
werdnig hoffmann|kugelberg welander|dejerine sottas|wernicke korsakoff|hallervorden spatz|pelizaeus merzbacher|moya moya|jervell lange|
romano ward|adams stokes|stokes adams|cheyne stokes|libman sacks|bland white garland|holt oram|hermansky pudlak|louis bar|dyke davidoff|
von recklinghausen|von gierke|von basedow|von graefe|von hebra|von kossa|van der hoeve|van der woude|de quervain|de toni|de morsier|
de musset|de clérambault|kasabach merritt|buschke löwenstein|gougerot sjögren|gougerot sjogren|rosai dorfman|erdheim chester|
reed sternberg|sternberg reed|stewart treves|bannayan riley|cronkhite canada|laurence moon|bardet biedl|vogt koyanagi|posner schlossman|
stiles crawford|worth four|maddox rod|snellen chart|danse de saint guy|baile de san vito|feu de saint antoine|fuego de san antonio|
birmingham hip|ottawa ankle|ottawa knee|oxford knee|exeter stem|exeter hip|boston scientific|boston brace|milwaukee brace|boston korsett|
corset de boston|corsé de boston|sydney protocol|sydney system|milan system|milan criteria|paris system|salmonella dublin|
salmonella newport|salmonella heidelberg|salmonella london|salmonella panama|coxsackie virus
`);

/** Eponyms that read like a person's full name or a town. They count as terms only if the surrounding words show it. */
const likePeopleAndTowns = new Set(
  phrasesOf(`
charles bonnet|neville barnes|haig ferguson|marcus gunn|foster kennedy|pierre robin|miller fisher|graham steell|ivor lewis|tirone david|
jean louis petit|denis browne|austin moore|austin flint|joel cohen|treacher collins|ramsay hunt|robert jones|lewis santy|grey turner|
los angeles|los ángeles|ann arbor|stevens johnson|may thurner|smith petersen|wolf hirschhorn|terry thomas|parker kerr|don joy|spencer wells|holmes adie
`),
);

const names = wordSet(`${furtherEponyms} ${jointEponyms.replaceAll('-', ' ')}`);

/** Words that look like names but are not: plants, insurers, greetings, German body parts, brands and verbs that begin Spanish notes. */
const noNames = wordSet(`
johanniskraut baldrian kamille melisse ringelblume weißdorn weissdorn mariendistel ginkgo ginseng rosmarin salbei thymian lavendel
passionsblume teufelskralle brennnessel brennessel sägepalme rosskastanie mistel iscador arnika arnica calendula echinacea valeriana
manzanilla hipérico millepertuis valériane camomille aubépine passiflore harpagophytum chamomile barmer aok dak ikk knappschaft solidaris
partena asisa sanitas adeslas mapfre muface isfas mugeju moin servus grüezi armes beines fußes fusses halses rumpfes fingers daumens knies
fuma niega acude skala hinterwand vorderwand seitenwand bauchwand brustwand thoraxwand darmwand magenwand gefäßwand herzwand blasenwand
pipelle filshie polysling stifneck aircast genutrain mepilex redivac
`);

const phrasesByWord = new Map<string, string[]>();
for (const phrase of phrases)
  for (const word of phrase.split(' ')) phrasesByWord.set(word, [...(phrasesByWord.get(word) ?? []), phrase]);

/** True for an eponym that reads like a person's full name or a multi-word town: "Marcus Gunn". */
export const isAmbiguousEponym = (name: string): boolean =>
  likePeopleAndTowns.has(name.toLowerCase().replaceAll('-', ' '));

/** True if the name is used in medical terms: "Blumgart", "Salter-Harris", "Charles Bonnet". It must be passed in lower case. */
export const isEponymName = (name: string): boolean =>
  isAmbiguousEponym(name) || name.split(/[ -]/u).every((word) => isEponym(word) || names.has(word));

export const isNoName = (word: string): boolean => noNames.has(word);

/** True if the span is part of a multi-word term, as "Campbell" is in "Campbell de Morgan". */
export function isInTermPhrase(text: string, start: number, end: number): boolean {
  const [first = ''] = text.slice(start, end).toLowerCase().split(/[ -]/u);
  return (phrasesByWord.get(first) ?? []).some((phrase) => {
    const from = start - ` ${phrase} `.indexOf(` ${first} `);
    const to = from + phrase.length;
    return (
      from >= 0 &&
      end <= to &&
      text
        .slice(from, to)
        .toLowerCase()
        .replaceAll(/[-\s'’]/gu, ' ') === phrase
    );
  });
}
