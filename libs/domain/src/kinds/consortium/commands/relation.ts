// Enterprises that belong together count as one when the statutes limit a member's shares. Outsiders are shareholders
// that do not use the consortium, such as investors. The statutes can limit their shares too.
import { described, recordAs, type EnterpriseId } from '@jointly/kernel';
import { enterpriseRefusal, isNotClusterAgent, type MemberLookups } from '../../../authority';
import { evidenceSchema } from '../../../parts/evidence';
import { withEnterprise } from '../../../framework/lookups';
import { enterpriseIdSchema } from '../../../framework/schemas';
import { relationFields } from '../events';
import { refusal } from '../refusals';
import { findGroupHead } from '../rules/members';
import type { Consortium } from '../state/consortium';
import { consortiumCommand, isOfficerOrCoordinator, type ConsortiumRule } from './consortium-command';

interface Relating {
  readonly enterpriseId: EnterpriseId;
  readonly relatedId?: EnterpriseId;
  readonly outsiders?: string;
}

const isRegistered: ConsortiumRule<unknown, MemberLookups> = (_consortium, _command, { enterprise }) =>
  enterpriseRefusal(enterprise.state);

function isOnlyOutsidersChanged({ relations }: Consortium, { enterpriseId, relatedId, outsiders }: Relating): boolean {
  const currentRelation = relations.get(enterpriseId);
  return currentRelation?.relatedId === relatedId && currentRelation?.outsiders !== outsiders;
}

/** Refuses to relate two enterprises that are in one group already, which means that they have the same group head. */
const areNotRelatedYet: ConsortiumRule<Relating> = (consortium, { data }) => {
  if (data.relatedId === undefined) return undefined;
  // The relation is named again when only the kind of outsider is corrected.
  if (isOnlyOutsidersChanged(consortium, data)) return undefined;
  const isSameGroup = findGroupHead(consortium, data.relatedId) === findGroupHead(consortium, data.enterpriseId);
  return isSameGroup ? refusal('RELATED_ALREADY') : undefined;
};

export const RecordRelation = consortiumCommand({
  type: 'RecordRelation',
  description:
    'An officer or a coordinator records that an enterprise holds its shares together with another one, or as an outsider. Recording it again without either removes the relation. An enterprise that then holds too many shares keeps them but gets no more. One person is enough: the members’ statutes leave it to one officer.',
  fields: {
    enterpriseId: enterpriseIdSchema,
    ...relationFields,
    evidence: described(evidenceSchema, 'A document that shows it, such as an extract of the register.'),
  },
  lookups: withEnterprise,
  allowed: [isNotClusterAgent],
  rules: [isOfficerOrCoordinator, isRegistered, areNotRelatedYet],
  decide: recordAs('RelationRecorded'),
});
