// A sale in the books gains only by money that came. The buyer's account says how much that is.
import { sumBy } from 'es-toolkit';
import { kindOfAction } from '@jointly/indicators';
import { sumChargedItems } from '../../books';
import { isCounted } from '../../deeds/records';
import { requireThat } from '../law';
import { sumBalance, type Pocket } from './pocket';

function listBuyersBills({ action, debts }: Pocket) {
  if (kindOfAction(action) !== 'JOINT_SALE') return [];
  const isRecord = action.kind === 'recordedAction';
  return debts.filter((debt) => debt.whose.party.kind === 'SUPPLIER' && (isRecord || debt.action?.part));
}

export const sumOwedByBuyer = (pocket: Pocket): number =>
  sumBy(listBuyersBills(pocket), ({ minor, open }) => (minor > 0 ? open : 0));

export function checkMoneyThatCame(pocket: Pocket): void {
  const { name, lines, record, debts, postings } = pocket;
  const owed = sumOwedByBuyer(pocket);
  if (owed === 0) return;
  const billed = sumChargedItems(listBuyersBills(pocket));
  const price = billed + sumBalance(pocket, /^tax$/);
  const unpaid = billed > owed ? (price * owed) / billed : price;
  // Decisions on disputes and forgone credits only move money between members and the association.
  const moved =
    sumBy(postings, ({ byDispute, amount }) => (byDispute ? Math.abs(amount.minor) : 0)) +
    sumBy(debts, ({ whose, lost }) => (whose.party.kind === 'MEMBER' ? lost : 0));
  const counted = sumBy(lines, ({ comparison }) => comparison?.together ?? 0);
  requireThat(counted <= price - unpaid + moved, `${name} counts proceeds of ${counted}, but ${price - unpaid} came.`);

  if (!record?.parts.every((part) => part.alone && isCounted(record, part))) return;
  const earned = sumBy(record.parts, ({ amount }) => amount.minor) - Math.ceil(unpaid);
  const hasGain = earned + (record.commission?.minor ?? 0) > sumBy(record.parts, ({ alone }) => alone?.minor ?? 0);
  const expected = hasGain ? earned : 0;
  requireThat(Math.abs(counted - expected) <= moved, `${name} counts proceeds of ${counted}, and not ${expected}.`);
}
