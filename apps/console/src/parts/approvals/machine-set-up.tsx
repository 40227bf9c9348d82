// The approval of a new machine shows its prices first, then its value. Its billing and booking rules are folded.
import { partition, sortBy } from 'es-toolkit';
import { useVisit, type Visit } from '../../visit';
import { valueInWords, type Change } from './change-words';
import { Changes } from './changes';
import { getNewValue } from './proposal';

export const isMachineSetUp = (changes: readonly Change[]): boolean =>
  changes.some(({ field }) => field.startsWith('firstRules.'));

/** The beginnings of the fields' names, in the order in which they are shown. Any other field follows them. */
const order = [
  'pieces',
  'tariff.member',
  'tariff.nonMember',
  'tariff.',
  'hireRate.rate',
  'hireRate.',
  'isHard',
  'owner',
  'acquisition.isAlreadyOwned',
  'acquisition.price',
  'acquisition.',
  'priceToPay',
];

function findPosition({ field }: Change): number {
  const position = order.findIndex((beginning) => field.startsWith(beginning));
  return position < 0 ? order.length : position;
}

/** For each price, the field that says what it is charged by. */
const unitFields: Readonly<Record<string, string>> = {
  'tariff.member': 'tariff.basis',
  'tariff.nonMember': 'tariff.basis',
  'hireRate.rate': 'hireRate.per',
};

const readValue = (changes: readonly Change[], field = '') => getNewValue(changes, field)[0]?.text ?? '';

function withUnit(visit: Visit, change: Change, changes: readonly Change[]): Change {
  const basis = readValue(changes, unitFields[change.field]);
  const per = basis && visit.t.optional(`equipment.per.${basis}`, { unit: readValue(changes, 'meterUnit') });
  const [price] = change.after;
  if (!per || !price) return change;
  const rate = `${valueInWords(visit, price)} ${per}`;
  const text = Number(readValue(changes, 'pieces')) > 1 ? visit.t('equipment.pieces.forEach', { rate }) : rate;
  return { ...change, after: [{ ...price, type: 'TEXT', text, money: null, unitPrice: null }] };
}

const isRule = ({ field }: Change): boolean => /^(firstRules\.|isInvoicedMonthly)/.test(field);

export function MachineSetUp({ changes }: { readonly changes: readonly Change[] }) {
  const visit = useVisit();
  const { t } = visit;
  const [rules, figures] = partition(changes, isRule);
  const orderedFigures = sortBy(figures, [findPosition]).map((change) => withUnit(visit, change, changes));
  const isProvenLater = ['isHard', 'isBilledAsBooked'].every((field) => readValue(changes, field) === 'true');
  return (
    <>
      <Changes of={{ changes: orderedFigures }} stated={['command', ...Object.values(unitFields)]} />
      {isProvenLater && <small>{t('equipment.estimatedUntilPaid')}</small>}
      <details>
        <summary>{t('equipment.bookingRules')}</summary>
        <Changes of={{ changes: rules }} />
      </details>
    </>
  );
}
