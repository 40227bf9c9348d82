// What arrived and no member takes, and the form that gives it to any member.
import { maySend } from '../../../api/mutations';
import { EmptyState, Hidden, Input, Stack, Row, Table } from '../../../components';
import type { PageContent } from '../../../frame';
import { priced } from '../../../parts/money/amounts';
import { parties } from '../../../parts/pickers/parties';
import type { MemberVisit } from '../../../visit';
import { toQuantity } from '../words';
import { leftoversOf, tabPage } from './head';
import type { OrderLine, StaffRound } from './query';

export async function leftoversPage(visit: MemberVisit, round: StaffRound): Promise<PageContent | undefined> {
  const { t, format } = visit;
  if (!round.receivedAt) return undefined;
  const rows = leftoversOf(round);
  const mayGive = maySend(round, 'recordRoundHandOut');
  const members = { '': '', ...format.namesById(mayGive ? await parties['enterpriseId']!(visit) : []) };
  const field = (line: OrderLine, at = `members.0.lines.${rows.indexOf(line)}`) => (
    <>
      <Hidden values={{ [`${at}.article`]: line.article.code }} />
      <Input
        name={`${at}.quantity`}
        label={`${t('round.taken')}: ${line.article.name}`}
        required={false}
        isLabelHidden
        size={5}
      />
    </>
  );
  const buttons = (
    <Stack isTight>
      <Input name="members.0.enterpriseId" label={t('common.member')} options={members} required />
      <Input name="evidence" label={t('round.handOut.slip')} hint={t('round.handOut.slipHint')} />
      <Row>
        <button class="primary">{t('round.handOut.submit')}</button>
      </Row>
    </Stack>
  );
  const form = { mutation: 'recordRoundHandOut', values: { roundId: round.id, isAdded: 'true' } } as const;
  return tabPage(
    visit,
    round,
    <Table
      title={t('round.leftovers.title')}
      note={t('round.leftovers.about')}
      rows={rows}
      pageSize={Infinity}
      {...(mayGive && { form, buttons })}
      columns={{
        article: { label: t('round.article'), value: (one) => one.article.name },
        price: { label: t('common.price'), value: (one) => priced(one.membersPrice!), place: 'brief' },
        left: { label: t('round.leftovers.left'), value: (one) => toQuantity(one.left, one.article), place: 'brief' },
        taken: mayGive && { label: t('round.taken'), cell: (one) => field(one), place: 'full' },
      }}
      empty={<EmptyState icon="check" title={t('round.leftovers.none')} />}
    />,
  );
}
