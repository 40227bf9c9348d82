// Empties are crates and bottles that members return to get their deposit back. This tab lists and records them.
import { graphql, type ResultField } from '../../../api/graphql';
import { maySend } from '../../../api/mutations';
import { Card, Checkbox, Form, Hidden, Input, MenuLink, Table } from '../../../components';
import type { Check } from '../../../forms/define-form';
import { readText } from '../../../forms/form-text';
import { loadMembers } from '../../../parts/pickers/parties';
import { unclear } from '../../../texts/typed';
import { tabPage, type RoundPage, subpage } from './head';
import { quantityColumn, LineInput, TreasurerWarning } from '../article-lines';
import { RoundDecisions } from '../decisions';
import { nameColumn } from '../../../parts/members/member-column';
import { useMemberVisit, useVisit, type MemberVisit } from '../../../visit';
import { type StaffProps, type StaffRound } from './query';
import { nameEmpties } from '../../../parts/rounds/empties-name';

const document = graphql(`
  query RoundEmpties($id: ID!) {
    orderRound(id: $id) {
      depositArticles {
        code
        name
      }
      formerDepositArticles {
        code
        name
      }
      empties {
        quantity
        enterprise {
          id
          name
        }
        article {
          code
          name
          unit
        }
      }
    }
  }
`);

export const loadEmpties = async ({ query }: MemberVisit, id: string) => (await query(document, { id })).orderRound;

/**
 * Refuses the form if empties are already recorded for this member and this article, unless the box `replaces` is
 * ticked. A second record replaces the first one, which the person may not know. Each hidden field `recorded` names the
 * member and the article of an existing record.
 */
export const refuseUnnoticedReplacement: Check = (form) => {
  const entry = `${readText(form, 'enterpriseId')} ${readText(form, 'lines.0.article')}`;
  const isAlreadyRecorded = form.getAll('recorded').includes(entry);
  const meansToReplace = form.has('replaces');
  if (isAlreadyRecorded && !meansToReplace) return unclear('EMPTIES_RECORDED', {});
  return form;
};

/** Asks whether the empties are from earlier rounds. In a round without an order, they always are. */
function FromEarlierRounds({ round }: StaffProps) {
  const { t } = useVisit();
  if (round.orderSkippedAt) return <Hidden values={{ isFromEarlierRounds: 'true' }} />;
  return <Checkbox name="isFromEarlierRounds">{t('round.empties.earlier')}</Checkbox>;
}

export const emptiesPage: RoundPage = async (visit, round, memberId) => {
  const { t, linkTo } = visit;
  const orderRound = await loadEmpties(visit, round.id);
  if (!orderRound || !round.receivedAt) return undefined;
  const membersEmpties = orderRound.empties.filter(({ enterprise }) => enterprise?.id === memberId);
  if (memberId) return correctionPage(visit, round, membersEmpties);
  const articles = [...orderRound.depositArticles, ...orderRound.formerDepositArticles].map(({ code, name }) => ({
    id: code,
    name,
  }));
  // Those who hand out goods also take empties back.
  const mayRecord = maySend(round, 'recordRoundHandOut');
  const members = mayRecord ? await loadMembers(visit) : [];
  return tabPage(
    visit,
    round,
    <>
      <RoundDecisions proposals={round.proposals} />
      {mayRecord && (
        <p>
          {t('round.empties.unknown')}{' '}
          <a href={linkTo('rounds', round.id, 'empties-by-deposit')}>{t('search.to.recordRoundEmpties')}</a>
        </p>
      )}
      {mayRecord && articles.length > 0 && (
        <Card title={t('round.empties.byArticle')} note={t('round.empties.about')}>
          <Form mutation="recordRoundEmpties" values={{ roundId: round.id }} submit={t('round.empties.submit')}>
            <Input name="enterpriseId" options={members} blank="" required />
            <Input name="lines.0.article" options={articles} blank="" required />
            <Input name="lines.0.quantity" size={6} required />
            <FromEarlierRounds round={round} />
            {orderRound.empties.length > 0 && <Checkbox name="replaces">{t('round.empties.replaces')}</Checkbox>}
            {orderRound.empties.map(({ enterprise, article }) => (
              <Hidden values={{ recorded: `${enterprise?.id} ${article.code}` }} />
            ))}
            <TreasurerWarning />
          </Form>
        </Card>
      )}
      <EmptiesTable round={round} empties={orderRound.empties} />
    </>,
  );
};

type ReturnedEmpties = ResultField<typeof document, 'orderRound'>['empties'];

export function EmptiesTable({ round, empties }: StaffProps & { readonly empties: ReturnedEmpties }) {
  const visit = useMemberVisit();
  const { t, linkTo } = visit;
  return (
    <Table
      name={t('invoices.line.EMPTIES')}
      note={empties.length > 0 && t('round.empties.untilCredited')}
      rows={empties}
      columns={{
        member: nameColumn(visit),
        article: {
          label: t('round.article'),
          value: ({ article }) => nameEmpties(visit, article.name) ?? article.name,
          place: 'brief',
        },
        quantity: quantityColumn(t('common.quantity'), 'quantity', 'key'),
      }}
      menu={
        maySend(round, 'recordRoundHandOut') &&
        (({ enterprise }) =>
          enterprise && (
            <MenuLink href={linkTo('rounds', round.id, 'empties', enterprise.id)} label={t('mend.correct')} />
          ))
      }
    />
  );
}

/** Shows the form that corrects the empties that one member has returned. */
function correctionPage(visit: MemberVisit, round: StaffRound, returned: ReturnedEmpties) {
  const { t, format, linkTo } = visit;
  const member = returned[0]?.enterprise;
  if (!member || !maySend(round, 'recordRoundHandOut')) return undefined;
  const back = linkTo('rounds', round.id, 'empties');
  const values = { roundId: round.id, enterpriseId: member.id, isCorrection: 'true' };
  return subpage(
    visit,
    round,
    { title: `${t('round.empties.title')}: ${format.name(member)}`, note: t('round.empties.correct'), isNarrow: true },
    <Card>
      <Form
        mutation="recordRoundEmpties"
        values={values}
        submit={t('round.receipt.save')}
        done={t('round.empties.corrected')}
        then={back}
        cancel={back}
      >
        {returned.map(({ article, quantity }, row) => (
          <LineInput
            path={`lines.${row}`}
            code={article.code}
            label={nameEmpties(visit, article.name) ?? article.name}
            value={quantity}
            expected={null}
            unit={article.unit}
            isCorrection
            size={6}
            required
          />
        ))}
        <FromEarlierRounds round={round} />
        <TreasurerWarning />
      </Form>
    </Card>,
  );
}
