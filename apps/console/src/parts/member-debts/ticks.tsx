// One tick stands for all that a member owes, also in several records. It carries the amounts that the page showed.
import { flattenObject, groupBy } from 'es-toolkit';
import { Checkbox, Form } from '../../components';
import type { Check } from '../../forms/define-form';
import { parsedField } from '../../forms/form-text';
import { unclear } from '../../texts/typed';
import { toForm } from '../../forms/requests';
import { useVisit, type Firm, type Visit } from '../../visit';
import { add, sum } from '../money/amounts';
import { isOpen, type Debt } from './debt';

export const typeMoney = ({ format }: Visit, { amount, currency }: Debt['open']) => ({
  amount: format.typed(amount),
  currency,
});

const toRepayment = (visit: Visit, { recordedAction, debtor, repaid, open }: Debt) => ({
  recordId: recordedAction?.id,
  debtorId: debtor?.id,
  total: typeMoney(visit, add(repaid, open)),
  earlierTotal: typeMoney(visit, repaid),
});

/** The form in which a member ticks who has repaid it. */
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

/** Turns the ticks into one request for each record. */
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
