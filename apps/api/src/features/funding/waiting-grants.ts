// Handles the mutation `addLateGrant`, which adds a grant to a funding and needs a second person's approval.
//
// If somebody sends the same grant again while it waits, as to correct its amount, the new one replaces the first. It
// is the same grant if it has the same grantor and the same attached document. The domain can't compare grantors'
// names, since they are encrypted in the log. So they are compared here, and the command gets the result as
// `sameGrantorAs`.
import { AddLateGrant } from '@jointly/domain';
import { isSealed, sealedAt } from '@jointly/kernel';
import { proposals, wholeList } from '@jointly/read-models';
import type { MutationHandler } from '../../core/commands/handler';
import { eventAt } from '../../core/queries/event-at';
import { defineQuery } from '../../core/queries/query';

type NewGrant = { readonly actionId: string; readonly grantor: string };

const isSameName = (name: string | null, otherName: string): boolean =>
  name?.trim().toLowerCase() === otherName.trim().toLowerCase();

/** The ids of the changes by which the viewer has proposed a grant of this grantor. */
const waitingGrantsOf = defineQuery({
  waitsFor: [proposals],
  async answer(viewer, { actionId, grantor }: NewGrant, models) {
    const { entries } = await models.proposals.open(wholeList, actionId);
    const ownGrants = entries.filter(
      ({ mutation, proposedById }) => mutation === 'addLateGrant' && proposedById === viewer.person,
    );
    const changeIds = ownGrants.flatMap(({ since }) => {
      const { event } = eventAt(since, models);
      const { grantor: name, changeId } = event.data;
      return isSealed(name) && isSameName(models.name(sealedAt(name, event)), grantor) ? (changeId as string) : [];
    });
    return { changeIds };
  },
});

export const addLateGrant: MutationHandler = async ({ ask, send }, data) => {
  const { actionId, grantor } = data as NewGrant;
  const { changeIds } = await ask(waitingGrantsOf, { actionId, grantor });
  return send(AddLateGrant, { ...data, ...(changeIds.length > 0 && { sameGrantorAs: changeIds }) });
};
