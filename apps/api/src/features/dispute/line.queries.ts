// Finds what the log says about a disputed charge, booking or sale.
import { duesKind, openingKind } from '@jointly/domain';
import { latest, systemActor, type EnterpriseId, type PersonId } from '@jointly/kernel';
import { accounts, facts, history, type ItemDocument } from '@jointly/read-models';
import type { ReadModels } from '@jointly/installation';
import { kindOf } from '../joint-actions/kinds';
import { eventAt } from '../../core/queries/event-at';
import { defineQuery } from '../../core/queries/query';

interface Line {
  readonly enterpriseId: EnterpriseId;
  /** The id of an item of the member's account, a booking, a run or a sale. */
  readonly lineId: string;
}

/**
 * What the log says about something that a member could dispute; null if there is no such thing that the viewer may
 * see.
 */
export const disputableLine = defineQuery({
  waitsFor: [accounts, facts, history],
  latest: true,
  async answer(viewer, { enterpriseId, lineId }: Line, models) {
    const [item] = await models.accounts.itemsById([lineId]);
    const charge = item?.partyId === enterpriseId && item.actionId !== null ? item : undefined;
    const obligation = await models.indicators.obligation(enterpriseId, lineId);
    // An opening item may have been due years ago. The time to dispute it begins when the member learns of it.
    const dueAt =
      charge?.kind === 'OPENING'
        ? latest(charge.recordedAt, charge.dueAt ?? charge.recordedAt)
        : (charge?.dueAt ?? obligation?.dueAt);
    if (!dueAt) return null;
    const action = obligation?.action ?? { kind: actionCategory(charge!), id: charge!.actionId! };
    // The joint action may belong to a consortium, whose officers have rights there.
    if (!(await (await viewer.withRightsIn(action.id)).sees(enterpriseId))) return null;
    return {
      action: { ...action },
      dueAt,
      handledBy: await handledBy(lineId, models),
    };
  },
});

/** The kind of a joint action as events name it, such as "bulkPurchase". */
function actionCategory({ actionId, batchId, kind }: ItemDocument): string {
  if (batchId) return kind === 'OPENING' ? openingKind : duesKind;
  return kindOf(actionId!).targets[0]!.aggregate.category;
}

/** The most events that are read at first, steps from an event to its cause, and people that are returned. */
const searchLimit = 20;

/**
 * The people who recorded events about the disputed item. For an event that the system recorded, it is the person who
 * recorded its cause.
 */
async function handledBy(lineId: string, models: ReadModels): Promise<PersonId[]> {
  const people = new Set<PersonId>();
  let mentions = await models.history.mentions('THING', [lineId], 0, searchLimit);
  for (let steps = 0; steps < searchLimit && mentions.length > 0; steps++) {
    const recorded = mentions.flatMap(({ sequence }) => {
      const { data, metadata } = eventAt(sequence, models).event;
      // Only outcomes of disputes have an `outcomeId`. Mediating an earlier dispute does not count as being involved.
      return 'outcomeId' in data ? [] : metadata;
    });
    for (const { actor } of recorded) if (actor !== systemActor) people.add(actor);
    const causes = recorded.flatMap(({ actor, causationId }) => (actor === systemActor ? [causationId] : []));
    mentions = await models.history.mentions('EVENT', causes);
  }
  return [...people].slice(0, searchLimit);
}
