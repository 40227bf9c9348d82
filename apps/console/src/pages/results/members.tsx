// How many members take part, and how well they keep their commitments.
import { Card, Columns, Facts, Meter, Stack, Table } from '../../components';
import { useVisit, useMemberVisit } from '../../visit';
import type { Results } from './query';
import { TookPartChart, KeptChart } from '../../parts/results/charts';
import { memberColumn } from '../../parts/members/member-column';

interface Props {
  readonly of: Results;
}

function Share({ label, k, n }: { readonly label: string; readonly k: number; readonly n: number }) {
  return (
    <div>
      <p class="row ends">
        {label} <b>{useVisit().t('results.share', { k, n })}</b>
      </p>
      <Meter value={k} of={n} isThick />
    </div>
  );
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
          <TookPartChart months={months} />
        </Card>
        <Inactive of={of} />
      </Stack>
      <Stack>
        <Card title={t('results.funnel.title')} note={t('results.invited', { count: funnel.invited })}>
          {(['responded', 'committed', 'fulfilled'] as const).map((step) => (
            <Share label={t(`results.funnel.${step}`)} k={funnel[step].k} n={funnel.invited} />
          ))}
        </Card>
        {declined.length > 0 && (
          <Card title={t('results.declined')} note={t('results.declinedHelp')}>
            <Facts of={declined.map(({ reason, count }) => [reasonText(reason), format.number(count)])} />
          </Card>
        )}
      </Stack>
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
          label: t('results.funnel.responded'),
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
    <Columns>
      <Card id="trust" title={t('results.trust.title', kept)} note={t('results.trust.about')} footer={weakestFirst}>
        {keptByKind.map(({ kind, kept: share }) => (
          <Share label={t(`memberRecord.kinds.${kind}`)} {...share} />
        ))}
      </Card>
      <Card title={t('results.byMonth', { what: t('results.trust.kept') })} note={t('results.trust.help')}>
        <KeptChart months={months} />
      </Card>
    </Columns>
  );
}
