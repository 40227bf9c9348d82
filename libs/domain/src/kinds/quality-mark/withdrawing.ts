// Takes back a licence to use a quality mark that was given by mistake. One person proposes this, and another approves
// it. A holder's `licences` is a history, and `latestGrant.place` is the index at which its latest licence begins.
import { omit } from 'es-toolkit';
import { accept, described, firstRefusal } from '@jointly/kernel';
import { needsSecondPerson } from '../../authority';
import { withEnterprise, type ByEnterprise } from '../../framework/lookups';
import { enterpriseIdSchema, reasonSchema } from '../../framework/schemas';
import { withSame } from '../../framework/replacing';
import { notInOwnMatter } from '../../joint-action/another-person';
import { evidenceSchema } from '../../parts/evidence';
import { markCommand, type MarkRule } from './applying';
import { certifiers } from './editing';
import { refusal } from './refusals';
import { getMarkHolder, type MarkHolder } from './state';

/**
 * Whether the latest licence can be withdrawn. It can't after an audit found a fault, since that would wipe out the
 * finding.
 */
export const canWithdrawLicence = ({ latestGrant, licences, pending }: MarkHolder): boolean =>
  latestGrant !== undefined &&
  !pending.has('LICENCE') &&
  licences.slice(latestGrant.place).every(({ standing }) => standing !== 'SUSPENDED' && standing !== 'REVOKED');

/**
 * Refuses the withdrawal if there is no licence, or if it has findings. At the approval, this rule runs again with
 * `now` set to the time of the proposal. So it also refuses a licence that was granted after the proposal.
 */
const isWithdrawable: MarkRule<ByEnterprise> = (mark, { data, now }) => {
  const holder = getMarkHolder(mark, data.enterpriseId);
  const grantedLicence = holder.latestGrant && holder.licences[holder.latestGrant.place];
  if (!grantedLicence || grantedLicence.decidedAt > now) return refusal('NOTHING_TO_WITHDRAW');
  return canWithdrawLicence(holder) ? undefined : refusal('LICENCE_HAS_FINDINGS');
};

export const WithdrawMarkLicence = needsSecondPerson(
  markCommand({
    type: 'WithdrawMarkLicence',
    description:
      'A coordinator, the commission, an inspector or a verifier takes back a member’s latest licence, which was given by mistake. It then counts for no day. A licence that it had replaced applies again. The member has to agree on a signed paper, since it gets no notice. It takes two people who do not act for the member.',
    fields: {
      enterpriseId: described(enterpriseIdSchema, 'The member that got the licence by mistake.'),
      reason: described(reasonSchema, 'What the mistake was. Stored encrypted.'),
      evidence: described(evidenceSchema, 'The paper on which this member agrees.'),
    },
    lookups: withEnterprise,
    allowed: certifiers,
    rules: [notInOwnMatter, isWithdrawable],
    replacesWaiting: withSame('enterpriseId'),
    decide: ({ data }) => accept({ type: 'MarkLicenceWithdrawn', data: omit(data, ['evidence']) }),
  }),
  // A second person is always needed, and must be a certifier too.
  () => true,
  (command, mark, known) => firstRefusal(certifiers, command, mark, known),
);
