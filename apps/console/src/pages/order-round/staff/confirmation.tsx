// The hand-outs and empties that no treasurer can bill until another person has confirmed them.
import { uniqBy } from 'es-toolkit';
import { Card, Form, Hidden, Notice, Table } from '../../../components';
import { nameColumn } from '../../../parts/members/member-column';
import { isViewer, useMemberVisit } from '../../../visit';
import { articleColumn, quantityColumn } from '../article-lines';
import type { StaffProps, StaffRound } from './query';

type Entry = StaffRound['handOutsToConfirm'][number];

export function HandOutsToConfirm({ round: { id, handOutsToConfirm: all } }: StaffProps) {
  const visit = useMemberVisit();
  const { t, format, who } = visit;
  if (!all?.length) return null;
  const own = all.filter(({ persons }) => persons.some((person) => isViewer(who, person)));
  const names = format.either(
    uniqBy(
      all.flatMap(({ persons }) => persons),
      (person) => person?.id,
    ).map(format.name),
  );
  if (own.length === 0)
    return <Notice tone="wait">{names ? t('round.confirm.waitsFor', { names }) : t('round.confirm.nobody')}</Notice>;
  return (
    <Card title={t('step.confirmRoundHandOuts.title')} note={t('round.confirm.about')}>
      <Form mutation="confirmRoundHandOuts" values={{ roundId: id }} submit={t('round.confirm.submit')}>
        <Table
          id="to-confirm"
          name={t('step.confirmRoundHandOuts.title')}
          rows={own}
          pageSize={Infinity}
          isBare
          columns={{
            member: nameColumn(visit),
            article: articleColumn(visit, ({ isEmpties }: Entry) => isEmpties && t('round.empties.title')),
            quantity: quantityColumn(t('common.quantity'), 'quantity', 'key'),
          }}
        />
        {own.map(({ enterprise, article, quantity, isEmpties }, row) => (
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
