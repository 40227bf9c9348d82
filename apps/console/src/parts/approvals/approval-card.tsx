// The card of one proposal: a question that names what is at stake, all changes, and what follows from an approval.
import { difference, isEqual } from 'es-toolkit';
import type { ComponentChildren } from 'preact';
import { Approval, Checks, Notice, PaperLink } from '../../components';
import { isStaff, takesPart, useVisit, type Visit } from '../../visit';
import { Warnings } from './warnings';
import { valuesInWords, withCallOffNamed, type Change } from './change-words';
import { InvoiceEffects } from './invoice-effects';
import { Changes } from './changes';
import { isMachineSetUp, MachineSetUp } from './machine-set-up';
import { RecordInBrief } from '../members/record-in-brief';
import { getAction, getNewValue, givesCredit, getQuestion, type Proposal } from './proposal';
import type { ApprovalRequest } from './queue';
import { BuyerResultFields, listSheetLots } from './buyer-result';

/**
 * The possible titles for each kind of question. A title is the text `approval.ask.<name>`, and is listed with the
 * fields whose values appear in it. The first title is used whose fields all have a value in the proposal.
 */
const titlesByQuestion: Partial<Record<ReturnType<typeof getQuestion>, Readonly<Record<string, readonly string[]>>>> = {
  AWARD: { knownPrice: ['supplierId', 'maximumQuantity'], offer: ['supplierId'], buyer: ['buyerId'] },
  BATCH_REVERSAL: { lineCorrection: ['changedBy'], runCorrection: ['correctedRun'], withdrawal: [] },
  BOOKING: { booking: ['enterpriseId'] },
  BUDGET: { budget: ['total'] },
  CHANGE: {
    useCorrection: ['isCorrection', 'command', 'enterpriseId'],
    assetSale: ['command', 'retiredAt'],
    change: ['command'],
  },
  CONTACT: { contact: ['personId'] },
  CORRECTION: {
    person: ['personId'],
    supplier: ['supplierId'],
    number: ['enterpriseId', 'registrationNumber'],
    member: ['enterpriseId'],
  },
  COST: {
    costCorrection: ['isCorrection', 'amount'],
    purchaseCorrection: ['isCorrection', 'total'],
    cost: ['amount'],
    purchase: ['total'],
    run: ['cost'],
  },
  GAIN: { sales: ['enterpriseId', 'amount'], gain: ['gain'], salePrices: ['buyerId'] },
  INVOICE: { dearer: ['supplierId', 'difference'], invoice: ['supplierId', 'number'], cost: ['amount'] },
  LOGIN: { login: ['personId'] },
  MANDATE: { mandate: ['personId', 'enterpriseId'] },
  PHONE_ORDER: { phoneAnswer: ['enterpriseId', 'command'], phoneOrder: ['enterpriseId'] },
  ROLE: { role: ['personId', 'role'] },
  SURPLUS: { surplus: ['surplus'] },
  WORD: { memberPaper: ['enterpriseId'], supplierPaper: ['supplierId'] },
};

/** Whether an invoice is higher than what was agreed. */
const isDearer = (changes: readonly Change[]): boolean =>
  Number(getNewValue(changes, 'difference')[0]?.money?.amount) > 0;

/** Returns the card's title, and as `stated` the fields whose values appear in the title and need no repeating. */
function buildTitle(visit: Visit, proposal: Proposal): { title: string; stated: readonly string[] } {
  const question = getQuestion(proposal);
  const changes = withCallOffNamed(visit, proposal.changes ?? []);
  const machine = isMachineSetUp(changes) && proposal.asset?.title;
  if (machine) return { title: visit.t('approval.openMachine', { title: machine }), stated: [] };
  const fieldsByTitleName = titlesByQuestion[question] ?? {};
  const writeNewValue = (field: string) => valuesInWords(visit, field, getNewValue(changes, field));
  for (const [titleName, fields] of Object.entries(fieldsByTitleName)) {
    const wordsByField = Object.fromEntries(fields.map((field) => [field, writeNewValue(field)] as const));
    const hasAllValues = fields.every((field) => wordsByField[field]);
    if (!hasAllValues) continue;
    if (titleName === 'dearer' && !isDearer(changes)) continue;
    const title = visit.t.optional(`approval.ask.${titleName}`, wordsByField);
    if (title) return { title, stated: fields };
  }
  return { title: visit.t(`approval.question.${question}`), stated: [] };
}

/**
 * Whether a change is an agreement's term or a booking rule whose value stays the same. A list has one change for each
 * row, and counts as unchanged only if all its rows are.
 */
function isUnchangedTerm({ field }: Change, changes: readonly Change[]): boolean {
  if (!field.startsWith('terms.') && !field.startsWith('rules.')) return false;
  const rows = changes.filter((change) => change.field === field);
  return rows.every(({ before, after }) => isEqual(before, after));
}

/** The page of tasks is told the joint action, so that it can show the next step after the decision. */
function findNextPage({ address: { pathname } }: Visit, action: CardProps['action']): string | undefined {
  return action && pathname.endsWith('/tasks') ? `${pathname}?decidedIn=${action.id}` : undefined;
}

/** Says what follows from an approval. The text is that of a fair, of the proposal's question, or of its command. */
function describeEffect({ t }: Visit, proposal: Proposal, changes: readonly Change[]): string | undefined {
  // Only a request that opens or corrects a fair has a fixed pledge.
  const fairPrice = changes.find(({ field }) => field === 'fixedPledge');
  if (fairPrice) return t(fairPrice.before.length > 0 ? 'fair.correctionEffect' : 'done.openFair');
  // Only a basket binds by silence. Any other order by phone has the effect of a signed paper (WORD).
  const isLikePaper = proposal.kind === 'PHONE_ORDER' && !proposal.round;
  const question = isLikePaper ? 'WORD' : getQuestion(proposal);
  const command = getNewValue(changes, 'command')[0]?.text;
  return t.optional(`approval.effect.${question}`) ?? t.optional(`approval.effect.${command}`);
}

function namePriceDocument({ t }: Visit, { sale, purchase }: Proposal): string {
  if (sale) return t('sale.open.gatePaper');
  return purchase ? t('recorded.form.comparisonEvidence', { kind: 'PURCHASE' }) : t('recorded.page.pricePaper');
}

interface CardProps {
  readonly proposal: Proposal;
  /** Its joint action, if the proposal's usual fields don't name it. */
  readonly action?: { readonly id: string } | null | undefined;
  /** Beside the changes, such as a link to the joint action. */
  readonly aside?: ComponentChildren;
  readonly below?: ComponentChildren;
  /** Replaces the question that follows from the proposal's kind. */
  readonly title?: string;
  /** The name of its paper. */
  readonly paper?: string;
  /** A further warning. */
  readonly doubt?: ComponentChildren;
}

export function ApprovalCard({ proposal, action, aside, doubt, ...shown }: CardProps) {
  const visit = useVisit();
  const { t, format } = visit;
  // An `obstacle` is the reason why the proposal can't be approved at present.
  const { kind, amount, obstacle, warnings = [] } = proposal;
  const changes = proposal.changes ?? [];
  const { title, stated } = buildTitle(visit, proposal);
  const invoiceNumber = getNewValue(changes, kind === 'INVOICE' ? 'number' : 'invoice.number')[0]?.text;
  const pricePaper = proposal.comparisonEvidence?.path;
  const effect = describeEffect(visit, proposal, changes);
  const unchangedTerms = changes.filter((change) => isUnchangedTerm(change, changes));
  // The changes are null if the viewer may not see them, and `Changes` then says so.
  const shownChanges = proposal.changes && difference(changes, unchangedTerms);
  // Before such a proposal is approved, its joint action's prices are checked for unlikely savings.
  const setsPrices = ['BASELINE', 'AWARD', 'BUDGET'].includes(kind);
  // With a sale's weighing sheet, an officer can also enter the buyer's result for each lot. A delegate who stands in
  // for an officer confirms only the weights.
  const lots = takesPart(visit) && isStaff(visit) ? listSheetLots(changes) : [];
  const nextPage = findNextPage(visit, action ?? getAction(proposal));
  return (
    <Approval
      proposal={proposal}
      title={title}
      {...(nextPage && { then: nextPage })}
      {...shown}
      aside={
        <>
          {pricePaper && <PaperLink href={pricePaper}>{namePriceDocument(visit, proposal)}</PaperLink>}
          {proposal.costEvidence?.map(
            ({ path }, index) =>
              path && <PaperLink href={path}>{t('approval.invoicePaper', { number: index + 1 })}</PaperLink>,
          )}
          {aside}
        </>
      }
      pricesOf={setsPrices ? getAction(proposal)?.id : undefined}
      {...(lots.length > 0 && {
        withFields: { fields: <BuyerResultFields lots={lots} />, submit: t('sale.sheet.approve') },
        approve: t('sale.sheet.approveWeights'),
        paper: t('sale.sheet.paper'),
      })}
      isImpossible={Boolean(obstacle)}
      isDoubtful={warnings.length > 0 || Boolean(doubt) || isDearer(changes)}
      {...(invoiceNumber && { paper: t('approval.invoicePaper', { number: invoiceNumber }) })}
      {...(kind === 'INVOICE' && amount && { approve: t('approval.approveAmount', { amount: format.money(amount) }) })}
    >
      {obstacle && (
        <Notice tone="bad" title={t('approval.impossible')}>
          {format.refusal(obstacle)}
        </Notice>
      )}
      {doubt}
      <Warnings of={{ warnings }} />
      {isMachineSetUp(changes) ? (
        <MachineSetUp changes={changes} />
      ) : (
        <Changes of={{ changes: shownChanges }} stated={stated} />
      )}
      {unchangedTerms.length > 0 && <small>{t('approval.otherTermsStay')}</small>}
      {givesCredit(proposal) && <RecordInBrief of={proposal.enterprise} />}
      {effect && !obstacle && <Checks of={[{ text: effect }]} />}
      {!obstacle && <InvoiceEffects of={proposal} />}
    </Approval>
  );
}

export const toSingleRequest = (visit: Visit, proposal: Proposal, aside?: ComponentChildren): ApprovalRequest => ({
  proposals: [proposal],
  title: buildTitle(visit, proposal).title,
  card: <ApprovalCard proposal={proposal} aside={aside} />,
});
