// A hand-out records the goods that a member took, and empties are the crates and bottles that a member returned. Some
// of these records can't be billed until another person has confirmed them. That person gets a form, and other viewers
// read for whom the records wait.
import { uniqBy } from 'es-toolkit';
import { Card, Form, Hidden, Notice, Table } from '../../../components';
import { nameColumn } from '../../../parts/members/member-column';
import { isViewer, useMemberVisit } from '../../../visit';
import { articleColumn, quantityColumn } from '../article-lines';
import type { StaffProps, StaffRound } from './query';
import { nameEmpties } from '../../../parts/rounds/empties-name';

type Entry = StaffRound['handOutsToConfirm'][number];

export function HandOutsToConfirm({ round: { id, handOutsToConfirm: entries } }: StaffProps) {
  const visit = useMemberVisit();
  const { t, format, who } = visit;
  if (!entries?.length) return null;
  // The `persons` of an entry are those who can confirm it.
  const viewersEntries = entries.filter(({ persons }) => persons.some((person) => isViewer(who, person)));
  const confirmers = uniqBy(
    entries.flatMap(({ persons }) => persons),
    (person) => person?.id,
  );
  const names = format.either(confirmers.map(format.name));
  if (viewersEntries.length === 0)
    return <Notice tone="wait">{names ? t('round.confirm.waitsFor', { names }) : t('round.confirm.nobody')}</Notice>;
  return (
    <Card title={t('step.confirmRoundHandOuts.title')} note={t('round.confirm.about')}>
      <Form mutation="confirmRoundHandOuts" values={{ roundId: id }} submit={t('round.confirm.submit')}>
        <Table
          id="to-confirm"
          name={t('step.confirmRoundHandOuts.title')}
          rows={viewersEntries}
          pageSize={Infinity}
          isBare
          columns={{
            member: nameColumn(visit),
            article: {
              ...articleColumn(visit, ({ isEmpties }: Entry) => isEmpties && t('round.empties.title')),
              value: ({ article }) => nameEmpties(visit, article.name) ?? article.name,
            },
            quantity: quantityColumn(t('common.quantity'), 'quantity', 'key'),
          }}
        />
        {viewersEntries.map(({ enterprise, article, quantity, isEmpties }, row) => (
          <Hidden
            values={{
              [`entries.${row}.enterpriseId`]: enterprise?.id,
              [`entries.${row}.article`]: article.code,
              [`entries.${row}.quantity`]: format.typed(quantity),
              [`entries.${row}.isEmpties`]: isEmpties ? 'true' : undefined,
            }}
          />
        ))}
      </Form>
    </Card>
  );
}
