// The window's activity store and its hook. The log is followed while a screen shows it, and reloaded after reconnecting to the main
// process.

import { useEffect } from 'react';
import { useStore } from 'zustand';
import { api, listen, listenToLink } from '../../app/api.ts';
import { createActivityStore, type ActivityState } from './activity-store.ts';

export const activity = createActivityStore(api.app, listen);

export function useActivity(): ActivityState {
  useEffect(() => {
    const stop = activity.follow();
    const stopLink = listenToLink((isConnected) => {
      if (isConnected) void activity.read();
    });
    return () => {
      stopLink();
      stop();
    };
  }, []);
  return useStore(activity.store);
}
