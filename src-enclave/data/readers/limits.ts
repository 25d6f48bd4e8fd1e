// The size limits of one import. A source that exceeds one is refused with a message; it is never truncated or first read into memory.

export const maximumLineBytes = 16 * 1024 ** 2;
export const maximumColumns = 4096;
export const maximumJsonDepth = 64;
/** The maximum size of one file, both on disk and after decompression. */
export const maximumFileBytes = 16 * 1000 ** 3;
/**
 * The maximum compression ratio once the output exceeds `gzipFreeBytes`. Text compresses five- to twentyfold, so a higher ratio is treated
 * as a decompression bomb.
 */
export const maximumGzipRatio = 200;
export const gzipFreeBytes = 64 * 1000 ** 2;
export const maximumFolderEntries = 1_000_000;
export const maximumFolderDepth = 8;
export const maximumMessages = 1000;
/** The maximum number of people, visits or conditions in each table that is joined. */
export const maximumJoinRows = 1_000_000;
/** The maximum number of IDs that are remembered for finding duplicates. Further IDs are not remembered. */
export const maximumKnownIds = 2_000_000;
/** The maximum decompressed size of the columns read from one Parquet row group, which is decoded as a whole. */
export const maximumRowGroupBytes = 128 * 1000 ** 2;
export const maximumRowGroups = 100_000;
export const maximumParquetFooterBytes = 16 * 1000 ** 2;
/** The maximum share of bad rows. A higher share stops the import. */
export const maximumBadShare = 0.01;
export const keptRowErrors = 20;
