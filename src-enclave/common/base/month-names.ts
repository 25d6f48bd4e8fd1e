// The names of the months in English, French, German and Spanish, with the abbreviations used in letters.

/** Each month's spellings in lower case, from January on. */
export const monthSpellings: readonly (readonly string[])[] = [
  'january jan janvier janv jany januar jänner jän enero ene',
  'february feb februar febr feby feber février févr fév fev fevr fevrier febrero',
  'march mar mars märz mär mrz maerz marzo',
  'april apr avril avr abril abr',
  'may mai mayo',
  'june jun juin juni junio',
  'july jul juillet juil juli julio',
  'august aug augt août aou aout agosto ago',
  'september sep sept septr sepbre septbre septembre septiembre setiembre',
  'october oct octr octbre octobre obre oktober okt octubre',
  'november nov novr novbre novembre noviembre nbre',
  'december dec decr decbre decembre décembre déc dezember dez diciembre dic dicbre dbre',
].map((names) => names.split(' '));
