// The calls about this hospital's consortia that the enclave answers. It keeps the hospital's identity and the hospitals that it knows.

import { z } from 'zod';
import { fetchedOffersSchema } from '../schemas/study/consortium.ts';
import { nameInStudySchema } from '../schemas/study/count-terms.ts';
import {
  consortiumIdSchema,
  consortiumViewSchema,
  memberQuestionSchema,
  offersOutcomeSchema,
} from '../schemas/study/known-members.ts';
import { invoke } from './contract.ts';

export const ofConsortium = z.object({ consortium: consortiumIdSchema });

/** Forgets a known hospital, whose next study then needs the members' code again. */
export const forgetMemberCall = invoke(ofConsortium.extend({ member: nameInStudySchema }), z.void());

export const enclaveConsortiumCalls = {
  /** Lists the consortia. Those of real studies are missing while the stored data is locked. */
  list: invoke(z.void(), z.array(consortiumViewSchema)),
  /** Implements `MemberKeeper` for the process that fetches offers. */
  askMember: invoke(ofConsortium.extend({ question: memberQuestionSchema }), z.string()),
  /** Decrypts and checks offers, and saves each as an invitation. A server may send one for each of its unfinished studies. */
  takeOffers: {
    ...invoke(ofConsortium.extend({ fetched: fetchedOffersSchema }), offersOutcomeSchema),
    maxInputCharacters: 100_000_000,
  },
  forgetMember: forgetMemberCall,
  /** Replaces the identity that the hospital uses in this consortium, and so in every other one that shares it. */
  replaceIdentity: invoke(ofConsortium, z.void()),
} as const;
