// An auditor needs a permit to read the log. The command here checks the permit, and records each access.
import type { Static } from '@sinclair/typebox';
import { accept, defineCommand, type Aggregate, type Policy } from '@jointly/kernel';
import type { AssociationLookups } from '../../authority';
import { withAssociation } from '../../framework/lookups';
import { refusal } from '../../framework/refusals';
import { objectSchema } from '../../framework/schemas';
import { auditPermitStream } from '../../framework/streams';
import { findAuditPermit } from '../../party-states/association/roles';
import { lookFields, type AuditPermitEvent, type AuditPermitState } from './state';
import { grantsIn } from '../../party-states/association/state';
import { unchanged } from '../../framework/fold-table';

const input = objectSchema(lookFields);
type Input = Static<typeof input>;

const selfFilteringViews: readonly Input['view'][] = ['FINDINGS', 'EXPORT', 'REPORT'];

const isPermitted: Policy<Input, AuditPermitState, AssociationLookups> = ({ actor, now, data }, _, { association }) => {
  const permit = findAuditPermit(grantsIn(association.state), actor, now);
  if (!permit) return refusal('NOT_PERMITTED', { who: 'an auditor with a valid permit' });
  // A permit can be limited to some joint actions. What the auditor looks at (`about`) must then be one of them.
  const { actions: permittedActionIds } = permit.scope;
  // A checkpoint reveals no event, and auditors keep checkpoints from the beginning, so every auditor may have it.
  // Findings, exports and reports leave out by themselves what the permit does not cover.
  const isOpenToEveryPermit =
    data.at === 'CHECKPOINT' || (data.about === undefined && selfFilteringViews.includes(data.view));
  const isWithinPermit = !permittedActionIds || isOpenToEveryPermit || permittedActionIds.includes(data.about ?? '');
  return isWithinPermit ? undefined : refusal('OUTSIDE_PERMIT');
};

/** Sent before each answer to an auditor, so that every access is recorded. */
export const InspectLog = defineCommand<Input, AuditPermitState, AssociationLookups, AuditPermitEvent>({
  type: 'InspectLog',
  description:
    'An auditor looks at the log, within the scope of the permit and until it ends. One person is enough: two people gave this right before.',
  stream: ({ association, actor }) => auditPermitStream(association, actor),
  lookups: withAssociation,
  input,
  policies: [isPermitted],
  decide: ({ actor, data }) => accept({ type: 'LogInspected', data: { personId: actor, ...data } }),
});

export const auditPermit: Aggregate<AuditPermitState, AuditPermitEvent> = {
  category: 'auditPermit',
  initial: {},
  evolve: unchanged,
  commands: [InspectLog],
};
