// A supply agreement can have a rhythm, by which its rounds open automatically every few weeks. This file has the card
// with the next dates, and the page that sets the rhythm.
import { range } from 'es-toolkit';
import { maySend } from '../../../api/mutations';
import { Card, Form, Input, MenuForm, MenuLink, Notice, Table } from '../../../components';
import type { PageContent } from '../../../frame';
import { formPage } from '../../../parts/page-content';
import { Cluster, loadClusters } from '../../../parts/pickers/clusters';
import { joinWithDots } from '../../../texts/join';
import { useMemberVisit, type MemberVisit } from '../../../visit';
import type { AgreementProps } from './agreement.query';

type Agreement = AgreementProps['agreement'];
type Rhythm = NonNullable<Agreement['rhythm']>;
type RoundDate = Rhythm['dates'][number];

const mostWeeksBetweenRounds = 12;

const tones = { PLANNED: undefined, OPENED: 'good', SKIPPED: 'wait', NO_PRICES: 'bad' } as const;

function SkipDate({ agreement, date: { status, closesAt } }: AgreementProps & { readonly date: RoundDate }) {
  const { t } = useMemberVisit();
  const mutation = status === 'SKIPPED' ? 'restoreRoundDate' : 'skipRoundDate';
  if (status === 'OPENED' || !maySend(agreement, mutation)) return null;
  const title = t(status === 'SKIPPED' ? 'round.rhythm.restore' : 'round.rhythm.skip');
  return <MenuForm title={title} mutation={mutation} values={{ agreementId: agreement.id, closesAt }} />;
}

function NextDates({ agreement, rhythm }: AgreementProps & { readonly rhythm: Rhythm }) {
  const { t, format, linkTo } = useMemberVisit();
  const describePlan = ({ status, opensAt, deliveryAt }: RoundDate) => {
    if (status === 'SKIPPED' || status === 'OPENED') return false;
    return joinWithDots(
      opensAt > format.now && t('round.rhythm.opens', { time: format.shortDayAndTime(opensAt) }),
      deliveryAt && t('round.rhythm.delivery', { day: format.weekday(deliveryAt) }),
    );
  };
  return (
    <Table
      id="dates"
      name={t('round.rhythm.dates')}
      rows={rhythm.dates}
      columns={{
        deadline: {
          label: t('round.deadline'),
          value: ({ closesAt }) => `${format.weekday(closesAt)}, ${format.time(closesAt)}`,
          href: ({ round }) => round && linkTo('rounds', round.id),
          note: (date) => date.round?.title ?? describePlan(date),
        },
        status: {
          label: t('common.status'),
          cell: ({ status }) => t(`round.rhythm.status.${status}`),
          tone: ({ status }) => tones[status],
          place: 'key',
        },
      }}
      menu={(date) => <SkipDate agreement={agreement} date={date} />}
    />
  );
}

/** Warns if the agreement has no valid prices on one of the coming dates. */
function MissingPrices({ agreement, rhythm }: AgreementProps & { readonly rhythm: Rhythm }) {
  const { t, format } = useMemberVisit();
  const dateWithoutPrices = rhythm.dates.find(({ status }) => status === 'NO_PRICES');
  if (!dateWithoutPrices) return null;
  const text = agreement.hasEnded ? 'round.rhythm.agreementEnded' : 'round.rhythm.pricesEnd';
  return <Notice tone="wait">{t(text, { day: format.day(dateWithoutPrices.closesAt) })}</Notice>;
}

export function RhythmCard({ agreement }: AgreementProps) {
  const { t, linkTo } = useMemberVisit();
  const { id, rhythm } = agreement;
  if (!rhythm) return null;
  return (
    <Card title={t('round.rhythm.title')} note={t('round.rhythm.every', { count: rhythm.everyWeeks })}>
      <MissingPrices agreement={agreement} rhythm={rhythm} />
      <NextDates agreement={agreement} rhythm={rhythm} />
      {maySend(agreement, 'repeatRounds') && (
        <MenuLink href={linkTo('rounds', id, 'repeat')} label={t('round.rhythm.change')} />
      )}
      {maySend(agreement, 'stopRepeatingRounds') && (
        <MenuForm
          title={t('round.rhythm.stop')}
          note={t('round.rhythm.stopEffect')}
          mutation="stopRepeatingRounds"
          values={{ agreementId: id }}
          isDangerous
        />
      )}
    </Card>
  );
}

/**
 * Shows the form that sets the rhythm. The form asks for a cluster and a place of collection only before the
 * agreement's first round. Each later round takes both from the round before it.
 */
export async function rhythmPage(visit: MemberVisit, agreement: Agreement): Promise<PageContent | undefined> {
  if (!maySend(agreement, 'repeatRounds')) return undefined;
  const { t, format, linkTo } = visit;
  const { id: agreementId, rhythm, nextRound } = agreement;
  const { closesAt, deliveryAt } = rhythm?.dates.find(({ status }) => status !== 'OPENED') ?? nextRound;
  const isFirstRound = nextRound.number === 1;
  const clusters = isFirstRound ? await loadClusters(visit) : [];
  const clusterId = rhythm?.cluster?.id ?? nextRound.cluster?.id;
  const intervals = Object.fromEntries(
    range(1, mostWeeksBetweenRounds + 1).map((count) => [count, t('round.rhythm.every', { count })]),
  );
  const back = linkTo('rounds', agreementId);
  return formPage(
    { title: t(rhythm ? 'round.rhythm.change' : 'round.rhythm.start'), back: [back, format.name(agreement.supplier)] },
    <Form
      mutation="repeatRounds"
      values={{ agreementId, ...(clusters.length === 1 && { clusterId }) }}
      submit={t('round.rhythm.save')}
      then={back}
      cancel={back}
    >
      <p>{t('round.rhythm.about')}</p>
      <Input name="everyWeeks" label={t('round.rhythm.interval')} options={intervals} value={rhythm?.everyWeeks ?? 1} />
      <Input name="closesAt" label={t('round.rhythm.next')} hint={t('round.rhythm.nextHint')} value={closesAt} />
      <Input
        name="daysOpen"
        label={t('round.rhythm.daysOpen')}
        hint={t('round.rhythm.daysOpenHint')}
        value={rhythm?.daysOpen ?? 7}
        expected={null}
      />
      <Input
        name="deliveryAt"
        label={t('round.open.deliveryAt')}
        hint={t('round.rhythm.deliveryHint')}
        value={deliveryAt}
      />
      <Cluster label={t('round.open.cluster')} of={clusters} value={clusterId} />
      {isFirstRound && (
        <Input name="pickUp" label={t('round.pickUp')} hint={t('round.open.pickUpHint')} value={rhythm?.pickUp} />
      )}
    </Form>,
  );
}
