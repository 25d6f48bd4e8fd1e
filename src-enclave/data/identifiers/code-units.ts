/** A string with every UTF-16 code unit at its own index, so that one pass of a regular expression classifies all code units. */
export const allUnits: string = Array.from({ length: 256 }, (_, high) =>
  String.fromCharCode(...Array.from({ length: 256 }, (_unit, low) => high * 256 + low)),
).join('');
