// The page on which an officer records a hand-out: the quantity that each member really took of the delivered goods. A
// member's share (`acceptedQuantity`) is the quantity that it is billed for.
import { orThrow } from '@jointly/kernel';
import { maySend } from '../../../api/mutations';
import { Field, Form, Hidden, Input, LinkButton, Notice, rowsPerForm, Table } from '../../../components';
import { KeepingTyped } from '../../../parts/lists/list-preview';
import { RecordedFigure } from '../../../parts/corrections/compared-figures';
import { readText } from '../../../forms/form-text';
import type { PageContent } from '../../../frame';
import { useVisit, useMemberVisit, type MemberVisit } from '../../../visit';
import { isHandOutWaiting, loadStaffData, type OfPurchase, type Participant, type StaffPurchase } from './data';
import { withHeader } from '../../../parts/page-content';
import { chunk } from 'es-toolkit';
import { ReturnHint } from '../../../parts/returns/signposts';
import { validInvoices } from './invoices';

/** The form for the quantities that differ from members' shares. The bills change once the hand-out is approved. */
export async function handOut(visit: MemberVisit, id: string): Promise<PageContent | undefined> {
  const { t, linkTo } = visit;
  const purchase = (await loadStaffData(visit, id, 'NAME'))?.purchase;
  if (!purchase) return undefined;
  // A refused form is shown again with the reason, even if a hand-out is not possible any more.
  if (!maySend(purchase, 'recordHandOut') && !visit.refused) return undefined;
  const back = linkTo('purchases', id);
  return withHeader(
    {
      back: [back, purchase.title],
      title: t('purchase.handOut.title'),
      note: t('purchase.handOut.help'),
      actions: (
        <LinkButton href={linkTo('purchases', id, 'list')} icon="print">
          {t('purchase.listToSign.open')}
        </LinkButton>
      ),
      isNarrow: true,
    },
    <KeepingTyped>
      {isHandOutWaiting(purchase) && <Notice tone="wait">{t('purchase.handOut.replaces')}</Notice>}
      {validInvoices(purchase).length > 0 && (
        <ReturnHint href={maySend(purchase, 'recordInvoice') && linkTo('purchases', id, 'return')} />
      )}
      {/* Members can't open the photo of a signed list, since it shows what the others took. */}
      <Form
        mutation="recordHandOut"
        values={{ purchaseId: id, isSignedList: 'true' }}
        submit={t('purchase.handOut.submit')}
        then={back}
        cancel={back}
      >
        <Taken purchase={purchase} />
        <small>{t('purchase.handOut.otherMember')}</small>
        <Input name="evidence" label={t('purchase.onPaper.photo')} hint={t('purchase.onPaper.photoHint')} />
      </Form>
    </KeepingTyped>,
  );
}

/** A row for each member with a share. A hand-out replaces the earlier one, so the earlier quantities are filled in. */
function buildRows({ form, format }: MemberVisit, purchase: StaffPurchase) {
  const recipients = purchase.participants.filter(hasShare);
  return recipients.map(({ enterprise, acceptedQuantity, commitment, isHandedOut }, index) => {
    const field = `members.${index}`;
    // The form asks for confirmation if a typed quantity is far from this one, which is usually the member's share.
    // After a hand-out, the share is the very figure that may be wrong, so the ordered quantity is used instead.
    const expectedQuantity = isHandedOut ? commitment?.quantity : acceptedQuantity;
    const earlierText = isHandedOut ? format.typed(acceptedQuantity.value) : '';
    const typedText = form && readText(form, `${field}.quantity.value`);
    return {
      name: format.name(enterprise),
      id: enterprise?.id,
      share: acceptedQuantity,
      expectedQuantity,
      field,
      earlierText,
      isFilled: Boolean(earlierText || typedText),
    };
  });
}

type Recipient = Participant & { readonly acceptedQuantity: NonNullable<Participant['acceptedQuantity']> };

const hasShare = (member: Participant): member is Recipient => Boolean(member.acceptedQuantity);

type Row = ReturnType<typeof buildRows>[number];

/**
 * The table of what each member took. A hand-out is saved as a whole, so a long table is paged inside the form. The
 * filled rows of the other pages are carried along as hidden inputs.
 */
function Taken({ purchase }: OfPurchase) {
  const visit = useMemberVisit();
  const { t, form } = visit;
  const { unit } = purchase.item;
  const rows = buildRows(visit, purchase);
  const pages = chunk(rows, rowsPerForm);
  const chosenPageIndex = Number(form?.get('page'));
  const shownRows = pages[chosenPageIndex] ?? pages[0] ?? [];
  return (
    <>
      {pages.length > 1 && <TurnPage pages={pages} pageIndex={pages.indexOf(shownRows)} />}
      {rows
        .filter((row) => row.isFilled && !shownRows.includes(row))
        .map((row) => (
          <div hidden>
            <TakenInput row={row} unit={unit} />
          </div>
        ))}
      <Table
        name={t('purchase.handOut.title')}
        rows={shownRows}
        pageSize={Infinity}
        columns={{
          name: { label: t('common.member'), value: 'name' },
          share: { label: t('purchase.handOut.share'), value: 'share', total: true, place: 'key' },
          taken: {
            label: t('purchase.handOut.taken', { unit }),
            place: 'full',
            cell: (row) => <TakenInput row={row} unit={unit} />,
          },
        }}
      />
    </>
  );
}

function TakenInput({
  row: { field, name, id, earlierText, expectedQuantity, share },
  unit,
}: {
  readonly row: Row;
  readonly unit: string;
}) {
  const { t } = useVisit();
  return (
    <>
      <Hidden values={{ [`${field}.enterpriseId`]: id }} />
      <Input
        name={`${field}.quantity`}
        label={`${name}: ${t('purchase.handOut.taken', { unit })}`}
        isLabelHidden
        unit={unit}
        text={earlierText}
        expected={expectedQuantity}
      />
      {earlierText && <RecordedFigure path={`${field}.quantity.value`} of={share} unit={unit} />}
    </>
  );
}

/** Names a page by its first and its last member, as in "Abebe – Kebede". */
function describeNameRange(rows: readonly Row[]): string {
  const first = orThrow(rows[0], 'the first row of a page');
  const last = orThrow(rows.at(-1), 'the last row of a page');
  return `${first.name} – ${last.name}`;
}

/** Lets the officer choose another page of the table. The button `ask` shows the form again without saving it. */
function TurnPage({ pages, pageIndex }: { readonly pages: readonly (readonly Row[])[]; readonly pageIndex: number }) {
  const { t } = useVisit();
  const options = Object.fromEntries(pages.map((rows, page) => [page, describeNameRange(rows)]));
  return (
    <div class="inline">
      <Field
        name="page"
        label={t('common.members')}
        hint={t('purchase.handOut.pagesHelp')}
        options={options}
        value={String(pageIndex)}
      />
      <button name="ask">{t('common.show')}</button>
    </div>
  );
}
