// Finds the next step of each purchase for its officers.
import {
  AbsorbExcessCost,
  bulkPurchase,
  bulkPurchaseStream,
  areBidsSealed,
  type BulkPurchasePhase,
  type BulkPurchaseState,
  type Purchase,
} from '@jointly/domain';
import type { ActionDocument } from '@jointly/read-models';
import type { ReadModels } from '@jointly/installation';
import { fieldName } from '../../core/graphql/field-name';
import type { CommandTarget } from '../joint-actions/kind';
import { nextSteps } from '../joint-actions/next-step';
import { searchLimit, type ToDo } from '../joint-actions/waiting';
import { refusalNow } from '../../core/queries/refusal';
import type { Viewer } from '../../core/queries/viewer';
import { partsOfPurchase } from './purchase.queries';

export const purchaseCommands: CommandTarget = { aggregate: bulkPurchase, id: 'purchaseId', parts: partsOfPurchase };

/** A baseline is the price that members would pay if they bought alone. */
const hasBaseline = ({ baselines }: Purchase): boolean => !baselines.isEmpty();
const isInspected = ({ deliveries }: Purchase): boolean =>
  deliveries.every(({ inspection }) => inspection !== undefined);
const isInvoiced = ({ invoices }: Purchase): boolean => invoices.some(({ voided }) => !voided);

/** The mutations that an officer can do next in each phase, the most important first. */
const steps: Readonly<Partial<Record<BulkPurchasePhase, (purchase: Purchase) => readonly string[]>>> = {
  DRAFT: () => ['inviteEnterprises'],
  OPEN: (purchase) => (hasBaseline(purchase) ? [] : ['declareBaseline']),
  POOLED: (purchase) => [
    'recordLinksSent',
    'remindSuppliers',
    'openBids',
    ...(areBidsSealed(purchase.tender) ? [] : ['recordOffer']),
    ...(hasBaseline(purchase) ? [] : ['declareBaseline']),
  ],
  TENDERING: () => ['openBids', 'awardDirectly'],
  COMMITTING: () => ['confirmPurchase', 'leaveOutUnpaid'],
  ORDERED: () => ['recordDelivery'],
  DELIVERING: (purchase) => [isInspected(purchase) ? 'recordDelivery' : 'inspectDelivery'],
  SETTLING: (purchase) => (isInvoiced(purchase) ? [] : ['recordInvoice']),
};

/** The next step of every purchase underway, for people with a role who can take it now. */
export async function stepsToRun(viewer: Viewer, models: ReadModels): Promise<ToDo[]> {
  if (!viewer.hasOfficeAnywhere) return [];
  const phases = Object.keys(steps) as BulkPurchasePhase[];
  const { entries } = await models.bulkPurchases.actions(viewer.association, { first: searchLimit }, { phases });
  return (await Promise.all(entries.map((action) => nextStep(action, viewer, models)))).flat();
}

async function nextStep({ id, phase }: ActionDocument, viewer: Viewer, models: ReadModels): Promise<ToDo[]> {
  // A role that is limited to other joint actions does not count here.
  if (!(await viewer.within(id)).hasOffice) return [];
  // Invoices that are as agreed are shared among the members automatically. The server accepts `AbsorbExcessCost` only
  // for others. With `asLoss`, it does not matter how much is in the reserve.
  const hasUnsharedInvoices =
    phase === 'SETTLING' && !(await refusalNow(AbsorbExcessCost, { purchaseId: id, asLoss: true }, viewer, models));
  if (hasUnsharedInvoices) return [{ command: fieldName(AbsorbExcessCost.type), dueAt: null, subjectId: id }];
  const { state } = await models.load<BulkPurchaseState>(bulkPurchaseStream(viewer.association, id));
  const wanted = state.status === 'UNDERWAY' ? (steps[phase]?.(state) ?? []) : [];
  return nextSteps(purchaseCommands, [{ id, steps: wanted }], viewer, models);
}
