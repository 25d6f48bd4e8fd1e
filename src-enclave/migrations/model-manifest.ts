// Turns the manifest of a model that any release added into today's form.

/** The first manifests did not record the number of layers, and none up to 0.5.0 recorded its release. */
export const migrateManifest = (stored: object): object => ({ layers: null, release: null, ...stored });
