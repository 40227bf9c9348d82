// Records the "gate prices": what traders pay at the farm gate to a member that sells alone. The gain of the sale is
// measured against them.
import { accept, described, ifSet, latest, newId, optional, type CommandId, type Instant } from '@jointly/kernel';
import { listOfficers, requiresRole, type AssociationLookups, type PolicyOn } from '../../../authority';
import { isDelegate } from '../../../authority/delegates';
import { requireExisting } from '../../../framework/existing';
import { noSuch } from '../../../framework/refusals';
import { withSameFigures } from '../../../framework/replacing';
import { instantSchema } from '../../../framework/schemas';
import { isNoDelegate } from '../../../joint-action/another-person';
import { isPast } from '../../../joint-action/baseline';
import { hasProofOfSaving } from '../../../joint-action/proof-of-saving';
import { evidenceSchema } from '../../../parts/evidence';
import { gatePriceFields, type JointSaleEvent, type SaleData } from '../events';
import { withGatePrices } from '../gate-prices';
import { arePrices, type SaleRule } from '../rules';
import { isGainOutdated } from '../sharing';
import type { Sale } from '../state';
import { askForPriceCheck } from './price-check';
import { saleCommand } from './sale-command';

const verifierRoleRefusal = requiresRole('VERIFIER', 'COORDINATOR', 'TREASURER');

/**
 * Gate prices must be noted by an officer who acts for no selling member, if there is one. If every officer acts for a
 * selling member, any of them may note the prices, since the sale could otherwise never get a contract. The gain then
 * is an estimate until somebody verifies it.
 */
const isImpartialIfAnyoneIs: SaleRule<unknown, AssociationLookups> = (sale, command, known) => {
  if (sale.knownBuyer) return undefined;
  const hasImpartialOfficer = listOfficers(known, command.now).some((officer) => {
    const actsForSeller = isDelegate(sale, officer);
    if (actsForSeller) return false;
    const hasRoleToVerify = verifierRoleRefusal({ ...command, actor: officer }, sale, known) === undefined;
    return hasRoleToVerify;
  });
  return hasImpartialOfficer ? isNoDelegate(sale, command, known) : undefined;
};

const correctsNotedPrices: SaleRule<{ readonly wrongNotedAt?: Instant }> = (
  { gatePrices },
  { data: { wrongNotedAt } },
) =>
  wrongNotedAt === undefined || gatePrices.some(({ notedAt }) => notedAt === wrongNotedAt)
    ? undefined
    : noSuch('price list', 'wrongNotedAt');

/** A coordinator may correct the prices in a sale to a known buyer, since another person checks them there. */
const mayNotePrices: PolicyOn<AssociationLookups> = (command, state, known) => {
  const policy = (state as Partial<Sale>).knownBuyer
    ? requiresRole('VERIFIER', 'COORDINATOR')
    : requiresRole('VERIFIER');
  return policy(command, state, known);
};

function markLackOfProof(
  { knownBuyer, openedAt }: Sale,
  noted: SaleData<'GatePricesNoted'>,
  known: AssociationLookups,
) {
  if (!knownBuyer) return {};
  const papers = { evidence: { sha256: knownBuyer.offerHash ?? '' }, comparisonEvidence: noted.evidence };
  const dates = { comparedAt: noted.notedAt, happenedAt: latest(openedAt, noted.notedAt) };
  const { timeZone } = requireExisting(known.association.state);
  return hasProofOfSaving({ ...papers, ...dates }, timeZone) ? {} : { lacksProof: true as const };
}

/** In a sale to a known buyer, new prices need a new check. A waiting contract is proposed again, with them. */
function askAgain(sale: Sale, id: CommandId): JointSaleEvent[] {
  const { saleId, knownBuyer, proposed, contract } = sale;
  const check = contract ? askForPriceCheck(sale, id) : [];
  if (!knownBuyer || !proposed) return check;
  const reason = 'The traders’ prices were corrected.';
  return [
    ...check,
    { type: 'SaleContractRejected', data: { saleId, contractId: proposed.contractId, reason } },
    { type: 'SaleContractProposed', data: { ...proposed, contractId: newId('contract', id), reason } },
  ];
}

export const NoteGatePrices = saleCommand({
  type: 'NoteGatePrices',
  description:
    'A verifier who sells nothing in this sale records what traders pay at the gate, by the rule of the terms: before a contract, and when members hand over their goods. A gain that was shared changes only when somebody else shares the proceeds again. In a sale to a known buyer, a coordinator can record them too, and the gain is soft until they are checked. One person is enough: this person is impartial, and no payment depends on it.',
  fields: {
    ...gatePriceFields,
    evidence: described(evidenceSchema, 'The traders whose prices they are.'),
    wrongNotedAt: optional(
      instantSchema,
      'The date of the wrong prices that these replace. After an offer, they are marked as corrected.',
    ),
  },
  allowed: [mayNotePrices],
  rules: [isImpartialIfAnyoneIs, isPast('notedAt'), arePrices({ needsEveryGrade: true }), correctsNotedPrices],
  replacesWaiting: withSameFigures,
  decide: ({ id, actor, data: { wrongNotedAt: corrects, ...data } }, sale, known) => {
    const { gatePrices, offers, proposed, contract } = sale;
    const replacedDate = corrects ?? data.notedAt;
    const replacesOthers = gatePrices.some(({ notedAt }) => notedAt === replacedDate);
    const hasOffer = !offers.isEmpty() || (proposed ?? contract) !== undefined;
    const correctionMark = replacesOthers && hasOffer && { isCorrectedAfterOffer: true as const };
    const noted = { ...data, ...ifSet({ corrects }), ...correctionMark, ...markLackOfProof(sale, data, known) };
    const saleWithPrices = withGatePrices(sale, noted, actor);
    const gainMark = isGainOutdated(saleWithPrices) && { changesGain: true as const };
    return accept<JointSaleEvent>(
      { type: 'GatePricesNoted', data: { ...noted, ...gainMark } },
      ...askAgain(saleWithPrices, id),
    );
  },
});
