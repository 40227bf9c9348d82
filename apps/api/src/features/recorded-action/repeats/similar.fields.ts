// Shows officers the joint actions that a record may repeat.
import { ID } from '@nestjs/graphql';
import { compact } from 'es-toolkit';
import { objectSchema, recordStatementFields, type RecordStatement } from '@jointly/domain';
import type { ReadModels } from '@jointly/installation';
import { ifSet, moneySchema, type EnterpriseId, type Instant, type Money } from '@jointly/kernel';
import { directory, recordedActionShape, toTradeTerms, trades, type TradeTerms } from '@jointly/read-models';
import { getEntityQuery } from '../../../core/entities/entity-registry';
import { Arg, OptionalArg } from '../../../core/fields/arg-decorators';
import { defineField } from '../../../core/fields/define-field';
import { domainData, explainWrongCurrency, nestedInputType } from '../../../core/graphql/types/input';
import { JointAction } from '../../../core/graphql/types/interfaces';
import { toApiType } from '../../../core/graphql/types/schema-types';
import { DateTime } from '../../../core/graphql/types/scalars';
import { badInput } from '../../../core/http/fault';
import type { Viewer } from '../../../core/rights/viewer';
import { readModelsOfKinds } from '../../joint-actions/kinds';
import { daysAround, loadTimeZone } from './days';
import { findSimilarIds } from './similar';

/** Others get no answer, since they could find out totals by trying. */
async function showSimilar(viewer: Viewer, terms: TradeTerms, models: ReadModels, exceptId?: string | null) {
  if (!viewer.seesMembers || viewer.permit) return [];
  const ids = await findSimilarIds(terms, models, exceptId);
  return compact(await getEntityQuery(JointAction).answer(viewer, ids, models));
}

const waitsFor = [trades, directory, readModelsOfKinds()];
const rule =
  'The signs are the same invoice file; the same number with the same amount or party; the same amount with the same party or members within seven days; the same title and day with a member in common; the same title and total with day and month swapped; and a member’s use in a machine’s logbook. Ten at most, and none for viewers who are not officers.';

export const similarToRecord = defineField(recordedActionShape, 'similarActions', {
  description: `The joint actions that it, or its waiting correction, may repeat. ${rule}`,
  type: [JointAction],
  waitsFor,
  async answer(viewer, { id }, models) {
    const [record] = await models.recordedActions.recordsById([id]);
    const version = record?.correction ?? record;
    if (!version) return [];
    // A split's texts stay sealed when officers bill it.
    const author = ifSet({ splitBy: record?.split?.by });
    const terms = toTradeTerms({ ...version, ...author, rows: [...version.rows], paidBy: [...(version.paidBy ?? [])] });
    return showSimilar(viewer, terms, models, id);
  },
});

const MoneyInput = toApiType(moneySchema, (shape) => nestedInputType(shape, 'total'));
const amountsSchema = objectSchema({ total: moneySchema, amount: moneySchema });

class SimilarActionsArgs {
  @Arg(recordStatementFields.kind, 'What the members did together.')
  kind!: RecordStatement['kind'];

  @Arg(DateTime, 'The day on which it happened.')
  happenedAt!: Instant;

  @Arg(MoneyInput, 'The total of the invoice, with costs and tax.')
  total!: object;

  @OptionalArg(MoneyInput, 'The amount without costs and tax. Absent if it is the total.')
  amount?: object | null;

  @OptionalArg(String, 'The title of the record.')
  title?: string | null;

  @OptionalArg(String, 'The SHA-256 of the invoice’s file.')
  sha256?: string | null;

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
  async answer(viewer, args, models) {
    const { kind, title, supplierId, partyName, reference, sha256: paper, enterpriseIds, exceptId } = args;
    const { total, amount } = domainData(amountsSchema, args) as Record<string, Money | null>;
    if (!total) throw badInput(explainWrongCurrency(args, 'total') ?? 'total must be an amount in its currency.');
    if (amount === null)
      throw badInput(explainWrongCurrency(args, 'amount') ?? 'amount must be an amount in its currency.');
    const happenedAt = daysAround(args.happenedAt, await loadTimeZone(models)).from;
    const optionalTerms = ifSet({ title, supplierId, partyName, reference, paper, goods: amount?.minor });
    const rows = (enterpriseIds ?? []).map((enterpriseId) => ({ enterpriseId }));
    const terms = { kind, happenedAt, minor: total.minor, rows, ...optionalTerms };
    return showSimilar(viewer, terms, models, exceptId);
  },
});
