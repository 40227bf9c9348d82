// A split is an expense that one member has paid and shares with others. This file has two things that a member can do
// towards another one: refuse to be named in its future splits, and remind it to repay its share.
import { ID } from '@nestjs/graphql';
import { partnersStream, RefuseSplits, RemindDebtor, type Partners } from '@jointly/domain';
import type { ReadModels } from '@jointly/installation';
import { enterpriseShape, recordedActions } from '@jointly/read-models';
import { unknownId } from '../../../core/commands/handler';
import { mutation } from '../../../core/commands/mutation';
import { defineField } from '../../../core/fields/define-field';
import { defineQuery } from '../../../core/queries/query';
import { stateLoader } from '../../../core/queries/states';

export const loadPartners = stateLoader<Partners>(partnersStream);

export const refusedPayerIds = defineField(enterpriseShape, 'refusedPayerIds', {
  description: 'The members whose splits it refuses with `refuseSplits`. Empty unless the viewer acts for it.',
  type: [ID],
  waitsFor: [],
  answer: async (viewer, { id }, models) =>
    (await viewer.actsFor(id)) ? (await loadPartners(id, models)).refusedIds : [],
});

export const refuseSplits = mutation(RefuseSplits);

type Pair = Readonly<Record<'enterpriseId' | 'debtorId', string>>;

/** The debts that stay open after those in the other direction are offset, the latest first. */
const listOpenClaims = async ({ enterpriseId, debtorId }: Pair, models: ReadModels) =>
  (await models.recordedActions.debtsOfMember(enterpriseId)).filter(
    (debt) => debt.debtorId === debtorId && debt.creditorId === enterpriseId && debt.open > 0,
  );

/** Finds the record of the latest open debt, which the reminder is about. */
const recordOfDebt = defineQuery({
  waitsFor: [recordedActions],
  latest: true,
  async answer(viewer, pair: Pair, models) {
    // Anybody else must not learn whether there is a debt. They get a placeholder, and the command then refuses them.
    if (!(await viewer.actsFor(pair.enterpriseId))) return 'recorded_none';
    const [debt] = await listOpenClaims(pair, models);
    if (!debt) throw unknownId('debt', 'debtorId');
    return debt.recordedActionId;
  },
});

export const remindDebtor = mutation(RemindDebtor, {
  handle: async ({ send, ask }, data) =>
    send(RemindDebtor, { ...data, recordId: await ask(recordOfDebt, data as Pair) }),
});
