// A split is an expense that a member paid and entered itself, to share it with others. It can reach them without an
// officer's approval, and then has `checksNeeded`. This file has the two commands that can follow: an officer checks
// the split so that it counts in the results, or the member that entered it (`splitBy`) withdraws it.
import { Type } from '@sinclair/typebox';
import { accept, described, orThrow } from '@jointly/kernel';
import { coordinatorsAndTreasurers, type AssociationLookups, type MemberLookups } from '../../../authority';
import { enterpriseOfCommand, withEnterprise } from '../../../framework/lookups';
import { enterpriseIdSchema, objectionSchema, positiveIntegerSchema } from '../../../framework/schemas';
import { everMandated } from '../../../party-states/enterprise/state';
import { lookUpMembers } from '../approvals';
import { recordCommand, type RecordRule } from '../record-command';
import { describeDecision, noOtherChangeWaits } from '../recording';
import { refusal } from '../refusals';
import { isVouchedFor } from './counting';
import { onlyOfficersCorrect } from './limits';
import { isAuthor, isPayersDelegate } from './rules';

const checkFields = {
  version: described(positiveIntegerSchema, 'The record’s `version` as the officer saw it.'),
  mayCount: described(Type.Boolean(), 'False to leave the split out of the results, or to take a check back.'),
};

const mayCheck: RecordRule<{ readonly version?: number }, AssociationLookups> = ({ current }, command, known) => {
  const { association, actor, data } = command;
  if (!current?.checksNeeded || !current.splitBy)
    return refusal('ALREADY_DECIDED', { status: 'approved', field: 'recordId' });
  const payer = orThrow(lookUpMembers(association, [current.splitBy], known)[current.splitBy], 'the payer');
  if (everMandated(payer.state, actor)) return refusal('OWN_MATTER');
  const isOutdated = data.version !== undefined && data.version !== current.version;
  return isOutdated ? refusal('FIGURES_CHANGED', { field: 'version' }) : undefined;
};

export const CheckSplit = recordCommand<AssociationLookups, typeof checkFields>({
  type: 'CheckSplit',
  description:
    'A coordinator or treasurer who never acted for the payer checks a split that nobody approved. Its confirmed shares then count for participation, and their saving after `checksNeeded` checks. Debts don’t depend on it. One person is enough: the payer and the other members stand behind the split too.',
  fields: checkFields,
  allowed: coordinatorsAndTreasurers,
  rules: [mayCheck],
  decide: ({ actor, data }, { current }) =>
    current?.checks?.[actor] === data.mayCount ? accept() : accept({ type: 'SplitChecked', data }),
});

const withdrawalFields = {
  enterpriseId: described(enterpriseIdSchema, 'The member that entered the split.'),
  reason: objectionSchema,
};

export const WithdrawSplit = {
  ...recordCommand<MemberLookups, typeof withdrawalFields>({
    type: 'WithdrawSplit',
    description:
      'A member withdraws its own split that no officer has approved or checked. It then owes back what was repaid. One person is enough: it is the member’s own affair.',
    fields: withdrawalFields,
    lookups: withEnterprise,
    allowed: [isPayersDelegate],
    rules: [
      isAuthor('recordId'),
      (record, { actor }) =>
        record.current && !isVouchedFor(record.current)
          ? noOtherChangeWaits(record, 'WithdrawSplit', actor)
          : onlyOfficersCorrect(),
    ],
    decide(command, record, known) {
      const { reason, enterpriseId: splitBy } = command.data;
      const data = { ...describeDecision(command, record, known), reason, splitBy };
      return accept({ type: 'RecordedActionWithdrawn', data });
    },
  }),
  onBehalfOf: enterpriseOfCommand,
};
