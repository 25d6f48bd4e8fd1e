import { describe, expect, it } from 'vitest';

import { findIdentifiers } from '../../../src-enclave/data/identifiers/find-identifiers.ts';

const found = (text: string): string[] => findIdentifiers(text).map(({ start, end }) => text.slice(start, end));

describe('findIdentifiers and terms named after people or places', () => {
  it.each([
    'Delivered by Haig Ferguson forceps. A Bakri balloon was placed. Ramsay Hunt syndrome excluded.',
    'Los Angeles grade C oesophagitis. Triaged yellow (Manchester). Ivor Lewis oesophagectomy.',
    'A few Campbell de Morgan spots. Lens: SA60AT +19.5 D. Modified Blumgart anastomosis.',
    "Stopped St John's wort. Known Wolff-Parkinson-White. Salter-Harris II fracture.",
    'Flüssigkeit im Douglas-Raum, Manchester-Triage grün. Ösophagitis Los Angeles Grad A.',
    'Exzision nach Friedrich. Kein Johanniskraut, keine Ringelblume. Schwäche des linken Armes.',
    'Hallucinations de Charles Bonnet. Œsophagite grade B de Los Angeles. Suture selon Kessler.',
    'Corset de Boston, score de Glasgow 15, ASIA D. Ottawa ankle rules negative, Birmingham hip in 2011.',
    'Sonde en place. Stock de compresses faible. Pas de millepertuis.',
    'Balón de Bakri retirado. Anastomosis según Blumgart. Esofagitis grado B de Los Ángeles.',
    'Exposed through a dorsal approach (Thompson). Hand rested in Bradford sling. Rotated with Kielland forceps.',
    "IOP 13 and 16 by Goldmann. Shafer's sign absent. Morel-Lavallée lesion over the hip.",
    'Übungen nach McKenzie, Behandlung nach Bobath, Vojta und Schroth. Kocher-Zugang. Augendruck 14 nach Goldmann.',
    'Polyp an der Hinterwand. Sturz im Stadtwald. Der 12-jährige Schüler wurde von einem Böller getroffen.',
    'Zahn 36 nach Black Klasse II gefüllt, Hüfte nach Graf Ib. Ambulanz im Stadtpark.',
    'Druckschmerz am Innenknöchel. Schaft nach Spotorno, Röntgen nach Rosenberg.',
    'Ottawa rules applied. Foramen of Huschke seen. Lambeau de Hueston. Bloqueo de Winnie.',
    'Cámara de Neubauer, lámpara de Wood, bolsa de Bogotá. Vendaje tipo Robert Jones.',
    'Attelle de Zimmer, spatules de Thierry, test de Grober et Buschke. Purpura de Schamberg.',
    'Abordaje de Henry, vendaje de Velpeau. Escalas de Conners y de Vanderbilt. Pupila de Marcus Gunn.',
    'Triaje de Manchester: verde. Trasladada por Cruz Roja. Fuma diez al día.',
  ])('finds no person or town in %j', (text) => {
    expect(found(text)).toEqual([]);
  });

  it.each([
    ['Dr Douglas rang. Mr Friedrich was seen with Emily Cook.', ['Douglas', 'Friedrich', 'Emily Cook']],
    ['Seen with Charles Bonnet, 71, and his wife.', ['Charles Bonnet']],
    ['Discussed with Neville Barnes, registrar.', ['Neville Barnes']],
    ['She moved to Los Angeles.', ['Los Angeles']],
    ['Zi. 7: Wolf Typ 2 Diabetes.', ['Wolf']],
    ['Bed 5 Ross tube feeding.', ['Ross']],
    ['Le score de Robert est bon.', ['Robert']],
    ['El test de Martín es negativo.', ['Martín']],
    ['Mr Henry was seen by Dr Bradford.', ['Henry', 'Bradford']],
    ['Discussed with Marcus Gunn, 54, and his wife.', ['Marcus Gunn']],
    ['Zur Therapie nach Mainz überwiesen.', ['Mainz']],
    ['Gestern mit liegender Drainage nach Wien verlegt.', ['Wien']],
    ['Miller, Joan   D.O.B. 03/09/1952', ['Miller, Joan', '03/09/1952']],
    ['Frau Schüler kam mit Herrn Böller.', ['Schüler', 'Böller']],
    ['El vendaje de Tomás está limpio.', ['Tomás']],
    ['Frau Barnes schläft, Herr Kessler auch.', ['Barnes', 'Kessler']],
  ])('still finds the real people in %j', (text, people) => {
    expect(found(text)).toEqual(people);
  });
});
