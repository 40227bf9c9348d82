// Two notes in the preview of an imported spreadsheet. They help the person to see whether it was read correctly.
import { currencyDigits } from '@jointly/kernel';
import { sumUpOmitted, type ListRow } from '@jointly/tables';
import { Notice } from '../../components';
import { joinWithDots } from '../../texts/join';
import { useMemberVisit, useVisit } from '../../visit';
import type { LoadedList } from './load-list';

interface Props {
  readonly of: LoadedList<unknown>;
}

/** Says whether the rows agree with the list's own control figures, such as its totals and balances. */
export function Checks({ of: { kind, checks, rows } }: Props) {
  const { t } = useVisit();
  if (kind.name === 'members' || rows.length === 0) return null;
  const isRead = rows.every(({ status }) => status !== 'WRONG' && status !== 'WAITING');
  if (checks.length === 0) return <p>{t(isRead ? 'list.checks.none' : 'list.checks.notYet')}</p>;
  return checks.map(({ code, passed, failed }) => (
    <>
      {passed > 0 && <p>{t(`list.checks.passed.${code}`, { count: passed })}</p>}
      {failed > 0 && <Notice tone="wait">{t(`list.checks.failed.${code}`, { count: failed })}</Notice>}
    </>
  ));
}

/** Says how many rows will not be imported, and adds up their positive and their negative amounts. */
export function OmittedRows({ of: { kind }, rows }: Props & { readonly rows: readonly ListRow<unknown>[] }) {
  const { t, format, who } = useMemberVisit();
  const { count, unreadableCount, ...sums } = sumUpOmitted(rows);
  if (count === 0 || !who.association) return null;
  const { currency } = who.association;
  const sides = (['positive', 'negative'] as const).map((side) => {
    const sum = format.money({ amount: sums[side].toFixed(currencyDigits(currency)), currency });
    return sums[side] > 0 && t(`list.omittedSum.${side}`, { sum, list: kind.name });
  });
  const unreadable =
    kind.sums && unreadableCount > 0 && t('list.omitted.unreadable', { count: unreadableCount, list: kind.name });
  return <small>{joinWithDots(t('list.omitted.count', { count }), ...sides, unreadable)}</small>;
}
