// A command that others wait for keeps Windows from falling asleep by itself; the screen may go dark. Elsewhere the system
// has a command to put in front (docs/platforms.md).

/** ES_CONTINUOUS | ES_SYSTEM_REQUIRED of SetThreadExecutionState (winbase.h). */
const untilFurtherNotice = 0x80_00_00_01;

/** Until this process ends. */
export async function keepAwake(): Promise<void> {
  if (process.platform !== 'win32') return;
  const { load } = await import('koffi');
  load('kernel32.dll').func('uint32_t __stdcall SetThreadExecutionState(uint32_t)')(untilFurtherNotice);
}
