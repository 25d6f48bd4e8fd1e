// Implements the "Next region" menu item by simulating a press of F6, which `AppFrame` handles.

export function focusNextRegion(): void {
  const from = document.activeElement ?? document.body;
  from.dispatchEvent(new KeyboardEvent('keydown', { key: 'F6', code: 'F6', bubbles: true, cancelable: true }));
}
