// Shows what a member and the other members owe each other, after one of them paid for the others. This is separate
// from the member's account with the association. There is one balance for each other member. If Birch owes this member
// 50 and is owed 20, its `net` is 30. A negative `net` is what this member has to pay.
import { compact, difference } from 'es-toolkit';
import { graphql } from '../../api/graphql';
import { Card, FinishedStage, Stack } from '../../components';
import { uses } from '../../components/shell/sections';
import { joinWithDots } from '../../texts/join';
import { useMemberVisit, type Firm, type MemberVisit } from '../../visit';
import { moneyFields } from '../joint-actions/summary';
import { isAboveZero, isBelowZero, isZero, sum, withoutSign } from '../money/amounts';
import { debtFields, explainDebt, isOpen, sayWhereToPay, type Debt } from './debt';
import { loadShareQuestion } from './question';
import { RepaidTicks } from './ticks';

const document = graphql(
  `
    query MemberBalances($firm: ID!, $hasParts: Boolean!) {
      enterprise(id: $firm) {
        memberBalances {
          enterprise {
            name
          }
          net {
            ...MoneyFields
          }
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
  [debtFields, moneyFields],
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

function nameBalance({ t, format }: MemberVisit, { enterprise, net }: Balance): string {
  const name = format.name(enterprise);
  const amount = format.money(withoutSign(net));
  return t(isAboveZero(net) ? 'memberDebts.owesYou' : 'memberDebts.youOwe', { name, amount });
}

/** Lists the debts that explain a balance: the open ones, and those that were offset against them. */
const listPartsOfNet = ({ net, debts = [] }: Balance) =>
  isZero(net) ? [] : debts.filter((debt) => isOpen(debt) || isAboveZero(debt.offset));

interface SumProps {
  readonly firm: Firm;
  readonly title: string;
  readonly debts: readonly Debt[];
}

const mostUnfoldedParts = 6;

function SumWithParts({ firm, title, debts }: SumProps) {
  const visit = useMemberVisit();
  const { t, format, linkAs } = visit;
  const ownDebts = debts.filter(({ debtor }) => debtor?.id === firm.id);
  const whereToPay = ownDebts.map((debt) => sayWhereToPay(visit, debt)).find(Boolean);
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
      <b>{title}</b>
      {whereToPay && <p>{whereToPay}</p>}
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
  const open = balances.filter(({ net }) => !isZero(net));
  const settled = balances.flatMap((balance) => {
    const debts = difference(balance.debts ?? [], listPartsOfNet(balance));
    return debts.length > 0 ? [<SumWithParts firm={firm} title={format.name(balance.enterprise)} debts={debts} />] : [];
  });
  const unconfirmed = sum(unconfirmedClaims.map((debt) => debt.unconfirmed));
  const show = (balance: Balance) => (
    <SumWithParts firm={firm} title={nameBalance(visit, balance)} debts={listPartsOfNet(balance)} />
  );
  const cards = (
    <>
      {question?.card}
      {(open.length > 0 || unconfirmed) && (
        <Card id="members" title={t('memberDebts.title')} note={t('memberDebts.note')}>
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
  return { cards, owesMembers: question !== undefined || open.some(({ net }) => isBelowZero(net)) };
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
