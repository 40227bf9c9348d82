import {
  Alert,
  Button,
  Checkbox,
  Download,
  FinishedStage,
  Hidden,
  Input,
  LinkButton,
  MutationContext,
  rowsPerForm,
  Stack,
  Table,
} from '../../../components';
import type { PageContent } from '../../../frame';
import { VisitContext, useMemberVisit, useVisit, type MemberVisit } from '../../../visit';
import { termsInWords } from '../../../parts/approvals/decisions';
import { priceToAgree, priceToSign } from '../staff/held-back';
import { readAnswers, keepRefusedRows, readTypedRows, type PaperAnswers, type TypedRow } from './answers';
import { PaperPreview } from './preview';
import { membersCanAnswer } from '../stage';
import { loadStaffData, waitingAnswers, type OfPurchase, type Participant, type StaffPurchase } from '../staff/data';
import { listSpecialTerms } from '../terms-to-note';
import { withHeader } from '../../../parts/page-content';
import { listHeadings } from '../../../downloads/columns';
import { beforeTax } from '../../../parts/money/registered';

/**
 * The page on which an officer enters the answers that members without a phone gave at a meeting. It has two steps.
 * First, the officer types the answers into a table, whose form comes back to this page and saves nothing. Then the
 * page shows a preview of the answers in words, which the officer saves with the photos of the signed list.
 * @param memberId limits the table to one member, and fills in its present quantity
 */
export async function onPaper(visit: MemberVisit, id: string, memberId?: string): Promise<PageContent | undefined> {
  const { t, linkTo, address, form, refused: refusedSubmission } = visit;
  const purchase = (await loadStaffData(visit, id, 'NAME'))?.purchase;
  if (!purchase || !membersCanAnswer(purchase)) return undefined;
  const member = purchase.participants.find(({ enterprise }) => memberId && enterprise?.id === memberId);
  if (memberId && !member) return undefined;
  const typedRows = readTypedRows(form);
  const rows = refusedSubmission
    ? keepRefusedRows(typedRows, purchase.participants, refusedSubmission.reasons)
    : typedRows;
  const { answers, unclear } = readAnswers(visit, purchase, rows);
  // A form with the field `asked` was not saved because the officer has to confirm something first.
  const awaitsConfirmation = refusedSubmission?.form.has('asked');
  const hasFailed = refusedSubmission && !awaitsConfirmation;
  const hasAnswers = answers.length > 0;
  const areAllRowsClear = unclear.size === 0;
  const isPreview = !hasFailed && hasAnswers && areAllRowsClear;
  const asksForPreview = form && !refusedSubmission;
  const isEmptyForm = asksForPreview && !hasAnswers && areAllRowsClear;
  const table = <AnswerTable purchase={purchase} corrected={member} rows={rows} unclear={unclear} />;
  const nextPage = isLong(purchase) && !member ? address.pathname + address.search : linkTo('purchases', id);
  return withHeader(
    {
      back: [linkTo('purchases', id), purchase.title],
      title: member
        ? t('frame.mendingTitle', { way: t('mend.correct'), name: visit.format.name(member.enterprise) })
        : t('purchase.onPaper.title'),
      note: !isPreview && [t('purchase.onPaper.help'), ...listSpecialTerms(visit, purchase)].join(' '),
      actions: (
        <LinkButton href={linkTo('purchases', id, 'list')} icon="print">
          {t('purchase.listToSign.open')}
        </LinkButton>
      ),
    },
    <>
      {isEmptyForm && <Alert>{t('purchase.onPaper.noAnswers')}</Alert>}
      {isPreview && <PaperPreview purchase={purchase} answers={answers} then={nextPage} />}
      {isPreview ? (
        <FinishedStage
          title={t('purchase.onPaper.edit')}
          outcome={t('purchase.onPaper.entered', { count: answers.length })}
        >
          {table}
        </FinishedStage>
      ) : (
        table
      )}
      <Download sheet={() => buildSheet(visit, purchase)} />
    </>,
  );
}

/** Whether the members don't fit on one page. The officer then saves page by page, and returns here each time. */
const isLong = ({ participants }: StaffPurchase): boolean => participants.length > rowsPerForm;

/** The list of members as a spreadsheet to download. */
const buildSheet = ({ t }: MemberVisit, { title, item, participants }: StaffPurchase) => ({
  name: title,
  head: listHeadings(t, 'onPaper', { unit: item.unit }),
  rows: participants.map(({ enterprise, commitment, demand }) => {
    const quantity = (commitment ?? demand)?.quantity;
    const emptySignature = null;
    return [enterprise?.name, quantity && Number(quantity.value), emptySignature];
  }),
});

interface TableProps extends OfPurchase {
  readonly corrected: Participant | undefined;
  readonly rows: ReadonlyMap<string, TypedRow>;
  readonly unclear: PaperAnswers['unclear'];
}

function buildRows(visit: MemberVisit, { purchase, corrected, rows, unclear }: TableProps) {
  const members = corrected ? [corrected] : purchase.participants;
  return members.map((member, index) => {
    const id = member.enterprise?.id ?? '';
    const savedAnswer = describeSavedAnswer(visit, purchase, member);
    const isOrdering = purchase.phase === 'COMMITTING';
    return {
      id,
      name: visit.format.name(member.enterprise?.name),
      // This is the prefix of the names of the row's fields, by which `readTypedRows` finds the row.
      field: `each..${index}`,
      savedAnswer,
      // A member that has yet to order can do so with a tick for the quantity that it requested.
      requested: isOrdering && !corrected && savedAnswer === undefined ? member.demand?.quantity : undefined,
      price: isOrdering ? priceToSign(purchase, id) : undefined,
      present: corrected && (member.commitment ?? member.demand)?.quantity,
      typed: rows.get(id),
      problem: unclear.get(id),
    };
  });
}

/** The table to type into. Its button saves nothing: it shows the answers in words first. */
function AnswerTable(props: TableProps) {
  const visit = useMemberVisit();
  const { purchase } = props;
  const { t, format } = visit;
  const { currency, item, phase } = purchase;
  const quantityLabel = t('purchase.fields.quantity', { unit: item.unit });
  const maximumPriceLabel = beforeTax(
    visit,
    purchase,
    t('purchase.fields.maximumPrice', { currency, unit: item.unit }),
  );
  return (
    // After a refusal, inputs would fill themselves from the refused form. That is turned off here, since the rows
    // that were saved have to be empty again.
    <VisitContext.Provider value={{ ...visit, refused: undefined }}>
      <MutationContext.Provider value="makeCommitment">
        <Table
          name={t('purchase.onPaper.title')}
          rows={buildRows(visit, props)}
          pageSize={rowsPerForm}
          {...(isLong(purchase) &&
            !props.corrected && { hasSearch: true, title: t('common.members'), note: t('table.saveEachPage') })}
          buttons={<Button look="primary">{t('purchase.onPaper.preview')}</Button>}
          columns={{
            name: { label: t('common.member'), value: 'name', note: ({ savedAnswer }) => savedAnswer },
            quantity: {
              label: quantityLabel,
              cell: (row) => <Quantity {...props} row={row} label={quantityLabel} />,
              place: 'full',
            },
            price: phase === 'COMMITTING' && {
              label: maximumPriceLabel,
              place: 'full',
              cell: ({ field, price, typed }) =>
                price && (
                  <Input
                    name={`${field}.maximumLandedUnitPrice`}
                    label={maximumPriceLabel}
                    isLabelHidden
                    currency={currency}
                    expected={price}
                    text={typed?.price ?? format.typed(price.amount)}
                    required={false}
                  />
                ),
            },
          }}
        />
      </MutationContext.Provider>
    </VisitContext.Provider>
  );
}

/** The fields for a member's new or corrected quantity. */
function Quantity({ purchase, row, label }: OfPurchase & { row: ReturnType<typeof buildRows>[number]; label: string }) {
  const { t, format } = useVisit();
  const { id, name, field, requested, present, typed, problem } = row;
  return (
    <Stack isTight>
      <Hidden values={{ [`${field}.enterpriseId`]: id }} />
      <Input
        name={`${field}.quantity`}
        label={`${name}: ${label}`}
        isLabelHidden
        unit={purchase.item.unit}
        text={typed?.quantity ?? (present && format.typed(present.value))}
        required={false}
      />
      {requested && (
        <Checkbox name={`${field}.asAsked`} checked={typed?.isAsAsked ?? false}>
          {t('purchase.onPaper.asAsked', { quantity: format.quantity(requested) })}
        </Checkbox>
      )}
      <Alert>{problem}</Alert>
    </Stack>
  );
}

/** The member's answer so far, in words. An order that does not count at the present price has to be given again. */
function describeSavedAnswer(
  visit: MemberVisit,
  purchase: StaffPurchase,
  { enterprise, demand, commitment, response }: Participant,
) {
  const { t, format } = visit;
  const unconfirmedAnswer = waitingAnswers(purchase).find((answer) => answer.enterprise?.id === enterprise?.id);
  if (unconfirmedAnswer)
    return t('purchase.onPaper.unconfirmed', { answer: termsInWords(visit, unconfirmedAnswer.terms, purchase) });
  // An order `holdsBack` the purchase if its maximum price is too low for the purchase to go ahead.
  const hasCountingOrder = commitment?.status === 'BINDING' && !priceToAgree(purchase, enterprise?.id)?.holdsBack;
  const collectsRequests = purchase.phase === 'OPEN';
  if (collectsRequests && demand) return format.quantity(demand.quantity);
  if (!collectsRequests && hasCountingOrder) return format.quantity(commitment.quantity);
  return response === 'DECLINED' ? t('purchase.onPaper.declined') : undefined;
}
