// Keeps Windows from going to sleep during a command that other parties wait for; the screen may still turn off. Other systems have a
// wrapper command for this (docs/install.md#requirements).

/** ES_CONTINUOUS | ES_SYSTEM_REQUIRED of SetThreadExecutionState (winbase.h). */
const preventSleepFlags = 0x80_00_00_01;

/** Prevents automatic sleep until this process ends. Does nothing except on Windows. */
export async function keepAwake(): Promise<void> {
  if (process.platform !== 'win32') return;
  const { load } = await import('koffi');
  load('kernel32.dll').func('uint32_t __stdcall SetThreadExecutionState(uint32_t)')(preventSleepFlags);
}
