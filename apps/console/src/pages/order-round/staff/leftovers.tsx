// Leftovers are goods that arrived and that no member takes. This tab lists them, and has the form that hands them out
// to any member. With `isAdded`, the quantities are added to what the member has already taken.
import { orThrow } from '@jointly/kernel';
import { maySend } from '../../../api/mutations';
import { Button, EmptyState, Input, MenuLink, Row, Stack, Table } from '../../../components';
import { padToCurrencyDigits } from '../../../parts/money/amounts';
import { loadMembers } from '../../../parts/pickers/parties';
import { linkToExtra } from '../extras/page';
import { tabPage, type RoundPage } from './head';
import type { OrderLine } from './query';
import { articleColumn, LineInput, quantityColumn, SlipInput, TreasurerWarning } from '../article-lines';
import { listLeftoverLines } from './tabs';

export const leftoversPage: RoundPage = async (visit, round) => {
  const { t } = visit;
  if (!round.receivedAt) return undefined;
  const rows = listLeftoverLines(round);
  const mayGive = maySend(round, 'recordRoundHandOut');
  const members = mayGive ? await loadMembers(visit) : [];
  const takenInput = (line: OrderLine) => (
    <LineInput
      path={`members.0.lines.${rows.indexOf(line)}`}
      code={line.article.code}
      label={`${t('round.taken')}: ${line.article.name}`}
      required={false}
      isLabelHidden
      size={5}
    />
  );
  const buttons = (
    <Stack isTight>
      <Input name="members.0.enterpriseId" options={members} blank="" required />
      <SlipInput />
      <TreasurerWarning />
      <Row>
        <Button look="primary">{t('round.handOut.submit')}</Button>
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
        article: articleColumn(visit),
        price: {
          label: t('common.price'),
          value: (line) => padToCurrencyDigits(orThrow(line.membersPrice, 'the price of received goods')),
          place: 'brief',
        },
        left: quantityColumn(t('round.leftovers.left'), 'left'),
        taken: mayGive && { label: t('round.taken'), cell: takenInput, place: 'full' },
      }}
      menu={
        mayGive &&
        (({ article }) => (
          <MenuLink href={linkToExtra(visit, round.id, 'leftovers', article.code)} label={t('round.extras.lower')} />
        ))
      }
      empty={<EmptyState icon="check" title={t('round.leftovers.none')} />}
    />,
  );
};
