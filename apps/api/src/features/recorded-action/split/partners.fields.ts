// A member refuses another member's splits, or reminds it of a debt.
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

const recordOfDebt = defineQuery({
  waitsFor: [recordedActions],
  latest: true,
  async answer(viewer, pair: Pair, models) {
    // The command refuses anybody else, who must not learn whether there is a debt.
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
