// One officer enters a weighing sheet. Another one confirms it, and can record the buyer's result in the same step.
import { omit } from 'es-toolkit';
import {
  accept,
  described,
  firstRefusal,
  money,
  newId,
  orThrow,
  type AnyCommandDefinition,
  type Command,
  type PersonId,
  type Policy,
} from '@jointly/kernel';
import {
  byInterestedOfficer,
  isNotClusterAgent,
  mayKeepBooks,
  needsSecondPerson,
  requiresRole,
  type AssociationLookups,
} from '../../../authority';
import { keepingReason } from '../../../authority/keeping-reason';
import { findFirstRefusal } from '../../../framework/first-refusal';
import { withAnyInput } from '../../../framework/replacing';
import { objectSchema } from '../../../framework/schemas';
import { evidenceSchema } from '../../../parts/evidence';
import { everMandated } from '../../../party-states/enterprise/state';
import { refusal } from '../refusals';
import { gradesRefusal } from '../rules';
import { lookUpEnterprises } from '../sellers';
import { formLots, listDeliveries, recordSheet } from '../sheet/effects';
import { sheetRules } from '../sheet/rules';
import { buyerResultField, findWaitingSheet, sheetFields, type BuyerResult, type Sheet } from '../sheet/sheet';
import type { JointSaleState, Sale } from '../state';
import { judgeLot, resultFitsTheLot } from './lots';
import { mayRecordResults, saleCommand } from './sale-command';

const recordSaleDeliveries = saleCommand({
  type: 'RecordSaleDeliveries',
  description:
    'An inspector or a coordinator enters the weights of many members from one weighing sheet, with the costs. This proposes one lot of each grade, and replaces the sender’s sheet that still waits. A member without a row keeps its record. It counts once another person has approved it with `decide`, which also takes the `buyerResult`.',
  fields: { ...sheetFields, evidence: described(evidenceSchema, 'The weighing sheet. Members can’t open it.') },
  allowed: [requiresRole('INSPECTOR', 'COORDINATOR'), isNotClusterAgent],
  rules: sheetRules,
  replacesWaiting: withAnyInput,
  decide: (command, sale, known) => accept(...recordSheet(sale, command, known)),
});

function listFirmsOnSheet(person: PersonId, { deliveries }: Sheet, known: AssociationLookups) {
  const ids = deliveries.map(({ enterpriseId }) => enterpriseId);
  return lookUpEnterprises(ids, known).filter((firm) => everMandated(firm, person));
}

/** Each weight must be entered or confirmed by a person who does not act for its member. */
const mayConfirm: Policy<Sheet, JointSaleState, AssociationLookups> = (command, state, known) => {
  const roleRefusal = firstRefusal(mayKeepBooks, command, state, known);
  const sender = state.status === 'ABSENT' ? undefined : findWaitingSheet(state)?.by;
  if (roleRefusal || !sender || sender === command.actor) return roleRefusal;
  const actsForSameFirm = listFirmsOnSheet(sender, command.data, known).some((firm) =>
    everMandated(firm, command.actor),
  );
  return actsForSameFirm ? refusal('SAME_ENTERPRISE') : undefined;
};

type Approval = Command<{ readonly said: Sheet; readonly buyerResult?: BuyerResult }>;

/** Pairs each result with its lot, and returns the sale as it is once these lots are sent, without advances. */
function matchResults(sale: Sale, sheet: Sheet, { lots: results, evidence }: BuyerResult) {
  const { id, by: actor } = orThrow(findWaitingSheet(sale), 'the waiting sheet');
  const recording = { id: orThrow(id, 'the id of the proposed command'), actor, data: sheet };
  const lots = formLots(sale, recording);
  const rows = listDeliveries(recording);
  const advance = money(0, sale.currency);
  const deliveries = sale.deliveries.merge(rows.map((row) => [row.deliveryId, { ...row, advance }]));
  const findLotId = (grade: string) => lots.find((lot) => lot.grade === grade)?.lotId ?? '';
  return {
    grades: lots.map(({ grade }) => grade),
    saleWithLots: { ...sale, deliveries, lots: sale.lots.merge(lots.map((lot) => [lot.lotId, lot])) },
    results: results.map(({ grade, ...result }) => ({ ...result, evidence, lotId: findLotId(grade) })),
  };
}

function buyerResultRefusal(command: Approval, sale: Sale, known: AssociationLookups) {
  const { buyerResult, said } = command.data;
  if (!buyerResult) return undefined;
  // A delegate who stands in for the second officer can't bill the buyer.
  const roleRefusal = mayRecordResults(command, sale, known);
  if (roleRefusal) return refusal('OFFICER_NEEDED');
  const { grades, saleWithLots, results } = matchResults(sale, said, buyerResult);
  return (
    gradesRefusal(grades, buyerResult.lots, { field: 'buyerResult.lots' }) ??
    findFirstRefusal(results, (data, index) => {
      const lotRefusal = resultFitsTheLot(saleWithLots, { ...command, data }, known);
      return lotRefusal && { ...lotRefusal, field: `buyerResult.lots.${index}.${lotRefusal.field ?? 'accepted'}` };
    })
  );
}

function recordResults(command: Approval, sale: Sale, known: AssociationLookups) {
  const { buyerResult, said } = command.data;
  if (!buyerResult) return [];
  const { saleWithLots, results } = matchResults(sale, said, buyerResult);
  return results.flatMap((data) =>
    judgeLot(saleWithLots, { ...command, data }, newId('charge', command.id, data.lotId), known),
  );
}

const withBuyerResult = (approve: AnyCommandDefinition): AnyCommandDefinition => ({
  ...approve,
  input: objectSchema({ ...approve.input.properties, ...buyerResultField }),
  policies: [...approve.policies, buyerResultRefusal],
  decide(command: Approval, sale: Sale, known: AssociationLookups) {
    const { events } = approve.decide({ ...command, data: omit(command.data, ['buyerResult']) }, sale, known);
    const hasOwnRow = listFirmsOnSheet(command.actor, command.data.said, known).length > 0;
    return { ...accept(...events, ...recordResults(command, sale, known)), ...(hasOwnRow && byInterestedOfficer) };
  },
});

const waitingSheet = needsSecondPerson(recordSaleDeliveries, () => true, mayConfirm);

export const RecordSaleDeliveries = {
  ...waitingSheet,
  steps: (waitingSheet.steps ?? []).map((step) =>
    step.findProposer ? keepingReason(step, 'saleId') : withBuyerResult(step),
  ),
};
