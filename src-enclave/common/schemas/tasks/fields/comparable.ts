// The comparison of texts in a form.

/** Returns a text in the form in which texts and options are compared: case and spacing do not matter. */
export const comparable = (text: string): string => text.normalize('NFKC').toLowerCase().replaceAll(/\s+/g, ' ').trim();
