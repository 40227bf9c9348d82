// Chooses the steps that an officer is offered in a joint sale, and where each of them stands on the page.
// A step is named after its mutation. Only a sale that was opened with a known buyer has `promisesDueAt`.
// `unconfirmedSheet` is the latest list of weighed deliveries, which can be corrected until it is confirmed.
import { union } from 'es-toolkit';
import { maySend } from '../../api/mutations';
import { Form, MenuForm, Notice, Row } from '../../components';
import { bookValue } from '../../parts/joint-actions/book';
import { WithSupplierSearch } from '../../parts/pickers/find-supplier';
import { ownSteps } from '../../parts/tasks/due';
import { NextStepCard } from '../../parts/tasks/next-steps';
import { keepsBooks, useMemberVisit, type MemberVisit } from '../../visit';
import { PromiseOnPaper } from './member-mending';
import type { StaffData, StaffSale } from './staff.query';
import { fields, listNextLot, StepFigures, type Step } from './step-fields';

const stepsAfterDelivery: readonly Step[] = [
  'recordSaleDeliveries',
  'sendSaleLot',
  'recordSaleLotResult',
  'recordSaleCost',
  // The API offers this only while nothing is handed over, which can also be after the last day for deliveries.
  'cancelJointSale',
];
const stepsWhileSelling: readonly Step[] = [
  'recordSaleDelivery',
  'noteGatePrices',
  'recordSaleOffer',
  'registerSupplier',
  'proposeSaleContract',
  ...stepsAfterDelivery,
];

function mayTakeStep(visit: MemberVisit, sale: StaffSale, step: Step): boolean {
  if (step === 'registerSupplier') return keepsBooks(visit);
  if (!maySend(sale, step)) return false;
  // An inspector does not see members' deliveries, and so can't choose those of a lot.
  if (step === 'sendSaleLot') return listNextLot(sale).length > 0;
  if (step === 'recordSaleDeliveries') return keepsBooks(visit);
  // A recorded result is corrected on the row of its lot.
  if (step === 'recordSaleLotResult') return sale.lots.some((lot) => !lot.result || lot.awaitsNewBill);
  return true;
}

export function listDueSteps(visit: MemberVisit, sale: StaffSale): Step[] {
  const mayTake = (step: Step) => mayTakeStep(visit, sale, step);
  // An offer needs a buyer. If an offer is due but can't be recorded yet, the step that adds a buyer takes its place.
  const replaceImpossibleOffer = (step: Step): Step =>
    step === 'recordSaleOffer' && !mayTake(step) ? 'registerSupplier' : step;
  return ownSteps(visit, sale, fields).map(replaceImpossibleOffer).filter(mayTake);
}

/** Whether another officer has to share the proceeds, because the viewer took an earlier step of this sale. */
const needsOtherSharer = ({ viewerActions }: StaffSale): boolean =>
  viewerActions.some(({ command, refusal }) => command === 'shareSaleProceeds' && refusal?.code === 'SAME_PERSON');

/** Whether officers repeat this step often in the present stage, even when it is not due. */
function isFrequent({ contract, promisesDueAt, unconfirmedSheet }: StaffSale, step: Step): boolean {
  if (step === 'recordSaleDeliveries') return unconfirmedSheet !== null;
  const hasKnownBuyer = promisesDueAt !== null;
  if (hasKnownBuyer) return !contract && step === 'proposeSaleContract';
  return (contract ? ['recordSaleDelivery', 'sendSaleLot'] : ['recordSaleOffer', 'registerSupplier']).includes(step);
}

/** Names the texts of a step that has a special meaning now. */
function findSpecialTexts({ contract, promisesDueAt, unconfirmedSheet }: StaffSale, step: Step): string | undefined {
  if (step === 'recordSaleDeliveries' && unconfirmedSheet) return 'correctSheet';
  if (promisesDueAt === null) return undefined;
  if (step === 'closeSaleDeliveries') return 'closeWeighing';
  return step === 'proposeSaleContract' && !contract ? 'endPromises' : undefined;
}

/** Builds the texts and the form of a step. A step that is not due can have other texts. */
function describeStep(visit: MemberVisit, data: StaffData, step: Step, isDue: boolean) {
  const { t } = visit;
  // Buyers are registered as suppliers with `isBuyer`.
  const addsBuyer = step === 'registerSupplier';
  const specialTexts = findSpecialTexts(data.sale, step);
  const text = (name: string) =>
    (specialTexts && t.optional(`sale.step.${specialTexts}.${name}`)) ??
    t.optional(isDue || addsBuyer ? `sale.step.${step}.${name}` : `stepAgain.${step}.${name}`) ??
    t.optional(`step.${step}.${name}`);
  const values = addsBuyer ? { isBuyer: 'true', ...bookValue(visit) } : { saleId: data.sale.id };
  const Fields = fields[step];
  return {
    heading: { title: text('title') ?? t(`step.${step}.title`), note: text('help') },
    form: { mutation: step, values, submit: text('submit') ?? t('common.save'), children: <Fields {...data} /> },
  };
}

/**
 * Shows the form of the next step, unless the viewer has to approve something first. Other due steps and frequent steps
 * are buttons, and the rest go into the page's menu.
 */
export function Steps({ approvesFirst, ...data }: StaffData & { readonly approvesFirst: boolean }) {
  const { sale } = data;
  const visit = useMemberVisit();
  const isSelling = ['OPEN', 'CONTRACTED', 'COLLECTING'].includes(sale.phase);
  const stepsOfPhase = isSelling ? stepsWhileSelling : stepsAfterDelivery;
  const dueSteps = listDueSteps(visit, sale);
  const nextStep = approvesFirst ? undefined : dueSteps[0];
  const next = nextStep && describeStep(visit, data, nextStep, true);
  const otherSteps = union(dueSteps, stepsOfPhase).filter(
    (step) => step !== nextStep && mayTakeStep(visit, sale, step),
  );
  const renderEntry = (step: Step) => {
    const isDue = dueSteps.includes(step);
    const { heading, form } = describeStep(visit, data, step, isDue);
    const button = isDue || isFrequent(sale, step) ? 'plain' : undefined;
    return (
      <MenuForm {...heading} {...form} button={button} isDangerous={step === 'cancelJointSale'}>
        <StepFigures sale={sale} step={step} />
        {form.children}
      </MenuForm>
    );
  };
  return (
    <WithSupplierSearch of={data.suppliers} forms={['recordSaleOffer', 'recordSaleCost', 'recordSaleDeliveries']}>
      {needsOtherSharer(sale) && <Notice tone="wait">{visit.t('sale.needsOtherSharer')}</Notice>}
      {next && (
        <NextStepCard {...next.heading}>
          <Form {...next.form} />
        </NextStepCard>
      )}
      <Row>
        {otherSteps.map(renderEntry)}
        <PromiseOnPaper {...data} />
      </Row>
    </WithSupplierSearch>
  );
}
