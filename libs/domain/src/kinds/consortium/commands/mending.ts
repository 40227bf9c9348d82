// Commands that call off a consortium, move the deadline for its registration, or correct its registration.
import { accept, described, optional, recordAs } from '@jointly/kernel';
import { coordinatorsOnly, rejectLapsedPapers } from '../../../authority';
import { instantSchema, nameSchema, reasonSchema } from '../../../framework/schemas';
import { evidenceSchema } from '../../../parts/evidence';
import type { ConsortiumEvent } from '../events';
import { refusal } from '../refusals';
import { consortiumCommand, type ConsortiumRule } from './consortium-command';

/** Refuses once the consortium is founded, because its founders then owe the price of their shares. */
const bindsNobody: ConsortiumRule = ({ status }) => (status === 'PROPOSED' ? undefined : refusal('FOUNDERS_BOUND'));

/** Nobody holds shares before the founding, or after the last member has gone. No meeting can end the consortium then. */
const hasNoShareholder: ConsortiumRule = ({ shares }) => (shares.isEmpty() ? undefined : refusal('FOUNDERS_BOUND'));

export const CallOffConsortium = consortiumCommand({
  type: 'CallOffConsortium',
  description:
    'A coordinator calls off a consortium that is not founded yet, or dissolves one that has no shareholder left. One person is enough: nobody holds a share, and no debt changes.',
  fields: { reason: described(reasonSchema, 'The history keeps this explanation.') },
  allowed: coordinatorsOnly,
  rules: [hasNoShareholder],
  decide: ({ data }, consortium) => {
    const ended: ConsortiumEvent =
      consortium.status === 'PROPOSED'
        ? { type: 'ConsortiumAbandoned', data: { ...data, charges: [] } }
        : { type: 'ConsortiumDissolved', data };
    return { events: [...rejectLapsedPapers(consortium), ended] };
  },
});

export const MoveRegistrationDate = consortiumCommand({
  type: 'MoveRegistrationDate',
  description:
    'A coordinator moves the deadline for the registration of a consortium that is not founded yet. One person is enough: every signer can still withdraw.',
  fields: { registrationDueAt: described(instantSchema, 'The new deadline.') },
  allowed: coordinatorsOnly,
  rules: [
    bindsNobody,
    (_consortium, { data, now }) =>
      data.registrationDueAt > now ? undefined : refusal('DEADLINE_PASSED', { field: 'registrationDueAt' }),
  ],
  decide: ({ data }, { registrationDueAt }) =>
    data.registrationDueAt === registrationDueAt ? accept() : accept({ type: 'RegistrationDateMoved', data }),
});

export const CorrectRegistration = consortiumCommand({
  type: 'CorrectRegistration',
  description:
    'A coordinator corrects the registration number of a consortium. One person is enough: it records a paper that members can check.',
  fields: {
    registrationNumber: described(nameSchema, 'Its public registration number.'),
    evidence: optional(evidenceSchema, 'Another extract of the register. Absent if it stays the same.'),
  },
  allowed: coordinatorsOnly,
  rules: [({ enterpriseId }) => (enterpriseId === undefined ? refusal('NOT_REGISTERED') : undefined)],
  decide: recordAs('RegistrationCorrected'),
});
