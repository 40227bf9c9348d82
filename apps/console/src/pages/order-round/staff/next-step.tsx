// The next step of a round, or what the round waits for.
import { maySend } from '../../../api/mutations';
import { Card, Form, Notice } from '../../../components';
import { WaitingFor } from '../../../parts/tasks/due';
import { NextStepCard } from '../../../parts/tasks/next-steps';
import { useVisit } from '../../../visit';
import { FiguresToAccept, waitsForAcceptance } from '../extras/figures';
import { BillingCard } from './billing';
import { HandOutsToConfirm } from './confirmation';
import { isViewersStep } from './head';
import { InvoiceForm } from './invoice';
import { PlaceOrder } from './place-order';
import type { StaffProps, StaffRound } from './query';
import { ReceiptForm } from './receipt';

const stepForms = {
  placeRoundOrder: PlaceOrder,
  recordRoundReceipt: ReceiptForm,
  recordRoundInvoice: InvoiceForm,
  billRound: BillingCard,
};

const stepCommands = Object.keys(stepForms) as (keyof typeof stepForms)[];

/** Returns the round's next step if the viewer is the person to take it. */
export const findViewersStep = (round: StaffRound) =>
  stepCommands.find((command) => command === round.nextStep?.command && isViewersStep(round, command));

function WhileOpen({ round }: StaffProps) {
  const { t, format } = useVisit();
  const closeButton = maySend(round, 'changeRoundDeadline') && (
    <Form
      mutation="changeRoundDeadline"
      values={{ roundId: round.id, closes: 'now' }}
      submit={t('round.edit.close')}
      look="plain"
      done={t('round.edit.closed')}
    />
  );
  const note = t('round.step.afterDeadline', { time: format.shortDayAndTime(round.closesAt) });
  return <Card title={t('round.step.filling')} note={note} action={closeButton} />;
}

/** Names the step that an approval holds up. Waiting baskets hold up the order, and a waiting invoice the billing. */
function AfterApproval({ round: { phase } }: StaffProps) {
  const { t } = useVisit();
  if (phase === 'CLOSED')
    return <NextStepCard title={t('step.placeRoundOrder.title')} note={t('round.step.basketsWait')} />;
  return <NextStepCard title={t('step.billRound.title')} note={t('round.bill.invoiceWaits')} />;
}

/** Shows the form of the next step to those who take it. Others read whose step it is. */
export function NextStep({ round }: StaffProps) {
  const { t } = useVisit();
  const { nextStep } = round;
  // A step without a command is one that the server takes by itself.
  const isServersStep = nextStep?.command === null;
  if (isServersStep) return <Notice tone="wait">{t('round.busy')}</Notice>;
  if (nextStep?.command === 'setBasket') return <WhileOpen round={round} />;
  if (nextStep?.command === 'decide') return <AfterApproval round={round} />;
  const command = stepCommands.find((stepCommand) => stepCommand === nextStep?.command);
  if (!command) return null;
  const hasHandOutsToConfirm = Boolean(round.handOutsToConfirm?.length);
  const isBillingHeldUp = command === 'billRound' && (hasHandOutsToConfirm || waitsForAcceptance(round));
  if (isBillingHeldUp)
    return (
      <>
        <HandOutsToConfirm round={round} />
        <FiguresToAccept round={round} />
      </>
    );
  const StepForm = stepForms[command];
  return isViewersStep(round, command) ? <StepForm round={round} /> : <WaitingFor of={round} command={command} />;
}
