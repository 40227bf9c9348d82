// Shows the progress of an order round through its four steps: baskets, order, delivery and billing.
import { lastMomentBefore } from '../../texts/moments';
import { Notice, Steps } from '../../components';
import { useVisit } from '../../visit';
import type { Round } from './fields.query';

export const isCalledOff = ({ phase }: Pick<Round, 'phase'>): boolean => phase === 'CANCELLED' || phase === 'FAILED';

/** The phase in which each of the four steps is the current one. In the last phase, all steps are done. */
const phasesInOrder = ['OPEN', 'CLOSED', 'ORDERED', 'RECEIVED', 'BILLED'];

/** Shows the steps of a round, or why it ended early. */
export function Progress({ round }: { readonly round: Round }) {
  const { t, format } = useVisit();
  const { phase, closesAt, orderedAt, deliveryAt, receivedAt, billedAt, cancelReason, nextStep } = round;
  if (isCalledOff(round))
    return (
      <Notice tone="bad" title={t(phase === 'FAILED' ? 'round.failed' : 'round.cancelled')}>
        {cancelReason}
      </Notice>
    );
  const formatDay = (moment: string | null) => moment && format.shortDay(moment);
  const orderDeadlineNote =
    phase === 'CLOSED' && nextStep?.dueAt && t('round.due', { day: format.shortDay(lastMomentBefore(nextStep.dueAt)) });
  const expectedDeliveryNote = deliveryAt && t('round.expected', { day: format.shortDay(deliveryAt) });
  const steps = [
    {
      label: t('round.baskets'),
      note: t(phase === 'OPEN' ? 'round.closes' : 'round.closed', { time: format.shortDayAndTime(closesAt) }),
    },
    {
      label: t('round.order'),
      note: round.orderSkippedAt ? t('round.skip.done') : (formatDay(orderedAt) ?? orderDeadlineNote),
    },
    { label: t('round.delivery'), note: !round.orderSkippedAt && (formatDay(receivedAt) ?? expectedDeliveryNote) },
    { label: t('round.billing'), note: formatDay(billedAt) },
  ];
  return <Steps steps={steps} current={phasesInOrder.indexOf(phase)} />;
}
