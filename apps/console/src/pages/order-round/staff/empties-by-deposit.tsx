// Takes back empties of which only the deposit is known. They are credited in one round, whoever supplied them.
import { graphql } from '../../../api/graphql';
import { maySend } from '../../../api/mutations';
import { Card, Form, Input, Notice } from '../../../components';
import type { Page } from '../../../page';
import { withHeader } from '../../../parts/page-content';
import { loadMembers } from '../../../parts/pickers/parties';
import { isStaff } from '../../../visit';
import { TreasurerWarning } from '../article-lines';
import { subpage, type RoundPage } from './head';
import { loadRound } from './query';

export const emptiesByDepositPage: RoundPage = async (visit, round) => {
  const { t, linkTo } = visit;
  if (!round.receivedAt || !maySend(round, 'recordRoundHandOut')) return undefined;
  const back = linkTo('rounds', round.id, 'empties');
  const note = t('round.empties.byDepositAbout', { round: round.title });
  return subpage(
    visit,
    round,
    { title: t('search.to.recordRoundEmpties'), note, isNarrow: true },
    <Card>
      <Form
        mutation="recordRoundEmpties"
        values={{ roundId: round.id }}
        submit={t('round.empties.submit')}
        then={back}
        cancel={back}
      >
        <Input name="enterpriseId" options={await loadMembers(visit)} blank="" required />
        <Input name="byDeposit.quantity" label={t('common.quantity')} size={6} required />
        <Input
          name="byDeposit.deposit"
          label={t('round.empties.deposit')}
          hint={t('round.empties.depositHint')}
          currency={round.currency}
          required
        />
        <TreasurerWarning />
      </Form>
    </Card>,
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
