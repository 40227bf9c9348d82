// Mandates of people who were elected to act for an enterprise: by its network, or by the meeting of a consortium.
import { accept } from '@jointly/kernel';
import { enterpriseIdSchema, idSchema } from '../../framework/schemas';
import { mandateFields } from '../../party-states/enterprise/events';
import { enterpriseSystemCommand } from './define';

/**
 * Gives the mandate only if its id is new. So a repeated command changes nothing, and can't revive an ended mandate.
 */
export const GiveMandate = enterpriseSystemCommand({
  type: 'GiveMandate',
  description: 'The system gives an elected leader the mandate of an enterprise.',
  fields: mandateFields,
  decide: ({ data }, enterprise) =>
    enterprise.status === 'REGISTERED' && !enterprise.mandates.has(data.mandateId)
      ? accept({ type: 'DelegateAppointed', data: { ...data, consent: { how: 'ELECTED' } } })
      : accept(),
});

export const TakeMandateBack = enterpriseSystemCommand({
  type: 'TakeMandateBack',
  description: 'The system ends an elected leader’s mandate of an enterprise.',
  fields: { enterpriseId: enterpriseIdSchema, mandateId: idSchema },
  decide: ({ data }, enterprise) => {
    const mandate = enterprise.status === 'REGISTERED' ? enterprise.mandates.get(data.mandateId) : undefined;
    return mandate && mandate.endedAt === undefined ? accept({ type: 'MandateEnded', data }) : accept();
  },
});
