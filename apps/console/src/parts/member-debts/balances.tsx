// Shows what a member and the other members owe each other, after one of them paid for the others. This is separate
// from the member's account with the association. There is one balance for each other member. If Birch owes this member
// 50 and is owed 20, its `net` is 30. A negative `net` is what this member has to pay.
import { compact, difference } from 'es-toolkit';
import { graphql } from '../../api/graphql';
import { Card, FinishedStage, Row, Stack } from '../../components';
import { uses } from '../../components/shell/sections';
import { joinWithDots } from '../../texts/join';
import { useMemberVisit, type Firm, type MemberVisit } from '../../visit';
import { isAboveZero, isBelowZero, isZero, sum, withoutSign } from '../money/amounts';
import { debtFields, explainDebt, isOpen, type Debt } from './debt';
import { loadShareQuestion } from './question';
import { balanceFields, Reminder, RepayCard } from './settling';
import { RepaidTicks } from './ticks';

const document = graphql(
  `
    query MemberBalances($firm: ID!, $hasParts: Boolean!) {
      enterprise(id: $firm) {
        memberBalances {
          ...MemberBalanceFields
          debts @include(if: $hasParts) {
            ...MemberDebtFields
          }
        }
        unconfirmedClaims @include(if: $hasParts) {
          ...MemberDebtFields
        }
      }
    }
  `,
  [balanceFields, debtFields],
);

/** With `hasParts`, it also loads the single debts, and the claims that the debtors have not confirmed yet. */
async function loadBalances(visit: MemberVisit, firm: Firm, hasParts: boolean) {
  const data = uses(visit, 'recorded') ? await visit.query(document, { firm: firm.id, hasParts }) : undefined;
  return {
    balances: data?.enterprise?.memberBalances ?? [],
    unconfirmedClaims: data?.enterprise?.unconfirmedClaims ?? [],
  };
}
type Balance = Awaited<ReturnType<typeof loadBalances>>['balances'][number];

/** Lists the debts that explain a balance: the open ones, and those that were offset against them. */
const listPartsOfNet = ({ net, debts = [] }: Balance) =>
  isZero(net) ? [] : debts.filter((debt) => isOpen(debt) || isAboveZero(debt.offset));

interface SumProps {
  readonly firm: Firm;
  readonly title?: string;
  readonly debts: readonly Debt[];
}

const mostUnfoldedParts = 6;

function SumWithParts({ firm, title, debts }: SumProps) {
  const visit = useMemberVisit();
  const { t, format, linkAs } = visit;
  const parts = debts.map((debt) => {
    const { recordedAction: record, open } = debt;
    const day = record && format.shortDay(record.happenedAt);
    return (
      <p>
        {record && <a href={linkAs(firm.id, 'recorded', record.id)}>{record.title}</a>}{' '}
        <small>{joinWithDots(day, isOpen(debt) && format.money(open), explainDebt(visit, debt, firm))}</small>
      </p>
    );
  });
  return (
    <Stack isTight>
      {title && <b>{title}</b>}
      {parts.length > mostUnfoldedParts ? (
        <details>
          <summary>{t('common.details')}</summary>
          {parts}
        </details>
      ) : (
        parts
      )}
    </Stack>
  );
}

/** Returns the cards for the page "Money", and whether the member has to pay anybody. */
export async function loadMemberDebts(visit: MemberVisit, firm: Firm) {
  const { t, format } = visit;
  const { balances, unconfirmedClaims } = await loadBalances(visit, firm, true);
  const question = await loadShareQuestion(visit, firm);
  const toPay = balances.filter(({ net }) => isBelowZero(net));
  const open = balances.filter(({ net }) => isAboveZero(net));
  const settled = balances.flatMap((balance) => {
    const debts = difference(balance.debts ?? [], listPartsOfNet(balance));
    return debts.length > 0 ? [<SumWithParts firm={firm} title={format.name(balance.enterprise)} debts={debts} />] : [];
  });
  const unconfirmed = sum(unconfirmedClaims.map((debt) => debt.unconfirmed));
  const show = (balance: Balance) => {
    const title = t('memberDebts.owesYou', {
      name: format.name(balance.enterprise),
      amount: format.money(balance.net),
    });
    return [
      <SumWithParts firm={firm} title={title} debts={listPartsOfNet(balance)} />,
      <Row>
        <Reminder of={balance} firm={firm} />
      </Row>,
    ];
  };
  const cards = (
    <>
      {question?.card}
      {(toPay.length > 0 || open.length > 0) && <span id="members" class="hide" />}
      {toPay.map((balance) => (
        <RepayCard of={balance}>
          <SumWithParts firm={firm} debts={listPartsOfNet(balance)} />
        </RepayCard>
      ))}
      {(open.length > 0 || unconfirmed) && (
        <Card title={t('memberDebts.title')} note={t('memberDebts.note')}>
          {open.map(show)}
          <RepaidTicks firm={firm} debts={open.flatMap(({ debts }) => debts ?? [])} />
          {unconfirmed && (
            <SumWithParts
              firm={firm}
              title={t('memberDebts.awaited', { amount: format.money(unconfirmed) })}
              debts={unconfirmedClaims}
            />
          )}
        </Card>
      )}
      {settled.length > 0 && (
        <FinishedStage title={t('memberDebts.settled')} outcome="">
          {settled}
        </FinishedStage>
      )}
    </>
  );
  return { cards, owesMembers: question !== undefined || toPay.length > 0 };
}

/** For a record's page: how to repay, or to remind, the members with which the firm has an open debt in it. */
export async function loadSettling(visit: MemberVisit, firm: Firm, debts: readonly Debt[]) {
  const otherIds = debts.filter(isOpen).flatMap(({ debtor, creditor }) => {
    const ids = [debtor?.id, creditor?.id];
    return ids.includes(firm.id) ? ids : [];
  });
  const { balances } = otherIds.length > 0 ? await loadBalances(visit, firm, false) : { balances: [] };
  const shown = balances.filter(({ enterprise }) => enterprise && otherIds.includes(enterprise.id));
  const isOfSeveral = ({ net }: Balance) => !debts.some(({ open }) => open.amount === withoutSign(net).amount);
  return {
    repayCards: shown
      .filter(({ net }) => isBelowZero(net))
      .map((balance) => (
        <RepayCard of={balance}>{isOfSeveral(balance) && <p>{visit.t('memberDebts.ofSeveral')}</p>}</RepayCard>
      )),
    reminders: shown.filter(({ net }) => isAboveZero(net)).map((balance) => <Reminder of={balance} firm={firm} />),
  };
}

/** Returns the card for Home, which has only the totals to pay and to receive. */
export async function loadMemberDebtTotals(visit: MemberVisit, firm: Firm) {
  const { t, format, linkAs } = visit;
  const { balances } = await loadBalances(visit, firm, false);
  const nets = balances.map(({ net }) => net);
  const toPay = sum(nets.filter(isBelowZero).map(withoutSign));
  const toReceive = sum(nets.filter(isAboveZero));
  const sentences = compact([
    toPay && t('memberDebts.youOweOthers', { amount: format.money(toPay) }),
    toReceive && t('memberDebts.othersOweYou', { amount: format.money(toReceive) }),
  ]);
  const card = sentences.length > 0 && (
    <Card title={t('memberDebts.title')}>
      <a href={`${linkAs(firm.id, 'money')}#members`}>{sentences.join(' ')}</a>
    </Card>
  );
  return { card, toPay };
}
