// Defines commands on a supply agreement.
import { noSuch } from '../../../framework/refusals';
import { supplyAgreementStream } from '../../../framework/streams';
import { commandsOn } from '../../../joint-action/commands-on';
import { refusal } from '../refusals';
import type { AgreementEvent } from './events';
import type { Agreement } from './state';

export const { command, approval } = commandsOn<Agreement, AgreementEvent, 'agreementId'>({
  id: 'agreementId',
  idDescription: 'The agreement, as `supplyAgreements` lists it.',
  stream: supplyAgreementStream,
  notFound: noSuch('supply agreement', 'agreementId'),
  // New terms can be proposed for an agreement that has ended.
  isUnderway: ({ status, proposed }) => (status === 'ACTIVE' || proposed ? undefined : refusal('AGREEMENT_ENDED')),
});
