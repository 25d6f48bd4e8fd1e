/** The threshold for small-cell suppression: the count of a smaller group is never reported. */
export const minCellSize = 10;
