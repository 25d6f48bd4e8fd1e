/**
 * Beside the app on Windows: a Node for the processes that hold records. Firewall rules go by program, and every utility
 * process of Electron is the app's own. The name stands in build/installer.nsh too.
 */
export const enclaveProgram = 'cloister-enclave.exe';
