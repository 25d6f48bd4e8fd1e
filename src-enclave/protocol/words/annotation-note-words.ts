// Notes on what annotation tools export and on the spans of a text: a part of note-words.ts.

export const annotationNoteWords = {
  en: {
    'not-accepted': [
      '{count} row was rejected, skipped or not yet annotated in the annotation tool and is left out.',
      '{count} rows were rejected, skipped or not yet annotated in the annotation tool and are left out.',
    ],
    'spans-rejected': [
      '{count} span was rejected in the annotation tool and is not learned.',
      '{count} spans were rejected in the annotation tool and are not learned.',
    ],
    'several-annotations': [
      '{count} text was annotated more than once. Read is its ground truth, or else its newest annotation.',
      '{count} texts were annotated more than once. Read is their ground truth, or else their newest annotation.',
    ],
    'annotations-left-out': [
      '{count} annotation is neither a label nor a span, such as a relation, and is left out.',
      '{count} annotations are neither labels nor spans, such as relations, and are left out.',
    ],
    'spans-in-parts': [
      '{count} span has gaps. Each of its parts is read as a span.',
      '{count} spans have gaps. Each of their parts is read as a span.',
    ],
    'spans-overlap': [
      'In row {rows}, spans overlap. A word can be in one span only: the longest is kept.',
      'In {count} rows, spans overlap ({rows}). A word can be in one span only: the longest is kept.',
    ],
    'spans-within-words': [
      'In row {rows}, a span begins or ends within a word. It is widened to the whole word.',
      'In {count} rows, spans begin or end within a word ({rows}). They are widened to whole words.',
    ],
    'spans-masked':
      'Identifiers are masked in {count} of the {all} spans to train on, so the model learns their masks. To teach it to find identifiers, keep them in the texts.',
  },
  de: {
    'not-accepted': [
      '{count} Zeile wurde im Annotationswerkzeug abgelehnt, übersprungen oder noch nicht annotiert und wird weggelassen.',
      '{count} Zeilen wurden im Annotationswerkzeug abgelehnt, übersprungen oder noch nicht annotiert und werden weggelassen.',
    ],
    'spans-rejected': [
      '{count} Textstelle wurde im Annotationswerkzeug abgelehnt und wird nicht gelernt.',
      '{count} Textstellen wurden im Annotationswerkzeug abgelehnt und werden nicht gelernt.',
    ],
    'several-annotations': [
      '{count} Text wurde mehrmals annotiert. Gelesen wird seine Referenz, sonst die neueste Annotation.',
      '{count} Texte wurden mehrmals annotiert. Gelesen wird ihre Referenz, sonst die neueste Annotation.',
    ],
    'annotations-left-out': [
      '{count} Annotation ist weder Label noch Textstelle, etwa eine Relation, und wird weggelassen.',
      '{count} Annotationen sind weder Labels noch Textstellen, etwa Relationen, und werden weggelassen.',
    ],
    'spans-in-parts': [
      '{count} Textstelle hat Lücken. Jeder ihrer Teile wird als Textstelle gelesen.',
      '{count} Textstellen haben Lücken. Jeder ihrer Teile wird als Textstelle gelesen.',
    ],
    'spans-overlap': [
      'In Zeile {rows} überlappen sich Textstellen. Ein Wort kann nur zu einer gehören: Die längste bleibt.',
      'In {count} Zeilen überlappen sich Textstellen ({rows}). Ein Wort kann nur zu einer gehören: Die längste bleibt.',
    ],
    'spans-within-words': [
      'In Zeile {rows} beginnt oder endet eine Textstelle mitten im Wort. Sie wird auf das ganze Wort erweitert.',
      'In {count} Zeilen beginnen oder enden Textstellen mitten im Wort ({rows}). Sie werden auf ganze Wörter erweitert.',
    ],
    'spans-masked':
      'In {count} der {all} Textstellen zum Trainieren sind identifizierende Angaben maskiert; das Modell lernt also die Masken. Soll es solche Angaben finden, behalten Sie sie in den Texten.',
  },
} as const;
