// The empties that members returned, and the form that records them.
import { graphql } from '../../../api/graphql';
import { maySend } from '../../../api/mutations';
import { Card, Checkbox, Form, Hidden, Input, Table } from '../../../components';
import { checkBefore } from '../../../forms/checks';
import { readText } from '../../../forms/form-text';
import type { PageContent } from '../../../frame';
import { loadMembers } from '../../../parts/pickers/parties';
import { unclear } from '../../../texts/typed';
import type { MemberVisit } from '../../../visit';
import { tabPage } from './head';
import type { StaffRound } from './query';
import { quantityColumn } from '../article-lines';

const document = graphql(`
  query RoundEmpties($id: ID!) {
    orderRound(id: $id) {
      depositArticles {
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

/** Somebody who enters a second return may not know that it replaces the first. The field `recorded` has what is entered. */
checkBefore('recordRoundEmpties', (form) => {
  const entry = `${readText(form, 'enterpriseId')} ${readText(form, 'lines.0.article')}`;
  return form.getAll('recorded').includes(entry) && !form.has('replaces') ? unclear('EMPTIES_RECORDED', {}) : form;
});

export async function emptiesPage(visit: MemberVisit, round: StaffRound): Promise<PageContent | undefined> {
  const { t, format } = visit;
  const { orderRound } = await visit.query(document, { id: round.id });
  if (!orderRound || !round.receivedAt) return undefined;
  const articles = orderRound.depositArticles.map(({ code, name }) => ({ id: code, name }));
  // Those who hand out goods also take empties back.
  const members = maySend(round, 'recordRoundHandOut') && format.namesById(await loadMembers(visit));
  return tabPage(
    visit,
    round,
    <>
      {members && (
        <Card title={t('invoices.line.EMPTIES')} note={t('round.empties.about')}>
          <Form mutation="recordRoundEmpties" values={{ roundId: round.id }} submit={t('round.empties.submit')}>
            <Input name="enterpriseId" label={t('common.member')} options={{ '': '', ...members }} required />
            <Input name="lines.0.article" label={t('round.article')} options={articles} required />
            <Input name="lines.0.quantity" label={t('common.quantity')} size={6} required />
            <Checkbox name="isFromEarlierRounds">{t('round.empties.earlier')}</Checkbox>
            {orderRound.empties.length > 0 && <Checkbox name="replaces">{t('round.empties.replaces')}</Checkbox>}
            {orderRound.empties.map(({ enterprise, article }) => (
              <Hidden values={{ recorded: `${enterprise?.id} ${article.code}` }} />
            ))}
          </Form>
        </Card>
      )}
      <Table
        name={t('invoices.line.EMPTIES')}
        rows={orderRound.empties}
        columns={{
          member: { label: t('common.member'), value: (one) => format.name(one.enterprise) },
          article: { label: t('round.article'), value: (one) => one.article.name, place: 'brief' },
          quantity: quantityColumn(t('common.quantity'), 'quantity', 'key'),
        }}
      />
    </>,
  );
}
