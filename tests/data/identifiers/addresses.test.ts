import { describe, expect, it } from 'vitest';

import { findIdentifiers } from '../../../src-enclave/data/identifiers/find-identifiers.ts';

/** The text with each place as a blank line of its letters, so that what is left of an address shows. */
const withoutPlaces = (text: string): string =>
  findIdentifiers(text)
    .filter((finding) => finding.class === 'place')
    .toReversed()
    .reduce((rest, { start, end }) => `${rest.slice(0, start)}_${rest.slice(end)}`, text);

describe('findIdentifiers covers the whole of an address', () => {
  it.each([
    ['Flat 3/1, 22 Byres Road, Glasgow. She rang.', '_. She rang.'],
    ['0/2, 14 Byres Road, Glasgow', '_'],
    ['Lives at 7 Heol y Bryn, Aberystwyth.', 'Lives at _.'],
    ['Seen. Mill Road, London SE15. Well.', 'Seen. _. Well.'],
    ['High Street\nBallinrobe\nCo. Mayo', '_\n_\n_'],
    ['Wohnhaft Marktplatz 4/1/12, 4020 Linz.', 'Wohnhaft _.'],
    ['Krumme Gasse 9, Bautzen, ledig.', '_, ledig.'],
    ['Alter Wall 12, 20457 Hamburg', '_'],
    ['Schillerstraße 4, 3. Stock links, 1090 Wien.', '_, _.'],
    ['8 chemin du Moulin à Vent, Cassis', '_'],
    ['14 rue des Lilas, appt 12, 3e étage, Nantes', '_, _'],
    ['Reside en Barriada del Carmen, bloque 3, 4º B.', 'Reside en _.'],
    ['Consulta: Gran Vía 12, Murcia.', 'Consulta: _.'],
    ['Carretera de Burgos km 12, Lerma', '_, _'],
    ['Calle 45 n.º 12-30, oficina 504, Manizales', '_, _'],
    ['Dr Petit, Le Creusot. Informe de Las Rozas, Madrid.', 'Dr Petit, _. Informe de _.'],
    ['c/o 12b Lower Addison Gardens, London W14 8BQ', 'c/o _'],
    ['Westport, Co. Mayo F28 XK51', '_, _'],
    ['Goethestr. 8-10, Uelzen. BP 12, 29200 Brest.', '_. _, _.'],
    ['Dorf 7, 6874 Bizau', '_'],
    ['9 quai des Indes, apt 4, Lorient', '_, _'],
    ['Urb. Los Pinos, casa 4, Marbella', '_, _'],
    ['Carrera 11 # 82-71, apto 301, Bogotá', '_, _'],
    ['Seen at the pain clinic in Bristol.', 'Seen at the pain clinic in _.'],
  ])('in %j', (text, rest) => {
    expect(withoutPlaces(text)).toBe(rest);
  });

  it.each([
    'BP 120/80, 10 mg. Polígono de Willis normal. Levels C5 to T12, L45 S1.',
    'BMI 31, Epworth 12, AHI 20. Horloge 5/7, Dubois 8.',
    'Kalium 4, Natrium 138. Station 4, Zimmer 12, Bett 2.',
    'Le CHU, la clinique et La Poste. El hospital.',
    'Stage 3, Boston score 7. Ward 4, Bed 2. Bristol stool type 4.',
  ])('and finds no address in %j', (text) => {
    expect(withoutPlaces(text)).toBe(text);
  });
});
