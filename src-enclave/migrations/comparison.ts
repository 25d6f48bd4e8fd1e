// Completes the settings of a comparison that release 0.5.0 began, so that the methods which it has not started yet keep that release's
// defaults, and the split and the texts that it began with.

type Settings = Readonly<Record<string, unknown>>;

export function migrateComparisonSettings(saved: Settings): Settings {
  // Every later release stores this flag.
  if ('withoutPerson' in saved) return saved;
  const isPrivate = saved['epsilon'] !== undefined;
  return {
    ...(saved['data'] !== undefined && {
      withoutPerson: saved['person'] === undefined,
      keepIdentifiers: saved['maskIdentifiers'] !== true,
    }),
    ...(isPrivate && { together: 'rounds' }),
    secureAggregation: isPrivate && saved['together'] === 'steps',
    ...saved,
  };
}
