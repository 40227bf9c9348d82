// A member that paid for others ticks who has repaid it. One tick box stands for all that one debtor owes, even in
// several recorded actions. Its value has the amounts that the page showed, as JSON.
import { flattenObject, groupBy } from 'es-toolkit';
import { Checkbox, Form } from '../../components';
import type { Check } from '../../forms/define-form';
import { parsedField } from '../../forms/form-text';
import { unclear } from '../../texts/typed';
import { toForm } from '../../forms/requests';
import { useVisit, type Firm, type Visit } from '../../visit';
import { add, sum } from '../money/amounts';
import { isOpen, type Debt } from './debt';

/** Writes an amount as a person would type it, which is how a form's fields are read. */
export const typeMoney = ({ format }: Visit, { amount, currency }: Debt['open']) => ({
  amount: format.typed(amount),
  currency,
});

/** The API takes running totals. With 30 repaid and 70 open, `total` is 100 and `earlierTotal` is 30. */
const toRepayment = (visit: Visit, { recordedAction, debtor, repaid, open }: Debt) => ({
  recordId: recordedAction?.id,
  debtorId: debtor?.id,
  total: typeMoney(visit, add(repaid, open)),
  earlierTotal: typeMoney(visit, repaid),
});

/** Shows nothing unless a member owes this firm something. */
export function RepaidTicks({ firm, debts }: { readonly firm: Firm; readonly debts: readonly Debt[] }) {
  const visit = useVisit();
  const { t, format } = visit;
  const claims = debts.filter((debt) => isOpen(debt) && debt.debtor && debt.creditor?.id === firm.id);
  if (claims.length === 0) return null;
  const ticks = Object.values(groupBy(claims, ({ debtor }) => debtor?.id ?? '')).map((ofDebtor) => {
    const total = sum(ofDebtor.map(({ open }) => open));
    return (
      <Checkbox name="ticks" value={JSON.stringify(ofDebtor.map((debt) => toRepayment(visit, debt)))}>
        {total && t('memberDebts.tick', { name: format.name(ofDebtor[0]?.debtor), amount: format.money(total) })}
      </Checkbox>
    );
  });
  return (
    <Form
      mutation="markRepaid"
      values={{ enterpriseId: firm.id }}
      submit={t('memberDebts.mark')}
      done={t('memberDebts.marked')}
      look="plain"
    >
      <fieldset>
        <legend>{t('memberDebts.whoPaid')}</legend>
        {ticks}
      </fieldset>
    </Form>
  );
}

/**
 * Turns the ticks into one request for each recorded action: every field `each..<number>.` is sent on its own. A form
 * that names its record has no ticks, and stays as it is.
 */
export const unpackTicks: Check = (form) => {
  if (form.has('recordId')) return form;
  const marks = form
    .getAll('ticks')
    .flatMap((tick) => Object.values(parsedField(tick)) as ({ recordId?: string } | null)[]);
  if (marks.length === 0) return unclear('NOTHING_TICKED', {});
  const rows = Object.entries(groupBy(marks, (mark) => mark?.recordId ?? '')).map(([recordId, repayments], index) => {
    const fields = new URLSearchParams(flattenObject({ recordId, repayments }));
    return [`each..${index}.`, fields.toString()] as const;
  });
  return toForm([...form, ...rows]);
};
