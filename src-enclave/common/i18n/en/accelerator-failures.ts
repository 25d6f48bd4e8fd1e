// The English errors of starting an accelerator and connecting to it.

export const acceleratorFailures = {
  acceleratorUnreachable:
    'An accelerator could not be reached. Check that it is running, and that its address is complete. The address must end in # and a fingerprint if the accelerator printed one, and only then.',
  acceleratorKeyDiffers:
    'An accelerator’s key does not match the fingerprint {{fingerprint}}, so nothing was sent to it. Ask its operator for the address that it printed when it started.',
  acceleratorKeyUnusable:
    'The accelerator’s key {{path}} cannot be read or created. Name a file with an unencrypted P-256 private key, or a new file in a writable folder.',
} as const;
