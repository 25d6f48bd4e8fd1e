/** Returns the relative L2 error ‖found − wanted‖ / ‖wanted‖. */
export function relativeDistance(found: Float32Array, wanted: Float32Array): number {
  let [difference, length] = [0, 0];
  for (const [index, value] of wanted.entries()) {
    difference += (value - (found[index] ?? Number.NaN)) ** 2;
    length += value ** 2;
  }
  return Math.sqrt(difference / length);
}
