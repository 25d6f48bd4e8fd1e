// The state of the connections in a simulation that runs the study protocol, as its hospitals have reported it.

import { z } from 'zod';

const count = z.int().nonnegative();

/** The ways in which the user can falsify the simulated server's evidence. */
export const tamperingSchema = z.enum(['wrong-software', 'altered-evidence', 'other-connection']);
export type Tampering = z.infer<typeof tamperingSchema>;

const hospitalLinkSchema = z.object({
  id: z.string(),
  /** True once the hospital has matched the terms with the approved hash, and its disclosure gate has allowed the study. */
  hasApproved: z.boolean(),
  /** The verifier's latest verdict on the server's simulated evidence. */
  attestation: z.enum(['pending', 'accepted', 'refused']),
  /** The verifier's error code while the verdict is `refused`. */
  refusal: z.string().nullable(),
  /** The bytes that went through the connection, including handshakes and padding. */
  bytesUp: count,
  bytesDown: count,
  /** The current pad book, in the direction that has less left. Null without one-time pads. */
  pad: z.object({ leftBytes: count, totalBytes: count }).nullable(),
});
export type HospitalLink = z.infer<typeof hospitalLinkSchema>;

export const runLinksSchema = z.object({
  /** Empty until the server has started. */
  hospitals: z.array(hospitalLinkSchema),
  /** The number of disclosures that the hospitals' gates have allowed. */
  disclosures: count,
  /** How the model updates among them reached the server. Null before the first update. */
  updates: z.enum(['secure-sum', 'clear']).nullable(),
  isServing: z.boolean(),
  tampering: tamperingSchema.nullable(),
});
export type RunLinks = z.infer<typeof runLinksSchema>;

export const noLinks: RunLinks = { hospitals: [], disclosures: 0, updates: null, isServing: false, tampering: null };
