// When one member has paid for others, they owe it their shares. These are the forms with which that creditor records
// how much of one debt it was repaid, or gives up the remainder. Such a statement is called a mark.
import { flattenObject } from 'es-toolkit';
import { Hidden, Input, MenuForm } from '../../components';
import type { Debt } from '../../parts/member-debts/debt';
import { typeMoney } from '../../parts/member-debts/ticks';
import { add, isAboveZero } from '../../parts/money/amounts';
import { isCoordinator, useMemberVisit } from '../../visit';

/**
 * Lets a mark also cover the share that the debtor has not confirmed yet: 30 open and 10 unconfirmed give 40. This does
 * not apply if a part of the debt is offset against what the creditor owes the debtor. A mark would settle that part
 * first, and so reopen the creditor's own debt.
 */
export const withUnconfirmed = (debt: Debt): Debt =>
  isAboveZero(debt.offset) ? debt : { ...debt, open: add(debt.open, debt.unconfirmed) };

/** The menu entries of one debt. A coordinator can use them for the creditor, with a document that it has signed. */
export function MarkForms({ debt, marksUnconfirmed }: { readonly debt: Debt; readonly marksUnconfirmed: boolean }) {
  const visit = useMemberVisit();
  const { t } = visit;
  const { recordedAction, debtor, creditor, repaid, givenUp, open } = marksUnconfirmed ? withUnconfirmed(debt) : debt;
  // A mark states all that was repaid so far. With 10 repaid and 20 open, the form proposes 30.
  const wholeDebt = add(add(repaid, givenUp), open);
  const isOwn = creditor?.id === visit.firm?.id;
  const mayMark = isOwn || (isCoordinator(visit) && debtor?.id !== visit.firm?.id);
  if (!mayMark || !isAboveZero(wholeDebt)) return null;
  const values = { recordId: recordedAction?.id, enterpriseId: creditor?.id, 'repayments.0.debtorId': debtor?.id };
  const evidenceInput = !isOwn && <Input name="evidence" label={t('memberDebts.paper')} required />;
  const undoing = { total: { currency: repaid.currency }, earlierTotal: typeMoney(visit, repaid) };
  const keepingRepaid = { total: typeMoney(visit, repaid), earlierTotal: typeMoney(visit, repaid) };
  const givingUp = typeMoney(visit, add(givenUp, open));
  const unchangedRepaidFields = (
    <Hidden values={flattenObject({ repayments: [{ ...keepingRepaid, givenUp: { currency: open.currency } }] })} />
  );
  const helpValues = { name: visit.format.name(debtor), amount: visit.format.money(open) };
  return (
    <>
      <MenuForm title={t('memberDebts.enterAmount')} mutation="markRepaid" values={values}>
        <Input
          name="repayments.0.total"
          label={t('memberDebts.total')}
          currency={repaid.currency}
          value={wholeDebt}
          expected={null}
          required
        />
        {evidenceInput}
      </MenuForm>
      {isAboveZero(repaid) && (
        <MenuForm
          title={t('memberDebts.undo')}
          mutation="markRepaid"
          values={{ ...values, 'repayments.0.total.amount': '0' }}
        >
          <Hidden values={flattenObject({ repayments: [undoing] })} />
          {evidenceInput}
        </MenuForm>
      )}
      {isAboveZero(open) && (
        <MenuForm
          title={t('memberDebts.giveUp')}
          note={t('memberDebts.giveUpHelp', helpValues)}
          mutation="markRepaid"
          values={{ ...values, 'repayments.0.givenUp.amount': givingUp.amount }}
          isDangerous
        >
          {unchangedRepaidFields}
          {evidenceInput}
        </MenuForm>
      )}
      {isAboveZero(givenUp) && (
        <MenuForm
          title={t('memberDebts.claimAgain')}
          note={t('memberDebts.givenUp', { amount: visit.format.money(givenUp) })}
          mutation="markRepaid"
          values={{ ...values, 'repayments.0.givenUp.amount': '0' }}
        >
          {unchangedRepaidFields}
          {evidenceInput}
        </MenuForm>
      )}
    </>
  );
}
