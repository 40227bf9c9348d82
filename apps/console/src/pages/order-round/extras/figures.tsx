// Two kinds of figures in a round must be accepted by a second officer: a price that an officer entered, and a quantity
// of which members took more than arrived. The treasurer normally accepts them when billing the round. If the treasurer
// entered a figure, another officer has to accept it first.
import { uniqBy } from 'es-toolkit';
import { Card, Form, Hidden, Notice, Table } from '../../../components';
import { padToCurrencyDigits } from '../../../parts/money/amounts';
import { joinWithDots } from '../../../texts/join';
import { isViewer, useMemberVisit, type MemberVisit } from '../../../visit';
import type { StaffProps, StaffRound } from '../staff/query';
import { getListPrice } from '../words';
import { describePrice, describeTakers } from './words';

type Figure = StaffRound['figuresToAccept'][number];

function describeFigure(visit: MemberVisit, { kind, article, listPrice, taken, received }: Figure): string {
  const { t, format } = visit;
  const inUnit = (value: string | null) => format.quantity({ value: value ?? '0', unit: article.unit });
  if (kind === 'DIFFERENCE') return t('round.accept.difference', { taken: inUnit(taken), received: inUnit(received) });
  return joinWithDots(
    describePrice(visit, { ...article, unitPrice: getListPrice(article) }),
    listPrice
      ? t('round.accept.listPrice', { price: format.exact(padToCurrencyDigits(listPrice)) })
      : t('round.accept.unlisted'),
  );
}

export function FiguresTable({ id, figures }: { readonly id: string; readonly figures: readonly Figure[] }) {
  const visit = useMemberVisit();
  const { t, format } = visit;
  if (figures.length === 0) return null;
  return (
    <Table
      id={id}
      name={t('step.acceptRoundFigures.title')}
      rows={figures}
      pageSize={Infinity}
      isBare
      columns={{
        article: {
          label: t('round.article'),
          value: ({ article }) => article.name,
          note: (figure) => describeFigure(visit, figure),
        },
        takers: {
          label: t('round.taken'),
          value: ({ takers, article }) => describeTakers(visit, takers, article.unit),
          note: ({ recordedBy }) =>
            recordedBy.length > 0 && t('round.accept.recordedBy', { names: format.list(recordedBy.map(format.name)) }),
          place: 'full',
        },
        amount: { label: t('common.amount'), value: 'amount', place: 'key' },
      }}
    />
  );
}

/** The hidden fields by which a form accepts these figures as they are shown. */
export const AcceptedKeys = ({ figures }: { readonly figures: readonly Figure[] }) => (
  <>
    {figures.map(({ key }) => (
      <Hidden values={{ accepts: key }} />
    ))}
  </>
);

/**
 * Whether any figure has to be accepted before the billing. A figure's `persons` are the officers who can accept it.
 */
export const waitsForAcceptance = ({ figuresToAccept }: StaffRound): boolean =>
  figuresToAccept?.some(({ persons }) => persons.length > 0);

/**
 * Shows the figures that must be accepted before the billing. A viewer who can accept some of them gets a form. Other
 * viewers get a notice that names the officers who can.
 */
export function FiguresToAccept({ round }: StaffProps) {
  const { t, format, who } = useMemberVisit();
  if (!waitsForAcceptance(round)) return null;
  const viewersFigures = round.figuresToAccept.filter(({ persons }) => persons.some((person) => isViewer(who, person)));
  const acceptors = uniqBy(
    round.figuresToAccept.flatMap(({ persons }) => persons),
    (person) => person?.id,
  );
  if (viewersFigures.length === 0)
    return (
      <Notice tone="wait">{t('round.accept.waitsFor', { names: format.either(acceptors.map(format.name)) })}</Notice>
    );
  return (
    <Card title={t('step.acceptRoundFigures.title')} note={t('round.accept.about')}>
      <Form mutation="acceptRoundFigures" values={{ roundId: round.id }} submit={t('round.accept.submit')}>
        <FiguresTable id="to-accept" figures={viewersFigures} />
        <AcceptedKeys figures={viewersFigures} />
      </Form>
    </Card>
  );
}
