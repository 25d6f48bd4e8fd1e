// The only IPC channels between the renderer and the main process. On the first two, each message names its call or notification and is
// validated against the contract. The third carries file paths, which only the preload script knows.

export const callChannel = 'cloister:call';
export const notifyChannel = 'cloister:notify';
/** Carries the path of a file dropped on the window from the preload script to the main process. */
export const dropChannel = 'cloister:drop';
