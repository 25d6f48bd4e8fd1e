// Reads Parquet decimals that have more digits than a float64 holds, which hyparquet would round. Spark writes Oracle's NUMBER IDs this
// way. They are stored as integers or two's complement bytes, with a scale (parquet-format, LogicalTypes.md).

import { parquetSchema, type FileMetaData } from 'hyparquet';

const maxDigits = 76;

/** Returns the scale of each long decimal column, and modifies the schema so that these columns are read as raw values. */
export function takeLongDecimals(metadata: FileMetaData): ReadonlyMap<string, number> {
  const scales = new Map<string, number>();
  for (const { element } of parquetSchema(metadata).children) {
    const { name, type, converted_type: converted, precision = 0, scale = 0 } = element;
    const isRaw = type === 'INT64' || (type === 'FIXED_LEN_BYTE_ARRAY' && (element.type_length ?? 0) <= 32);
    if (converted !== 'DECIMAL' || !isRaw || precision <= 15 || scale < 0 || scale > maxDigits) continue;
    delete element.converted_type;
    delete element.logical_type;
    scales.set(name, scale);
  }
  return scales;
}

/** Formats a raw decimal without trailing zeros in its fraction. Any other value is returned unchanged. */
export function decimalText(value: unknown, scale: number): unknown {
  const whole =
    value instanceof Uint8Array
      ? BigInt.asIntN(value.length * 8, BigInt(`0x0${Buffer.from(value).toString('hex')}`))
      : value;
  if (typeof whole !== 'bigint') return value;
  const digits = (whole < 0n ? -whole : whole).toString().padStart(scale + 1, '0');
  const point = digits.length - scale;
  const fraction = digits.slice(point).replace(/0+$/, '');
  return `${whole < 0n ? '-' : ''}${digits.slice(0, point)}${fraction === '' ? '' : `.${fraction}`}`;
}
