// Mandates of people who were elected to act for an enterprise: by its network, or by the meeting of a consortium.
import type { Static } from '@sinclair/typebox';
import { accept, defineCommand, optional, type StreamState } from '@jointly/kernel';
import {
  amountSchema,
  enterpriseIdSchema,
  idSchema,
  instantSchema,
  personIdSchema,
  objectSchema,
} from '../../framework/schemas';
import { enterpriseStream } from '../../framework/streams';
import { systemOnly } from '../../framework/system-only';
import type { EnterpriseState } from './state';
import { mandateScopesSchema, type EnterpriseEvent } from './events';

const mandateIds = { enterpriseId: enterpriseIdSchema, mandateId: idSchema };

const giveInput = objectSchema({
  ...mandateIds,
  personId: personIdSchema,
  scopes: mandateScopesSchema,
  /** The largest amount of one commitment under the mandate. */
  most: optional(amountSchema),
  start: instantSchema,
  end: optional(instantSchema),
});
type NoLookups = Record<never, StreamState>;

/** Repeating this changes nothing, and a mandate that was withdrawn stays withdrawn. */
export const GiveMandate = defineCommand<Static<typeof giveInput>, EnterpriseState, NoLookups, EnterpriseEvent>({
  type: 'GiveMandate',
  description: 'The system gives an elected leader the mandate of an enterprise.',
  stream: ({ association, data }) => enterpriseStream(association, data.enterpriseId),
  input: giveInput,
  policies: [systemOnly],
  decide: ({ data }, enterprise) =>
    enterprise.status === 'REGISTERED' && !enterprise.mandates.has(data.mandateId)
      ? accept({ type: 'DelegateAppointed', data: { ...data, consent: { how: 'ELECTED' } } })
      : accept(),
});

const endInput = objectSchema(mandateIds);

export const TakeMandateBack = defineCommand<Static<typeof endInput>, EnterpriseState, NoLookups, EnterpriseEvent>({
  type: 'TakeMandateBack',
  description: 'The system ends an elected leader’s mandate of an enterprise.',
  stream: ({ association, data }) => enterpriseStream(association, data.enterpriseId),
  input: endInput,
  policies: [systemOnly],
  decide: ({ data }, enterprise) => {
    const mandate = enterprise.status === 'REGISTERED' ? enterprise.mandates.get(data.mandateId) : undefined;
    return mandate && mandate.endedAt === undefined ? accept({ type: 'MandateEnded', data }) : accept();
  },
});
