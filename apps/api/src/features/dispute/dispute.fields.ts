// The queries for disputes. A member disputes a charge or an obligation, and a mediator proposes an outcome.
import { sortBy, uniq } from 'es-toolkit';
import { orThrow } from '@jointly/kernel';
import { ApproveDisputeOutcome, billsCovering, buildDisputeId, ProposeDisputeOutcome } from '@jointly/domain';
import {
  accounts,
  directory,
  disputes,
  disputeShape,
  history,
  itemShape,
  personShape,
  type DisputeDocument,
  type PersonDocument,
} from '@jointly/read-models';
import type { ReadModels } from '@jointly/installation';
import { JointAction } from '../../core/graphql/types/interfaces';
import { defineField } from '../../core/fields/define-field';
import { filterAsync } from '../../core/queries/filter-async';
import { defineQuery } from '../../core/queries/query';
import { listRelatedBillIds } from '../accounts/related-bills';
import { peopleShownTo } from '../parties/association.fields';
import { refusalNow, type Who } from '../../core/queries/refusal';
import type { Viewer } from '../../core/rights/viewer';

/**
 * Finds out whether a person is involved in a dispute, and therefore can't decide in it. The result has `memberId` if
 * the person acts or acted for any member. Otherwise it has `recorded` if the person recorded an event about the
 * disputed item. The result is empty for a person who is not involved.
 */
export async function findInvolvement(disputeId: string, { person }: Who, models: ReadModels) {
  // An appointment that is only recorded was never confirmed, so the person never acted under it.
  const mandate = (await models.directory.mandatesOfPerson(person)).find(({ given }) => given !== 'RECORDED_ON_BEHALF');
  if (mandate) return { memberId: mandate.enterpriseId };
  const [dispute] = await models.disputes.byIds([disputeId]);
  // Events of the dispute itself do not count, since mediating is no involvement.
  const recorded = dispute && (await models.history.hasEventAbout([dispute.subjectId, person], disputeId));
  return recorded ? { recorded } : {};
}

/** The fields that a command on the dispute needs. */
export async function toCommandFields(dispute: DisputeDocument, sender: Who, models: ReadModels) {
  const { id: disputeId, enterpriseId, action } = dispute;
  return { disputeId, enterpriseId, action, ...(await findInvolvement(disputeId, sender, models)) };
}

/** The read models from which `findInvolvement` finds out who is involved. */
export const involvementModels = [directory, disputes, history];
const waitsFor = involvementModels;

/** The viewer's own involvement in a dispute. The command for a mediator's proposal needs it. */
export const viewersInvolvement = defineQuery({
  waitsFor,
  latest: true,
  answer: (viewer, disputeId: string, models) => findInvolvement(disputeId, viewer, models),
});

/**
 * Whether the viewer may see a dispute. Both sides may, and so may people who could approve an outcome, which a trial
 * of that command shows. A mediator who acts for a competitor may not see the dispute.
 */
async function maySee(viewer: Viewer, dispute: DisputeDocument, models: ReadModels): Promise<boolean> {
  // The joint action may belong to a consortium, whose officers have rights there.
  const viewerInAction = await viewer.withRightsIn(dispute.actionId);
  if (await viewerInAction.sees(dispute.enterpriseId)) return true;
  const fields = await toCommandFields(dispute, viewer, models);
  const refusal = await refusalNow(ApproveDisputeOutcome, fields, viewer, models);
  const lacksRight = refusal?.code === 'NOT_PERMITTED';
  const isInvolved = refusal?.code === 'TAKES_PART';
  return !lacksRight && !isInvolved;
}

const keepVisible = (viewer: Viewer, candidates: readonly DisputeDocument[], models: ReadModels) =>
  filterAsync(candidates, (dispute) => maySee(viewer, dispute, models));

/** The disputes with these ids that the viewer may see. */
export const disputesShownTo = async (viewer: Viewer, ids: readonly string[], models: ReadModels) =>
  keepVisible(viewer, await models.disputes.byIds(ids), models);

/** The disputes about a joint action, the oldest first. */
export const actionDisputes = defineField(JointAction, 'disputes', {
  description: 'The disputes that the viewer may see.',
  type: [disputeShape],
  cost: 100,
  waitsFor,
  answer: async (viewer, { id: action }, models): Promise<DisputeDocument[]> =>
    keepVisible(viewer, await models.disputes.disputes({ action }), models),
});

export const disputesOfBatches = defineField('Query', 'batchDisputes', {
  description:
    'The disputes about dues and opening items that the viewer may see, the latest first. They belong to no joint action.',
  type: [disputeShape],
  cost: 100,
  waitsFor,
  answer: async (viewer, _args, models): Promise<DisputeDocument[]> =>
    keepVisible(viewer, await models.disputes.ofBatches(), models),
});

export async function mayMediate(sender: Who, dispute: DisputeDocument, models: ReadModels): Promise<boolean> {
  const fields = await toCommandFields(dispute, sender, models);
  const refusal = await refusalNow(ProposeDisputeOutcome, fields, sender, models);
  return !refusal;
}

/** Everybody who could propose an outcome. */
export const mediators = defineField(disputeShape, 'mediators', {
  description:
    'The mediators who can propose an outcome now, which are those without a part in the matter. Empty while an outcome is proposed. If there is nobody otherwise, a coordinator can give the role to somebody from outside.',
  type: [personShape],
  cost: 100,
  waitsFor,
  async answer(viewer, { id }, models): Promise<PersonDocument[]> {
    const { association, officers } = viewer;
    const dispute = orThrow((await models.disputes.byIds([id]))[0], 'the dispute');
    const mediatorIds = await filterAsync(uniq(officers), (person) =>
      mayMediate({ association, person }, dispute, models),
    );
    return peopleShownTo(viewer, mediatorIds, models);
  },
});

export const disputeOfItem = defineField(itemShape, 'lastDispute', {
  description: 'The dispute about it, also after it has ended. Null if there never was one.',
  type: disputeShape,
  nullable: true,
  cost: 100,
  waitsFor: [accounts, ...involvementModels],
  async answer(viewer, { id }, models) {
    const [item] = await models.accounts.itemsById([id]);
    if (!item?.actionId) return null;
    // The id of a dispute follows from its item, so a dispute is found even if the item does not name it.
    const { partyId, actionId, disputeId } = item;
    const billIds = await listRelatedBillIds(item, billsCovering, models);
    const disputeIds = disputeId ? [disputeId] : billIds.map((billId) => buildDisputeId(partyId, billId, actionId));
    return sortBy(await disputesShownTo(viewer, disputeIds, models), ['endsAt']).at(-1) ?? null;
  },
});
