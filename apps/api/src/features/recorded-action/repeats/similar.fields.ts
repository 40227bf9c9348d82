// Finds the joint actions that a record may repeat. They are a warning for both officers, and refuse nothing.
import { ID } from '@nestjs/graphql';
import { compact, filterAsync, uniq, xor } from 'es-toolkit';
import { objectSchema, recordStatementFields, type RecordStatement } from '@jointly/domain';
import type { ReadModels } from '@jointly/installation';
import { ifSet, moneySchema, type EnterpriseId, type Instant, type Money } from '@jointly/kernel';
import {
  directory,
  recordedActionShape,
  toTradeTerms,
  trades,
  type Trade,
  type TradeTerms,
} from '@jointly/read-models';
import { getEntityQuery } from '../../../core/entities/entity-registry';
import { Arg, OptionalArg } from '../../../core/fields/arg-decorators';
import { defineField } from '../../../core/fields/define-field';
import { domainData, nestedInputType } from '../../../core/graphql/types/input';
import { JointAction } from '../../../core/graphql/types/interfaces';
import { toApiType } from '../../../core/graphql/types/schema-types';
import { DateTime } from '../../../core/graphql/types/scalars';
import { badInput } from '../../../core/http/fault';
import type { Viewer } from '../../../core/rights/viewer';
import { readModelsOfKinds } from '../../joint-actions/kinds';
import { daysAround, loadTimeZone } from './days';
import { loadPartyNames } from './parties';

export const similarWithinDays = 7;
const mostShown = 10;

/** Lists the actions with the same total that have the same number, or the same party or members within seven days. */
export async function findSimilarIds(terms: TradeTerms, models: ReadModels, exceptId?: string | null) {
  const { minor, kind, happenedAt, reference, rows = [] } = terms;
  const { keyOf } = await loadPartyNames(models);
  const memberIds = rows.map(({ enterpriseId }): string => enterpriseId);
  const hasSamePartyOrMembers = async (trade: Trade) =>
    keyOf(trade) === keyOf(terms) ||
    (memberIds.length > 0 && xor(memberIds, await models.trades.membersOf(trade)).length === 0);
  const period = daysAround(happenedAt, await loadTimeZone(models), similarWithinDays);
  const nearby = await filterAsync(await models.trades.within(period, { minor }), hasSamePartyOrMembers);
  const similar = [...nearby, ...(await models.trades.withNumber(reference))].filter(
    (trade) => trade.minor === minor && (trade.kind === 'SALE') === (kind === 'SALE') && trade.actionId !== exceptId,
  );
  return uniq(similar.map(({ actionId }) => actionId)).slice(0, mostShown);
}

/** Others get no answer, since they could find out totals by trying. */
async function showSimilar(viewer: Viewer, terms: TradeTerms, models: ReadModels, exceptId?: string | null) {
  if (!viewer.seesMembers || viewer.permit) return [];
  const ids = await findSimilarIds(terms, models, exceptId);
  return compact(await getEntityQuery(JointAction).answer(viewer, ids, models));
}

const waitsFor = [trades, directory, readModelsOfKinds()];
const rule =
  'They have the same total, and also the same invoice number, or the same party or members within seven days. Ten at most, and none for viewers who are not officers.';

export const similarToRecord = defineField(recordedActionShape, 'similarActions', {
  description: `The joint actions that it, or its waiting correction, may repeat. ${rule}`,
  type: [JointAction],
  waitsFor,
  async answer(viewer, { id }, models) {
    const [record] = await models.recordedActions.recordsById([id]);
    const version = record?.correction ?? record;
    return version ? showSimilar(viewer, toTradeTerms({ ...version, rows: [...version.rows] }), models, id) : [];
  },
});

const MoneyInput = toApiType(moneySchema, (shape) => nestedInputType(shape, 'total'));

class SimilarActionsArgs {
  @Arg(recordStatementFields.kind, 'What the members did together.')
  kind!: RecordStatement['kind'];

  @Arg(DateTime, 'The day on which it happened.')
  happenedAt!: Instant;

  @Arg(MoneyInput, 'The total of the invoice, with costs and tax.')
  total!: object;

  @OptionalArg(ID, 'The registered supplier or buyer.')
  supplierId?: string | null;

  @OptionalArg(String, 'The name of the supplier or buyer. It also matches a registered one.')
  partyName?: string | null;

  @OptionalArg(String, 'The number of the invoice.')
  reference?: string | null;

  @OptionalArg([ID], 'The members that took part.')
  enterpriseIds?: EnterpriseId[] | null;

  @OptionalArg(ID, 'A record to leave out, such as the one that is being corrected.')
  exceptId?: string | null;
}

export const similarActions = defineField('Query', 'similarActions', {
  description: `The joint actions that a new record may repeat, including records that wait. ${rule}`,
  type: [JointAction],
  args: SimilarActionsArgs,
  waitsFor,
  answer(viewer, args, models) {
    const { kind, happenedAt, supplierId, partyName, reference, enterpriseIds, exceptId } = args;
    const total = domainData(objectSchema({ total: moneySchema }), args)['total'] as Money | null;
    if (!total) throw badInput('total must be an amount in its currency.');
    const rows = (enterpriseIds ?? []).map((enterpriseId) => ({ enterpriseId }));
    const terms = { kind, happenedAt, minor: total.minor, rows, ...ifSet({ supplierId, partyName, reference }) };
    return showSimilar(viewer, terms, models, exceptId);
  },
});
