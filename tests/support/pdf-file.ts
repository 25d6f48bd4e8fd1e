// PDFs of one page, written by hand (ISO 32000-1): what no program that makes letters would write can be put into them.

type PdfParts = {
  readonly stream: string;
  readonly filter?: string;
  /** Stand in the catalogue: what happens when the document is opened. */
  readonly catalogue?: string;
  /** The pages' children; the page by default. */
  readonly kids?: string;
  /** What the dictionary of the one font holds. */
  readonly font?: string;
  readonly annotations?: string;
  /** Numbered from 6 on. */
  readonly more?: readonly string[];
};

export function pdfOf(parts: PdfParts): Buffer {
  const { stream, filter = '', catalogue = '', kids = '3 0 R', annotations = '', more = [] } = parts;
  const { font = '/Subtype /Type1 /BaseFont /Helvetica' } = parts;
  const objects = [
    `<< /Type /Catalog /Pages 2 0 R ${catalogue} >>`,
    `<< /Type /Pages /Kids [${kids}] /Count 1 >>`,
    `<< /Type /Page /Parent 2 0 R /MediaBox [0 0 612 792] /Contents 4 0 R /Annots [${annotations}] /Resources << /Font << /F1 5 0 R >> >> >>`,
    `<< /Length ${stream.length} ${filter} >>\nstream\n${stream}\nendstream`,
    `<< /Type /Font ${font} >>`,
    ...more,
  ];
  let file = '%PDF-1.4\n';
  const places = objects.map((object, index) => {
    const place = file.length;
    file += `${index + 1} 0 obj\n${object}\nendobj\n`;
    return place;
  });
  const [table, size] = [file.length, objects.length + 1];
  const entries = places.map((place) => `${String(place).padStart(10, '0')} 00000 n \n`).join('');
  return Buffer.from(
    `${file}xref\n0 ${size}\n0000000000 65535 f \n${entries}trailer\n<< /Size ${size} /Root 1 0 R >>\nstartxref\n${table}\n%%EOF\n`,
    'latin1',
  );
}

const line = (text: string): string => (text === '' ? '' : `BT /F1 12 Tf 72 700 Td (${text}) Tj ET`);

/** A page with one line of text, or none, as a scan has it. */
export const pdf = (text: string, parts: Omit<PdfParts, 'stream'> = {}): Buffer =>
  pdfOf({ stream: line(text), ...parts });
