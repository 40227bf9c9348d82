// Who has to repay whom for a record, and the forms that mark it.
import { flattenObject, groupBy, partition } from 'es-toolkit';
import { Card, Hidden, Input, MenuForm, Table } from '../../components';
import { explainDebt, isOpen, sayWhereToPay, type Debt } from '../../parts/member-debts/debt';
import { RepaidTicks, typeMoney } from '../../parts/member-debts/ticks';
import { add, isAboveZero, sum } from '../../parts/money/amounts';
import { isCoordinator, useMemberVisit, type Firm, type Visit } from '../../visit';

interface Props {
  readonly debts: readonly Debt[];
  /** Absent for officers. */
  readonly firm: Firm | undefined;
}

export function MemberDebts({ debts, firm }: Props) {
  const visit = useMemberVisit();
  const { t } = visit;
  if (debts.length === 0) return null;
  const [ownDebts, claims] = partition(debts, ({ debtor }) => firm !== undefined && debtor?.id === firm.id);
  const sentences = [
    ...ownDebts.flatMap((debt) => describeOwnDebt(visit, debt)),
    ...describeClaims(visit, claims, Boolean(firm)),
  ];
  // An officer ticks for their own firm without changing the view.
  const ownFirm = firm ?? visit.firm;
  return (
    <>
      <Card title={t('memberDebts.title')} note={t('memberDebts.note')}>
        {sentences.map((sentence) => (
          <p>{sentence}</p>
        ))}
        {ownFirm && <RepaidTicks firm={ownFirm} debts={claims} />}
      </Card>
      <Repayments debts={claims.filter(({ debtor }) => debtor)} firm={firm} />
    </>
  );
}

function describeOwnDebt(visit: Visit, debt: Debt): string[] {
  const { t, format } = visit;
  const name = format.name(debt.creditor);
  const isUnconfirmed = isAboveZero(debt.unconfirmed);
  const sentences = [
    isOpen(debt) && t('memberDebts.youOwe', { name, amount: format.money(debt.open) }),
    isUnconfirmed && t('memberDebts.youWillOwe', { name, amount: format.money(debt.unconfirmed) }),
    !isOpen(debt) && !isUnconfirmed && t('memberDebts.youOweNothing', { name }),
    sayWhereToPay(visit, debt),
    explainDebt(visit, { ...debt, unconfirmed: { ...debt.unconfirmed, amount: '0' } }),
  ];
  return sentences.flatMap((sentence) => sentence || []);
}

/** Says for each creditor what it is still owed, and how much of that is not confirmed. */
const describeClaims = ({ t, format }: Visit, claims: readonly Debt[], isOwn: boolean): string[] =>
  Object.values(groupBy(claims, ({ creditor }) => creditor?.id ?? '')).map((debts) => {
    const name = format.name(debts[0]?.creditor);
    const owed = sum(debts.flatMap(({ open, unconfirmed }) => [open, unconfirmed]).filter(isAboveZero));
    const awaited = sum(debts.map(({ unconfirmed }) => unconfirmed).filter(isAboveZero));
    if (!owed) return t('memberDebts.isOwedNothing', { name, isOwn: String(isOwn) });
    const isOwed = t('memberDebts.isOwed', { name, isOwn: String(isOwn), amount: format.money(owed) });
    if (!awaited) return isOwed;
    return `${isOwed} ${t('memberDebts.partAwaited', { amount: format.money(awaited), isOwn: String(isOwn) })}`;
  });

function Repayments({ debts, firm }: Props) {
  const visit = useMemberVisit();
  const { t, format } = visit;
  return (
    <Table<Debt>
      id="repayments"
      title={t('change.field.repayments')}
      outcome={!firm && t('memberDebts.openCount', { count: debts.filter(isOpen).length })}
      rows={debts}
      columns={{
        debtor: {
          label: t('change.field.debtorId'),
          value: ({ debtor }) => format.name(debtor),
          note: (debt) => explainDebt(visit, debt),
        },
        creditor: !firm && { label: t('change.field.creditorId'), value: ({ creditor }) => format.name(creditor) },
        open: { label: t('money.columns.open'), value: 'open', place: 'key' },
      }}
      menu={(debt) => <MarkForms debt={debt} />}
      empty={false}
    />
  );
}

/** Marks a part payment, or undoes a mark. A coordinator needs the creditor's signed paper. */
function MarkForms({ debt }: { readonly debt: Debt }) {
  const visit = useMemberVisit();
  const { t } = visit;
  const { recordedAction, debtor, creditor, repaid, open, unconfirmed } = debt;
  const owed = add(repaid, isCoordinator(visit) ? add(open, unconfirmed) : open);
  const isOwn = creditor?.id === visit.firm?.id;
  if (!(isOwn || isCoordinator(visit)) || !isAboveZero(owed)) return null;
  const values = { recordId: recordedAction?.id, enterpriseId: creditor?.id, 'repayments.0.debtorId': debtor?.id };
  const paper = !isOwn && <Input name="evidence" label={t('memberDebts.paper')} required />;
  const undoing = { total: { currency: repaid.currency }, earlierTotal: typeMoney(visit, repaid) };
  return (
    <>
      <MenuForm title={t('memberDebts.enterAmount')} mutation="markRepaid" values={values}>
        <Input
          name="repayments.0.total"
          label={t('memberDebts.total')}
          currency={repaid.currency}
          value={owed}
          expected={null}
          required
        />
        {paper}
      </MenuForm>
      {isAboveZero(repaid) && (
        <MenuForm
          title={t('memberDebts.undo')}
          mutation="markRepaid"
          values={{ ...values, 'repayments.0.total.amount': '0' }}
        >
          <Hidden values={flattenObject({ repayments: [undoing] })} />
          {paper}
        </MenuForm>
      )}
    </>
  );
}
