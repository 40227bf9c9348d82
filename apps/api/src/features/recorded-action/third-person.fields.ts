// Tells a form beforehand whether two officers will be enough for a record, its correction or its withdrawal.
import { ID } from '@nestjs/graphql';
import { Type } from '@sinclair/typebox';
import { Value } from '@sinclair/typebox/value';
import { mapAsync, without } from 'es-toolkit';
import {
  countApprovalsNeeded,
  findFirmsIn,
  foreseesThirdPerson,
  recordFiguresRefusal,
  recordStatementFields,
  type RecordChange,
  type RecordStatement,
} from '@jointly/domain';
import type { ReadModels } from '@jointly/installation';
import { described, enumSchema, ifSet, type EnterpriseId } from '@jointly/kernel';
import { defineDocument, directory, recordedActions } from '@jointly/read-models';
import { OptionalArg } from '../../core/fields/arg-decorators';
import { defineField } from '../../core/fields/define-field';
import { domainData, nestedInputType } from '../../core/graphql/types/input';
import { forbidden } from '../../core/http/fault';
import { requireAssociation } from '../../core/queries/states';
import type { Viewer } from '../../core/rights/viewer';
import { loadConcernedMembers } from '../proposals/record-changes';
import { lacksAwardApprovers, lacksStandIn } from '../proposals/stand-ins';
import { completeRecord } from './record.mutations';
import { figuresSchema, loadVersion } from './shares.fields';

const needSchema = enumSchema('RecordThirdPersonNeed', 'Whether a record needs more people than two officers.', {
  NOT_NEEDED: 'One other officer is enough.',
  POSSIBLE: 'The figures are incomplete, and all other coordinators and treasurers act for members.',
  UNLESS_ESTIMATE: 'The officers’ firms have a stake. A record with `isEstimate` would need no third person.',
  NEEDED: 'The officers’ firms have a stake, and the version that counts is no estimate.',
  ABOVE_LIMIT: 'It bills more than `directAwardLimit`, and needs as many approvals as an award.',
});

class PlannedRecordArgs {
  @OptionalArg(nestedInputType(figuresSchema, 'figures'), 'The figures of the action, once they are known.')
  figures?: object | null;

  @OptionalArg(recordStatementFields.settlement, 'Absent for OUTSIDE.')
  settlement?: RecordStatement['settlement'] | null;

  @OptionalArg(String, 'The name of the supplier or buyer, whether it is registered or not.')
  partyName?: string | null;

  @OptionalArg(ID, 'The member that was itself the supplier or the buyer.')
  partyMemberId?: EnterpriseId | null;

  @OptionalArg(ID, 'The record that would be corrected. Without `figures`, it would be stated again as it is.')
  corrects?: string | null;

  @OptionalArg(ID, 'In place of all other arguments: the record that would be withdrawn.')
  withdraws?: string | null;
}

/** Returns the versions `before` and `after` the planned step. Undefined while the figures would be refused. */
async function readChange(args: PlannedRecordArgs, models: ReadModels): Promise<RecordChange | undefined> {
  const { currency } = await requireAssociation(models);
  const before = await loadVersion(args.withdraws ?? args.corrects, models);
  if (args.withdraws) return { before, after: undefined, currency };
  if (before && !args.figures) return { before, after: before, currency };
  const figures: unknown = args.figures && domainData(figuresSchema, args.figures);
  if (!Value.Check(figuresSchema, figures)) return undefined;
  const [partyMember] = args.partyMemberId ? await models.directory.enterprisesById([args.partyMemberId]) : [];
  const party = ifSet({
    partyName: args.partyName ?? undefined,
    partyMemberId: partyMember?.id,
  });
  // No stake depends on the title, the cluster or the supplier's id.
  const stated = { ...figures, ...party, title: '', clusterId: '', settlement: args.settlement ?? 'OUTSIDE' };
  const after = { ...(await completeRecord(stated, models)), supplierId: 'supplier_any' };
  return recordFiguresRefusal(after, currency) ? undefined : { before, after, currency };
}

async function haveAllOtherOfficersFirms({ bookkeepers, person }: Viewer, models: ReadModels): Promise<boolean> {
  const mandates = await mapAsync(without(bookkeepers, person), (officer) =>
    models.directory.mandatesOfPerson(officer),
  );
  return mandates.length > 0 && mandates.every(({ length }) => length > 0);
}

async function findNeed(args: PlannedRecordArgs, viewer: Viewer, models: ReadModels) {
  const change = await readChange(args, models);
  if (!change) return (await haveAllOtherOfficersFirms(viewer, models)) ? 'POSSIBLE' : 'NOT_NEEDED';
  if (countApprovalsNeeded(change, viewer) > 1) return 'ABOVE_LIMIT';
  // A third person is needed if no other officer's approval would be impartial, because of the firms they act for.
  const firmsOf = findFirmsIn(change, await loadConcernedMembers(change, models));
  const needsThird = (after: RecordChange['after']) =>
    foreseesThirdPerson({ ...change, after }, viewer.person, viewer.bookkeepers, firmsOf);
  if (!needsThird(change.after)) return 'NOT_NEEDED';
  const isNeededForEstimate = needsThird(change.after && { ...change.after, settlement: 'OUTSIDE', isEstimate: true });
  return isNeededForEstimate ? 'NEEDED' : 'UNLESS_ESTIMATE';
}

export const recordThirdPerson = defineField('Query', 'recordThirdPerson', {
  description:
    'Whether the viewer’s `recordJointAction` or `withdrawRecordedAction` would need a third person. It saves nothing. For coordinators and treasurers.',
  type: defineDocument('RecordThirdPerson', 'Who would have to approve a planned record.', {
    need: described(needSchema, 'Whether two officers are enough, or why not.'),
    hasNobody: described(Type.Boolean(), 'Whether a third person is called for, and there is none.'),
  }),
  args: PlannedRecordArgs,
  cost: 100,
  waitsFor: [directory, recordedActions],
  async answer(viewer, args, models) {
    if (!viewer.isCoordinatorOrTreasurer) throw forbidden('Only coordinators and treasurers can record past actions.');
    const need = await findNeed(args, viewer, models);
    if (need === 'ABOVE_LIMIT') return { need, hasNobody: lacksAwardApprovers(viewer) };
    // `bookkeepers` are the coordinators and treasurers. With only two, a member's delegate has to stand in.
    const needsStandIn = need !== 'NOT_NEEDED' && viewer.bookkeepers.length <= 2;
    return { need, hasNobody: needsStandIn && (await lacksStandIn(viewer, models)) };
  },
});
