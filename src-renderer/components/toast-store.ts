// The store of toasts, which toast.tsx renders. At most three are shown, each times out after no less than six seconds, and none times out
// while hovered or focused. Do not use a toast for something the user must act on.

type ToastTone = 'done' | 'info' | 'caution';

type ToastRequest = {
  readonly message: string;
  readonly tone?: ToastTone;
  readonly action?: { readonly label: string; readonly onPress: () => void };
  /** How long the toast stays. Values below six seconds are raised to six. */
  readonly timeoutMs?: number;
};

export type ToastItem = ToastRequest & { readonly id: number; readonly tone: ToastTone };

type ToastStore = {
  readonly show: (toast: ToastRequest) => number;
  readonly dismiss: (id: number) => void;
  /** Suspends all timeouts until `release` is called. It is used while the toasts are hovered or focused. */
  readonly hold: () => void;
  readonly release: () => void;
  readonly items: () => readonly ToastItem[];
  readonly subscribe: (listener: () => void) => () => void;
};

type ToastClock = (run: () => void, delayMs: number) => () => void;

const minToastMs = 6_000;
const maxToasts = 3;

export function createToastStore(later: ToastClock): ToastStore {
  const listeners = new Set<() => void>();
  const timers = new Map<number, () => void>();
  let items: readonly ToastItem[] = [];
  let nextId = 1;
  let isHeld = false;

  const change = (next: readonly ToastItem[]): void => {
    items = next;
    for (const listener of listeners) listener();
  };
  const dismiss = (id: number): void => {
    timers.get(id)?.();
    timers.delete(id);
    if (items.some((item) => item.id === id)) change(items.filter((item) => item.id !== id));
  };
  const startTimer = ({ id, timeoutMs = minToastMs }: ToastItem): void => {
    timers.get(id)?.();
    timers.set(
      id,
      later(() => dismiss(id), Math.max(timeoutMs, minToastMs)),
    );
  };

  return {
    show: (toast) => {
      const item: ToastItem = { ...toast, tone: toast.tone ?? 'done', id: nextId };
      nextId += 1;
      const [oldest] = items;
      if (items.length >= maxToasts && oldest !== undefined) dismiss(oldest.id);
      change([...items, item]);
      if (!isHeld) startTimer(item);
      return item.id;
    },
    dismiss,
    hold: () => {
      isHeld = true;
      for (const cancel of timers.values()) cancel();
      timers.clear();
    },
    release: () => {
      isHeld = false;
      for (const item of items) startTimer(item);
    },
    items: () => items,
    subscribe: (listener) => {
      listeners.add(listener);
      return () => listeners.delete(listener);
    },
  };
}
