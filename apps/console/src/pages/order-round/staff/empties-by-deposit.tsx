// Takes back empties of which only the deposit is known. They are credited in one round, whoever supplied them.
import { uniq, uniqBy } from 'es-toolkit';
import { graphql } from '../../../api/graphql';
import { maySend } from '../../../api/mutations';
import { Card, Form, Input, Notice } from '../../../components';
import { readText } from '../../../forms/form-text';
import { question, type Ask } from '../../../forms/questions';
import type { Page } from '../../../page';
import { withHeader } from '../../../parts/page-content';
import { loadMembers } from '../../../parts/pickers/parties';
import { isStaff } from '../../../visit';
import { TreasurerWarning } from '../article-lines';
import { EmptiesTable, loadEmpties } from './empties';
import { subpage, type RoundPage } from './head';
import { loadRound } from './query';

export const emptiesByDepositPage: RoundPage = async (visit, round) => {
  const { t, linkTo } = visit;
  if (!round.receivedAt || !maySend(round, 'recordRoundHandOut')) return undefined;
  const { empties = [] } = (await loadEmpties(visit, round.id)) ?? {};
  const note = t('round.empties.byDepositAbout', { round: round.title });
  return subpage(
    visit,
    round,
    { title: t('search.to.recordRoundEmpties'), note, isNarrow: true },
    <>
      <Card>
        <Form
          mutation="recordRoundEmpties"
          values={{ roundId: round.id }}
          submit={t('round.empties.submit')}
          unguarded="addsEntry"
          then={linkTo('rounds', round.id, 'empties-by-deposit')}
          cancel={linkTo('rounds', round.id, 'empties')}
        >
          <Input name="enterpriseId" options={await loadMembers(visit)} blank="" required />
          <Input name="byDeposit.quantity" label={t('common.quantity')} size={6} required />
          <Input
            name="byDeposit.deposit"
            label={t('round.empties.deposit', { currency: round.currency })}
            hint={t('round.empties.depositHint')}
            currency={round.currency}
            required
          />
          <TreasurerWarning />
        </Form>
      </Card>
      {empties.length > 0 && <EmptiesTable round={round} empties={empties} />}
    </>,
  );
};

const document = graphql(`
  query DeliveredRounds {
    orderRounds(first: 50, phases: [RECEIVED, BILLED]) {
      pageInfo {
        hasNextPage
      }
      nodes {
        id
        phase
        supplier {
          id
        }
        book {
          id
        }
      }
    }
  }
`);

/** Shows that form for the newest billed round, since its next billing waits for no supplier's invoice. */
export const latestEmptiesPage: Page = async (visit) => {
  const { t, linkTo } = visit;
  if (!isStaff(visit)) return undefined;
  const { orderRounds } = await visit.query(document, {});
  const rounds = (orderRounds?.nodes ?? []).filter(({ book }) => book?.id === visit.book?.id);
  const latest = rounds.find(({ phase }) => phase === 'BILLED') ?? rounds[0];
  const round = latest && (await loadRound(visit, latest.id, { mostLines: 1 }));
  const form = round && (await emptiesByDepositPage(visit, round));
  const header = {
    title: t('search.to.recordRoundEmpties'),
    back: [linkTo('rounds'), t('navigation.to.rounds')],
  } as const;
  return form ?? withHeader(header, <Notice>{t('round.empties.noRound')}</Notice>);
};

const depositsDocument = graphql(`
  query RoundDeposits($id: ID!) {
    orderRound(id: $id) {
      depositArticles {
        deposit {
          amount
        }
      }
    }
  }
`);

const depositField = 'byDeposit.deposit.amount';
const mostSuppliersCompared = 12;

export const isByDeposit = (form: FormData): boolean => form.has(depositField);

/** Asks about a deposit that no article has, in this round or in any supplier's newest delivered one. */
export const askAboutUnknownDeposit: Ask = async (form, { query, format }) => {
  if (!isByDeposit(form)) return [];
  const currency = readText(form, 'byDeposit.deposit.currency');
  const typed = readText(form, depositField);
  const amount = format.read(typed, { currency, isPrice: true });
  const isReadable = typeof amount === 'string' && Number(amount) > 0;
  if (!isReadable) return [];
  const { orderRounds } = await query(document, {});
  const newestRounds = uniqBy(orderRounds?.nodes ?? [], ({ supplier }) => supplier?.id).slice(0, mostSuppliersCompared);
  for (const id of uniq([readText(form, 'roundId'), ...newestRounds.map((round) => round.id)])) {
    const { orderRound } = await query(depositsDocument, { id });
    if (orderRound?.depositArticles.some(({ deposit }) => Number(deposit?.amount) === Number(amount))) return [];
  }
  return [question('UNKNOWN_DEPOSIT', `deposit=${amount}`, { figure: `${typed} ${currency}` }, depositField)];
};
