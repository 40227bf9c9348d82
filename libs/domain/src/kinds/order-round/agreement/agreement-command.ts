// The helpers that define commands on a supply agreement. `command` defines one command, and `approval` defines a pair
// that approves or rejects a proposal. Both add the field `agreementId`, and refuse a missing or ended agreement.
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
  // New terms can be proposed for an agreement that has ended. Commands stay possible while such a proposal waits.
  isUnderway: ({ status, proposed }) => (status === 'ACTIVE' || proposed ? undefined : refusal('AGREEMENT_ENDED')),
});
