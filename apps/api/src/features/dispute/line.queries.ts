// Finds what the log says about a disputed charge, booking or sale.
import { duesKind, openingKind } from '@jointly/domain';
import {
  kindOfId,
  latest,
  orThrow,
  systemActor,
  type ActionRef,
  type EnterpriseId,
  type PersonId,
} from '@jointly/kernel';
import { accounts, facts, history, type ItemDocument } from '@jointly/read-models';
import type { ReadModels } from '@jointly/installation';
import { eventAt } from '../../core/queries/event-at';
import { defineQuery } from '../../core/queries/query';

interface Line {
  readonly enterpriseId: EnterpriseId;
  /** The id of an item of the member's account, a booking, a run or a sale. */
  readonly lineId: string;
}

/**
 * Looks up a line, which is a charge or an obligation that a member could dispute. Returns the line's joint action, its
 * due date, and the people who recorded events about it. Returns null if the viewer can see no such line.
 */
export const disputableLine = defineQuery({
  waitsFor: [accounts, facts, history],
  latest: true,
  async answer(viewer, { enterpriseId, lineId }: Line, models) {
    const [item] = await models.accounts.itemsById([lineId]);
    const isMembersCharge = item?.partyId === enterpriseId && item.actionId !== null;
    const charge = isMembersCharge ? item : undefined;
    const obligation = await models.indicators.obligation(enterpriseId, lineId);
    const chargeDueAt = charge ? findDueDate(charge) : undefined;
    const dueAt = chargeDueAt ?? obligation?.dueAt;
    if (!dueAt) return null;
    const action = obligation?.action ?? describeAction(orThrow(charge, 'the disputed charge'));
    // The joint action may belong to a consortium, whose officers have rights there.
    const viewerInAction = await viewer.withRightsIn(action.id);
    if (!(await viewerInAction.sees(enterpriseId))) return null;
    return {
      action: { ...action },
      dueAt,
      handledBy: await findHandlers(lineId, models),
    };
  },
});

/**
 * Returns the date from which the time to dispute a charge is counted. An opening balance may have been due years ago,
 * so its time does not begin before it was recorded.
 */
const findDueDate = ({ kind, dueAt, recordedAt }: ItemDocument) =>
  kind === 'OPENING' ? latest(recordedAt, dueAt ?? recordedAt) : dueAt;

/** The joint action or the batch that a charge is from, with its kind as events name it, such as "bulkPurchase". */
function describeAction({ actionId, batchId, kind }: ItemDocument): ActionRef {
  const id = orThrow(actionId, 'the joint action of a disputed charge');
  if (batchId) return { kind: kind === 'OPENING' ? openingKind : duesKind, id };
  return { kind: orThrow(kindOfId(id), 'the kind of a joint action'), id };
}

const maxEventsAboutLine = 20;
const maxStepsToCause = 20;
const maxHandlers = 20;

/**
 * The people who recorded events about the disputed item. For an event that the system recorded, it is the person who
 * recorded its cause.
 */
async function findHandlers(lineId: string, models: ReadModels): Promise<PersonId[]> {
  const people = new Set<PersonId>();
  const { entries } = await models.history.about(lineId, { first: maxEventsAboutLine });
  let mentions = entries.map(({ since }) => ({ sequence: since }));
  for (let steps = 0; steps < maxStepsToCause && mentions.length > 0; steps++) {
    const recordings = mentions.flatMap(({ sequence }) => {
      const { data, metadata } = eventAt(sequence, models).event;
      // Only outcomes of disputes have an `outcomeId`. Mediating an earlier dispute does not count as being involved.
      const isDisputeOutcome = 'outcomeId' in data;
      return isDisputeOutcome ? [] : [metadata];
    });
    const causeIds: string[] = [];
    for (const { actor, causationId } of recordings) {
      if (actor === systemActor) causeIds.push(causationId);
      else people.add(actor);
    }
    mentions = await models.history.mentions('EVENT', causeIds);
  }
  return [...people].slice(0, maxHandlers);
}
