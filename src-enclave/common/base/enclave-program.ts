/**
 * The name of the Node executable that ships next to the app on Windows and runs the processes that hold records. Firewall rules apply per
 * executable, and Electron's utility processes all share the app's executable. build/installer.nsh uses the same name.
 */
export const enclaveProgram = 'cloister-enclave.exe';
