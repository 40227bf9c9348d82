// In a sale to a known buyer, the approver of the contract also checks the traders' prices. If that person sells or has
// stated these prices, somebody else is asked for the check, if necessary a member's delegate. The sale does not wait.
import { described, newId, recordAs, type Command, type CommandId } from '@jointly/kernel';
import { requiresRole, type AssociationLookups } from '../../../authority';
import { noSuch } from '../../../framework/refusals';
import { idSchema, reasonSchema } from '../../../framework/schemas';
import type { JointSaleEvent } from '../events';
import { judgeGainProof } from '../proof';
import { refusal } from '../refusals';
import type { SaleRule } from '../rules';
import { actsForSeller } from '../sellers';
import type { Sale } from '../state';
import { saleApproval } from './sale-command';

/** Asks for a check if only that is missing to prove the gain, and none waits. */
export function askForPriceCheck(sale: Sale, id: CommandId): JointSaleEvent[] {
  const { saleId, knownBuyer, priceCheck } = sale;
  if (!knownBuyer || priceCheck?.waitingId || judgeGainProof(sale) !== 'UNCHECKED') return [];
  const data = { saleId, checkId: newId('check', id), statedBy: knownBuyer.gatePricesBy };
  return [{ type: 'SalePriceCheckAsked', data }];
}

/** What the approval of a contract means for the traders' prices. */
export function checkWithContract(sale: Sale, command: Command<unknown>, known: AssociationLookups): JointSaleEvent[] {
  const { saleId, knownBuyer } = sale;
  if (!knownBuyer || judgeGainProof(sale) !== 'UNCHECKED') return [];
  const isImpartial = command.actor !== knownBuyer.gatePricesBy && !actsForSeller(sale, command.actor, known);
  return isImpartial ? [{ type: 'SalePricesChecked', data: { saleId } }] : askForPriceCheck(sale, command.id);
}

export const sellsNothing: SaleRule<unknown, AssociationLookups> = (sale, { actor }, known) =>
  actsForSeller(sale, actor, known) ? refusal('OWN_MATTER') : undefined;

export const [ApproveSalePrices, RejectSalePrices] = saleApproval({
  fields: { checkId: described(idSchema, 'The request for the check.') },
  allowed: [requiresRole('VERIFIER', 'COORDINATOR', 'TREASURER')],
  rules: [sellsNothing],
  findProposal: ({ priceCheck, knownBuyer }, { checkId }) =>
    knownBuyer && priceCheck?.waitingId === checkId ? { by: knownBuyer.gatePricesBy } : noSuch('proposal'),
  approve: {
    type: 'ApproveSalePrices',
    description: 'Another person, who sells nothing, approves the buyer’s and the traders’ prices. The gain is proven.',
    decide: recordAs('SalePricesChecked'),
  },
  reject: {
    type: 'RejectSalePrices',
    description: 'Another person rejects the prices. Noting the traders’ prices again asks for a new check.',
    fields: { reason: described(reasonSchema, 'What is wrong.') },
    decide: recordAs('SalePricesRejected'),
  },
});
