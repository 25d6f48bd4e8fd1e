// Remembers which finished studies and runs the user has opened, so that Home stops listing their results. The list is a convenience and is kept in
// the page's local storage. The browser shell loses it when its port changes.

import { create } from 'zustand';
import { persist } from 'zustand/middleware';

const maxRemembered = 200;

export const useSeenResults = create(
  persist((): { readonly ids: readonly string[] } => ({ ids: [] }), { name: 'seen-results' }),
);

export function markResultSeen(id: string): void {
  const { ids } = useSeenResults.getState();
  if (!ids.includes(id)) useSeenResults.setState({ ids: [...ids, id].slice(-maxRemembered) });
}
