// Shows what members owe those who paid for a recorded action. They repay directly, and the payer "marks" what it has
// received. A debt is `unconfirmed` until its debtor agrees. It is `offset` as far as the payer owes the debtor for
// other actions. The rest is `open`.
import { compact, groupBy, partition, uniqBy } from 'es-toolkit';
import type { ComponentChildren } from 'preact';
import { Card, Table, type WithChildren } from '../../components';
import { explainDebt, isOpen, isUnconfirmed, sayWhatConfirmingAdds, type Debt } from '../../parts/member-debts/debt';
import { RepaidTicks } from '../../parts/member-debts/ticks';
import { add, isAboveZero, sum } from '../../parts/money/amounts';
import { joinWithDots } from '../../texts/join';
import { isCoordinator, useMemberVisit, type Firm, type Visit } from '../../visit';
import { MarkForms, withUnconfirmed } from './marks';

interface Props {
  readonly debts: readonly Debt[];
  /** Absent for officers. */
  readonly firm: Firm | undefined;
}

interface Bound {
  /** The members that have not confirmed a split without an approval. The payer can always undo their marks. */
  readonly unboundIds: readonly (string | undefined)[];
}

/** The children stand below the ticks. */
export function MemberDebts({ debts, firm, unboundIds, children }: Props & Bound & Partial<WithChildren>) {
  const visit = useMemberVisit();
  const { t } = visit;
  if (debts.length === 0) return null;
  // For an officer, all debts are `claims`.
  const [ownDebts, claims] = partition(debts, ({ debtor }) => firm !== undefined && debtor?.id === firm.id);
  const sentences = [
    ...ownDebts.flatMap((debt) => describeOwnDebt(visit, debt)),
    ...describeClaims(visit, claims, Boolean(firm)),
  ];
  // An officer ticks for their own firm without changing the view.
  const ownFirm = firm ?? visit.firm;
  const lockedMarks = claims.filter(
    (claim) => isOwedBack(claim, debts, ownFirm) && !unboundIds.includes(claim.debtor?.id),
  );
  // A member learns who has not confirmed only if it typed the shares. It may then mark them, like a coordinator.
  const marksUnconfirmed = firm !== undefined || isCoordinator(visit);
  const toTick = claims.map((debt) => (marksUnconfirmed && !isOpen(debt) ? withUnconfirmed(debt) : debt));
  return (
    <>
      <Card title={t('memberDebts.title')} note={t('memberDebts.note')}>
        {sentences.map((sentence) => (
          <p>{sentence}</p>
        ))}
        {lockedMarks.length > 0 && <small>{t('memberDebts.whoUndoes')}</small>}
        {ownFirm && <RepaidTicks firm={ownFirm} debts={toTick} />}
        {children}
      </Card>
      <Repayments
        debts={claims.filter(({ debtor }) => debtor)}
        firm={firm}
        outcome={describeOutcome(visit, claims, ownDebts)}
        menu={(debt) => !lockedMarks.includes(debt) && <MarkForms debt={debt} marksUnconfirmed={marksUnconfirmed} />}
      />
    </>
  );
}

/**
 * Whether the firm has to return a repayment, as when it got 30 and the share was corrected to 20. It can't undo that
 * mark, which would cancel its debt of 10.
 */
function isOwedBack(claim: Debt, debts: readonly Debt[], firm: Firm | undefined): boolean {
  if (!firm || claim.creditor?.id !== firm.id) return false;
  const back = debts.find(({ debtor, creditor }) => debtor?.id === firm.id && creditor?.id === claim.debtor?.id);
  return back !== undefined && isAboveZero(add(back.open, back.offset));
}

function describeOwnDebt(visit: Visit, debt: Debt): string[] {
  const { t, format } = visit;
  const name = format.name(debt.creditor);
  return compact([
    isOpen(debt) && t('memberDebts.youOwe', { name, amount: format.money(debt.open) }),
    isUnconfirmed(debt) && sayWhatConfirmingAdds(visit, debt),
    !isOpen(debt) && !isUnconfirmed(debt) && t('memberDebts.youOweNothing', { name }),
    // A sentence above has the unconfirmed part already, so the explanation leaves it out.
    explainDebt(visit, { ...debt, unconfirmed: { ...debt.unconfirmed, amount: '0' } }),
  ]);
}

/** Says for each creditor what it is owed, and what confirmations will add. */
const describeClaims = ({ t, format }: Visit, claims: readonly Debt[], isOwn: boolean): string[] =>
  Object.values(groupBy(claims, ({ creditor }) => creditor?.id ?? '')).map((debts) => {
    const who = { name: format.name(debts[0]?.creditor), isOwn: String(isOwn) };
    const owed = sum(debts.map(({ open }) => open).filter(isAboveZero));
    const awaited = sum(debts.map(({ unconfirmed }) => unconfirmed).filter(isAboveZero));
    if (!owed && !awaited) return t('memberDebts.isOwedNothing', who);
    return compact([
      owed && t('memberDebts.isOwed', { ...who, amount: format.money(owed) }),
      awaited &&
        t(owed ? 'memberDebts.partAwaited' : 'memberDebts.allAwaited', { ...who, amount: format.money(awaited) }),
      debts.some(({ debtor }) => !debtor) && t('memberDebts.whoMarks'),
    ]).join(' ');
  });

/** Counts the rows of the table of repayments. What the viewer owes back has no row there. */
function describeOutcome({ t }: Visit, claims: readonly Debt[], ownDebts: readonly Debt[]): string {
  const debts = claims.filter(({ debtor }) => debtor);
  const unpaid = debts.filter(isOpen).length;
  const silent = uniqBy(debts.filter(isUnconfirmed), ({ debtor }) => debtor?.id).length;
  const counts = joinWithDots(
    unpaid > 0 && t('memberDebts.openCount', { count: unpaid }),
    silent > 0 && t('split.home.unconfirmed', { count: silent }),
  );
  return counts || t(ownDebts.some(isOpen) ? 'memberDebts.youOweBack' : 'memberDebts.settled');
}

interface RepaymentsProps extends Props {
  readonly outcome: string;
  readonly menu: (debt: Debt) => ComponentChildren;
}

function Repayments({ debts, firm, outcome, menu }: RepaymentsProps) {
  const visit = useMemberVisit();
  const { t, format } = visit;
  return (
    <Table<Debt>
      id="repayments"
      title={t('change.field.repayments')}
      {...(!debts.some(({ undone }) => undone) && { outcome })}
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
      menu={menu}
      empty={false}
    />
  );
}
