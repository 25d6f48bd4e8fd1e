// What reading a hospital's data came upon, in the words that the app and the report share. A terminal has the note's own sentence.

import { z } from 'zod';
import { annotationNoteWords } from './annotation-note-words.ts';
import { documentNoteWords } from './document-note-words.ts';
import { misreadingWords } from './misreading-words.ts';
import { formatIn } from './number-format.ts';
import type { ResultLanguage } from './result-numbers.ts';
import { sourceKindNames } from '../datasets/source-kinds.ts';
import { tableNoteWords } from './table-note-words.ts';

export const toldNoteSchema = z.object({
  code: z.string(),
  /** Names of files, columns and answers, and counts; never a text. */
  args: z.record(z.string(), z.union([z.string(), z.number()])).default({}),
});
export type ToldNote = Readonly<z.infer<typeof toldNoteSchema>>;
/** `message` is for a terminal. */
export const dataNoteSchema = toldNoteSchema.extend({ message: z.string() });
export type DataNote = Readonly<z.infer<typeof dataNoteSchema>>;

/** For one and for several, where that differs: it goes by `count`. */
type Words = string | readonly [one: string, several: string];

export const noteWords: Readonly<Record<ResultLanguage, Readonly<Record<string, Words>>>> = {
  en: {
    ...tableNoteWords.en,
    ...annotationNoteWords.en,
    ...documentNoteWords.en,
    ...misreadingWords.en,
    'encoding-guessed': 'The file is not UTF-8 and does not say what it is. It looks like {encoding}.',
    'no-header': 'The first row looks like data, not names. The columns are called 1, 2, 3…',
    'title-rows': 'The table begins in line {line}; what is above is left out.',
    'columns-renamed': [
      '{count} column has no name of its own and got one.',
      '{count} columns have no name of their own and got one.',
    ],
    'short-rows': [
      '{count} row ends early. Its last cells are taken as empty.',
      '{count} rows end early. Their last cells are taken as empty.',
    ],
    'footer-rows': [
      '{count} line below the table is no row and is left out.',
      '{count} lines below the table are no rows and are left out.',
    ],
    'header-again': [
      'The names of the columns come again in {count} row, which is left out.',
      'The names of the columns come again in {count} rows, which are left out.',
    ],
    'page-rows': [
      '{count} line between the rows, such as a total or the number of a page, is left out.',
      '{count} lines between the rows, such as totals and numbers of pages, are left out.',
    ],
    'quotes-over-lines': [
      '{count} text in quotation marks goes over lines that could be rows. Look whether a mark is missing.',
      '{count} texts in quotation marks go over lines that could be rows. Look whether a mark is missing.',
    ],
    'wrong-letters': [
      '{count} letter is not in the encoding of the file and stands as \uFFFD in the text.',
      '{count} letters are not in the encoding of the file and stand as \uFFFD in the text.',
    ],
    'saved-twice': [
      '{count} text was saved twice as UTF-8, so that ä became Ã¤. It is read as it was.',
      '{count} texts were saved twice as UTF-8, so that ä became Ã¤. They are read as they were.',
    ],
    'marked-up': [
      '{count} text is written as RTF or HTML. Read is what it shows.',
      '{count} texts are written as RTF or HTML. Read is what they show.',
    ],
    'no-value': [
      '{count} cell holds NULL, NaN or an error of Excel. It is taken as empty.',
      '{count} cells hold NULL, NaN or an error of Excel. They are taken as empty.',
    ],
    'cut-short': 'The file ends in the middle of a row. Was it exported and copied as a whole?',
    sheet: 'The workbook has several sheets. “{sheet}” is read.',
    scans: [
      '{count} PDF is a scan without text and is left out. Have its text recognised first.',
      '{count} PDFs are scans without text and are left out. Have their text recognised first.',
    ],
    'file-table': '{file} names the letters. Its other columns belong to them.',
    'entered-in-error': [
      '{count} entry was made in error and is left out.',
      '{count} entries were made in error and are left out.',
    ],
    'older-versions': [
      '{count} older version is left out: the newest is read.',
      '{count} older versions are left out: the newest are read.',
    ],
    deleted: [
      '{count} entry was deleted on the server and is left out.',
      '{count} entries were deleted on the server and are left out.',
    ],
    superseded: [
      '{count} document is marked as superseded and is read.',
      '{count} documents are marked as superseded and are read.',
    ],
    extension: 'The name {file} does not say so, but it holds: {kind}.',
    'several-kinds': 'The folder also holds other kinds of data, which are left out: {kinds}.',
    'links-left-out': ['{count} link in the folder is not followed.', '{count} links in the folder are not followed.'],
    'formula-cells': [
      '{count} cell begins with = or @. It is treated as text and never run.',
      '{count} cells begin with = or @. They are treated as text and never run.',
    ],
    'more-pages':
      '{file} is one page of what the server found. Save the next ones into the same folder, and choose that.',
    'conversations-flattened': [
      '{count} conversation has a system prompt or several turns, and the column “prompt” makes one question of it. The task for conversations keeps it as it is.',
      '{count} conversations have a system prompt or several turns, and the column “prompt” makes one question of each. The task for conversations keeps them as they are.',
    ],
    'nested-left-out': [
      '{count} list within a row is left out. To learn from what it holds, export a row for each entry.',
      '{count} lists within rows are left out. To learn from what they hold, export a row for each entry.',
    ],
    'without-text': ['{count} entry holds no text and is left out.', '{count} entries hold no text and are left out.'],
    'without-person': [
      '{count} entry belongs to nobody in the list of patients.',
      '{count} entries belong to nobody in the list of patients.',
    ],
    'attachments-left-out': [
      '{count} attachment is no text (PDF, image) or empty and is left out.',
      '{count} attachments are no text (PDF, images) or empty and are left out.',
    ],
    'outside-references': [
      '{count} attachment is kept elsewhere and was not fetched. Export with attachments inside.',
      '{count} attachments are kept elsewhere and were not fetched. Export with attachments inside.',
    ],
    'ids-unchecked': [
      'The last row was not checked for an id that comes twice: there are too many.',
      'The last {count} rows were not checked for ids that come twice: there are too many.',
    ],
    'row-errors': ['{count} row cannot be read and is set aside.', '{count} rows cannot be read and are set aside.'],
    'rows-incomplete':
      '{left} of {rows} rows are left out: {withoutText} without text, {withoutAnswer} without an answer.',
    'rows-drawn': '{drawn} of {rows} rows were drawn at random.',
    'answers-alike':
      '{others} of {answers} answers differ from another one in case only, and are learned as answers of their own.',
    'one-answer':
      'All rows to train on have the answer {answer}. Other hospitals have the others, so this one can take part.',
    'text-is-answer':
      'In {same} of {rows} rows the text is the answer itself, so the result says nothing about other texts.',
    'cases-few': [
      'The test rows have {count} case of “{label}”, too few to say how well it is found. Cross-validation tests on all {all}.',
      'The test rows have {count} cases of “{label}”, too few to say how well it is found. Cross-validation tests on all {all}.',
    ],
    'labels-outside-noise':
      'The list of answers was read from the rows and has no noise: the model tells that each of them occurs.',
    'last-layer-left-out':
      'The model came with a last layer that does not sort texts into classes. It is left out, and a new one begins.',
    'classifier-left-out':
      'The model came with a classifier for other answers ({answers}). It is left out, and a new one begins.',
  },
  de: {
    ...tableNoteWords.de,
    ...annotationNoteWords.de,
    ...documentNoteWords.de,
    ...misreadingWords.de,
    'encoding-guessed': 'Die Datei ist kein UTF-8 und sagt nicht, was sie ist. Sie sieht aus wie {encoding}.',
    'no-header': 'Die erste Zeile sieht nach Daten aus, nicht nach Namen. Die Spalten heißen 1, 2, 3…',
    'title-rows': 'Die Tabelle beginnt in Zeile {line}; was darüber steht, wird weggelassen.',
    'columns-renamed': [
      '{count} Spalte hat keinen eigenen Namen und bekam einen.',
      '{count} Spalten haben keinen eigenen Namen und bekamen einen.',
    ],
    'short-rows': [
      '{count} Zeile endet früher. Ihre letzten Zellen gelten als leer.',
      '{count} Zeilen enden früher. Ihre letzten Zellen gelten als leer.',
    ],
    'footer-rows': [
      '{count} Zeile unter der Tabelle gehört nicht dazu und wird weggelassen.',
      '{count} Zeilen unter der Tabelle gehören nicht dazu und werden weggelassen.',
    ],
    'header-again': [
      'Die Namen der Spalten kommen in {count} Zeile wieder, die weggelassen wird.',
      'Die Namen der Spalten kommen in {count} Zeilen wieder, die weggelassen werden.',
    ],
    'page-rows': [
      '{count} Zeile in der Tabelle gehört nicht dazu, etwa eine Summe oder Seitenzahl, und wird weggelassen.',
      '{count} Zeilen in der Tabelle gehören nicht dazu, etwa Summen und Seitenzahlen, und werden weggelassen.',
    ],
    'quotes-over-lines': [
      '{count} Text in Anführungszeichen geht über Zeilen, die eigene sein könnten. Sehen Sie nach, ob ein Zeichen fehlt.',
      '{count} Texte in Anführungszeichen gehen über Zeilen, die eigene sein könnten. Sehen Sie nach, ob ein Zeichen fehlt.',
    ],
    'wrong-letters': [
      '{count} Buchstabe ist nicht in der Kodierung der Datei und steht als \uFFFD im Text.',
      '{count} Buchstaben sind nicht in der Kodierung der Datei und stehen als \uFFFD im Text.',
    ],
    'saved-twice': [
      '{count} Text wurde zweimal als UTF-8 gespeichert, sodass aus ä Ã¤ wurde. Gelesen wird er, wie er war.',
      '{count} Texte wurden zweimal als UTF-8 gespeichert, sodass aus ä Ã¤ wurde. Gelesen werden sie, wie sie waren.',
    ],
    'marked-up': [
      '{count} Text ist als RTF oder HTML geschrieben. Gelesen wird, was er zeigt.',
      '{count} Texte sind als RTF oder HTML geschrieben. Gelesen wird, was sie zeigen.',
    ],
    'no-value': [
      '{count} Zelle enthält NULL, NaN oder einen Fehler von Excel. Sie gilt als leer.',
      '{count} Zellen enthalten NULL, NaN oder einen Fehler von Excel. Sie gelten als leer.',
    ],
    'cut-short': 'Die Datei endet mitten in einer Zeile. Wurde sie ganz exportiert und kopiert?',
    sheet: 'Die Arbeitsmappe hat mehrere Blätter. Gelesen wird „{sheet}“.',
    scans: [
      '{count} PDF ist ein Scan ohne Text und wird weggelassen. Lassen Sie den Text zuerst erkennen.',
      '{count} PDFs sind Scans ohne Text und werden weggelassen. Lassen Sie den Text zuerst erkennen.',
    ],
    'file-table': '{file} nennt die Briefe. Die übrigen Spalten gehören zu ihnen.',
    'entered-in-error': [
      '{count} Eintrag war ein Irrtum und wird weggelassen.',
      '{count} Einträge waren ein Irrtum und werden weggelassen.',
    ],
    'older-versions': [
      '{count} ältere Fassung wird weggelassen: Gelesen wird die neueste.',
      '{count} ältere Fassungen werden weggelassen: Gelesen werden die neuesten.',
    ],
    deleted: [
      '{count} Eintrag wurde auf dem Server gelöscht und wird weggelassen.',
      '{count} Einträge wurden auf dem Server gelöscht und werden weggelassen.',
    ],
    superseded: [
      '{count} Dokument gilt als abgelöst und wird gelesen.',
      '{count} Dokumente gelten als abgelöst und werden gelesen.',
    ],
    extension: 'Der Name {file} sagt es nicht, aber der Inhalt ist: {kind}.',
    'several-kinds': 'Der Ordner enthält auch andere Arten von Daten, die weggelassen werden: {kinds}.',
    'links-left-out': [
      '{count} Verknüpfung im Ordner wird nicht verfolgt.',
      '{count} Verknüpfungen im Ordner werden nicht verfolgt.',
    ],
    'formula-cells': [
      '{count} Zelle beginnt mit = oder @. Sie gilt als Text und wird nie ausgeführt.',
      '{count} Zellen beginnen mit = oder @. Sie gelten als Text und werden nie ausgeführt.',
    ],
    'more-pages':
      '{file} ist eine Seite von dem, was der Server fand. Speichern Sie die nächsten in denselben Ordner und wählen Sie diesen.',
    'conversations-flattened': [
      '{count} Gespräch hat eine Systemanweisung oder mehrere Wortwechsel, und die Spalte „prompt“ macht daraus eine einzige Frage. Die Aufgabe für Gespräche lässt es, wie es ist.',
      '{count} Gespräche haben eine Systemanweisung oder mehrere Wortwechsel, und die Spalte „prompt“ macht aus jedem eine einzige Frage. Die Aufgabe für Gespräche lässt sie, wie sie sind.',
    ],
    'nested-left-out': [
      '{count} Liste innerhalb einer Zeile wird weggelassen. Um aus ihrem Inhalt zu lernen, exportieren Sie eine Zeile je Eintrag.',
      '{count} Listen innerhalb von Zeilen werden weggelassen. Um aus ihrem Inhalt zu lernen, exportieren Sie eine Zeile je Eintrag.',
    ],
    'without-text': [
      '{count} Eintrag enthält keinen Text und wird weggelassen.',
      '{count} Einträge enthalten keinen Text und werden weggelassen.',
    ],
    'without-person': [
      '{count} Eintrag gehört zu niemandem in der Liste der Patienten.',
      '{count} Einträge gehören zu niemandem in der Liste der Patienten.',
    ],
    'attachments-left-out': [
      '{count} Anhang ist kein Text (PDF, Bild) oder leer und wird weggelassen.',
      '{count} Anhänge sind kein Text (PDF, Bilder) oder leer und werden weggelassen.',
    ],
    'outside-references': [
      '{count} Anhang liegt anderswo und wurde nicht geholt. Exportieren Sie mit den Anhängen darin.',
      '{count} Anhänge liegen anderswo und wurden nicht geholt. Exportieren Sie mit den Anhängen darin.',
    ],
    'ids-unchecked': [
      'Die letzte Zeile wurde nicht auf doppelte Kennungen geprüft: Es sind zu viele.',
      'Die letzten {count} Zeilen wurden nicht auf doppelte Kennungen geprüft: Es sind zu viele.',
    ],
    'row-errors': [
      '{count} Zeile ist nicht lesbar und wird beiseitegelegt.',
      '{count} Zeilen sind nicht lesbar und werden beiseitegelegt.',
    ],
    'rows-incomplete':
      '{left} von {rows} Zeilen werden weggelassen: {withoutText} ohne Text, {withoutAnswer} ohne Antwort.',
    'rows-drawn': '{drawn} von {rows} Zeilen wurden zufällig gezogen.',
    'answers-alike':
      '{others} von {answers} Antworten unterscheiden sich von einer anderen nur durch Groß- und Kleinschreibung und werden als eigene gelernt.',
    'one-answer':
      'Alle Zeilen zum Trainieren haben die Antwort {answer}. Andere Krankenhäuser haben die übrigen, also kann dieses teilnehmen.',
    'text-is-answer':
      'In {same} von {rows} Zeilen ist der Text selbst die Antwort, also sagt das Ergebnis nichts über andere Texte.',
    'cases-few': [
      'Die Testzeilen haben {count} Fall mit „{label}“, zu wenig, um zu sagen, wie gut es gefunden wird. Eine Kreuzvalidierung testet an allen {all}.',
      'Die Testzeilen haben {count} Fälle mit „{label}“, zu wenige, um zu sagen, wie gut es gefunden wird. Eine Kreuzvalidierung testet an allen {all}.',
    ],
    'labels-outside-noise':
      'Die Liste der Antworten stammt aus den Zeilen und hat kein Rauschen: Das Modell verrät, dass jede davon vorkommt.',
    'last-layer-left-out':
      'Das Modell kam mit einer letzten Schicht, die keine Texte einordnet. Sie wird weggelassen, und eine neue beginnt.',
    'classifier-left-out':
      'Das Modell kam mit einer Einordnung in andere Antworten ({answers}). Sie wird weggelassen, und eine neue beginnt.',
  },
};

/** Null for a code of a newer Cloister. */
export function noteInWords({ code, args }: ToldNote, language: ResultLanguage): string | null {
  const words = noteWords[language][code];
  if (words === undefined) return null;
  const { count, list } = formatIn(language);
  const kindNames: Readonly<Record<string, string>> = sourceKindNames[language];
  const kindsIn = (ids: string): string => list(ids.split(', ').map((id) => kindNames[id] ?? id));
  const valueOf = (name: string): string => {
    const value = args[name] ?? '';
    if (name === 'kind' || name === 'kinds') return kindsIn(String(value));
    return typeof value === 'number' && name !== 'line' ? count(value) : String(value);
  };
  const text = typeof words === 'string' ? words : words[args['count'] === 1 ? 0 : 1];
  return text.replaceAll(/\{(\w+)\}/g, (_, name: string) => valueOf(name));
}
