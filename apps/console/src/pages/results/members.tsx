// How many members take part, and how well they keep their commitments.
import { Card, Columns, Facts, Stack, Table } from '../../components';
import { useVisit, useMemberVisit } from '../../visit';
import type { Results } from './query';
import { TookPartChart, KeptChart } from '../../parts/results/charts';
import { memberColumn } from '../../parts/members/member-column';

interface Props {
  readonly of: Results;
}

export function Participation({ of }: Props) {
  const { t, format } = useVisit();
  const { funnel, declined, tookPart, months } = of;
  if (funnel.invited === 0) return null;
  const reasonText = (reason: string) => t.optional(`purchase.declineReasons.${reason}`) ?? t('results.noReason');
  return (
    <Columns>
      <Stack>
        <Card id="participation" title={t('results.tookPart', tookPart)} note={t('results.tookPartHelp')}>
          {tookPart.k > 0 && <TookPartChart months={months} />}
        </Card>
        {declined.length > 0 && (
          <Card title={t('results.declined')} note={t('results.declinedHelp')}>
            <Facts of={declined.map(({ reason, count }) => [reasonText(reason), format.number(count)])} />
          </Card>
        )}
      </Stack>
      <Inactive of={of} />
    </Columns>
  );
}

function Inactive({ of: { inactive: rows } }: Props) {
  const visit = useMemberVisit();
  const { t } = visit;
  if (rows.length === 0) return null;
  return (
    <Table
      id="inactive"
      title={t('results.inactive', { count: rows.length })}
      rows={rows}
      sort="name"
      pageSize={10}
      columns={{
        name: memberColumn(visit),
        answered: {
          label: t('results.answered'),
          value: ({ responded: k, invited: n }) =>
            n > 0 ? t('results.answeredOf', { k, n }) : t('results.notInvited'),
          place: 'key',
        },
      }}
    />
  );
}

export function Trust({ of: { kept, keptByKind, months } }: Props) {
  const { t, linkAs } = useMemberVisit();
  if (kept.n === 0) return null;
  const weakestFirst = <a href={`${linkAs(undefined, 'members')}?sort=record`}>{t('results.trust.records')}</a>;
  return (
    <Card id="trust" title={t('results.trust.title', kept)} note={t('results.trust.help')} footer={weakestFirst}>
      <Facts of={keptByKind.map((one) => [t(`memberRecord.kinds.${one.kind}`), t('results.share', one.kept)])} />
      <KeptChart months={months} isSmall />
    </Card>
  );
}
