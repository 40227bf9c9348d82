// The fields for the agenda of a new meeting, or for adding items to a meeting. Every possible item is a numbered row
// of the form. The rows are first the motions, then a candidacy of each delegate for each office, and then the free
// items, whose text the officer writes. A row's checkbox carries the item's fixed fields as a query string. When the
// form is sent, `splitIntoRequests` builds the agenda from the ticked rows.
import { Card, Checkbox, CheckboxWithFields, Hidden, Input, Notice, showsNextRow, Stack } from '../../components';
import { useVisit } from '../../visit';
import { requireConsortium, type MeetingCallData } from './call.query';
import { MotionField, listMotions } from './motion-fields';
import type { Check } from '../../forms/define-form';
import { readText } from '../../forms/form-text';

export const offices = ['CHAIR', 'MANAGER', 'TREASURER', 'BOARD'] as const;
const freeItemCount = 10;

const rowPrefix = (index: number): string => `each.agenda.${index}.`;

/**
 * Marks each free item whose text is filled in as ticked. A free item has no checkbox. Its hidden field `ifFilled`
 * holds the value that a checkbox would have sent.
 */
export const chooseWrittenItems: Check = (form) => {
  for (const [name, choice] of [...form]) {
    // For example, the field `each.agenda.7.ifFilled` belongs to the row `each.agenda.7.`.
    const row = /^(.*)ifFilled$/.exec(name)?.[1];
    if (row && readText(form, `${row}text`).trim()) form.set(row, choice);
  }
  return form;
};

interface AgendaProps {
  readonly of: MeetingCallData;
  /** Whether the meeting was called already, so that the form only adds items. */
  readonly isCalled?: boolean;
}

/** Shows all rows. Elections follow the other motions, so that a seat that is freed by a dismissal can be filled. */
export function Agenda({ of: data, isCalled }: AgendaProps) {
  const visit = useVisit();
  const { t, format } = visit;
  const motions = listMotions(visit, data);
  const consortium = requireConsortium(data);
  const delegates = consortium.delegates.toSorted((left, right) => format.compare(left.name ?? '', right.name ?? ''));
  // Spending above the officers' limit is put on the agenda of a new meeting automatically.
  const excessSpending = !isCalled && consortium.spending?.waitingExcess;
  // A link on the consortium's page can name an enterprise whose admission is then ticked.
  const idToAdmit = visit.address.searchParams.get('admit');
  const firstRowOfOffice = (officeIndex: number): number => motions.length + officeIndex * delegates.length;
  const firstFreeItemRow = motions.length + offices.length * delegates.length;
  return (
    <>
      {/* All rows go into one request, since a second request would call a second meeting. */}
      <Hidden values={{ isOneRequest: 'true' }} />
      <Card title={t('meeting.call.agenda')} note={t('meeting.call.agendaHelp')}>
        <div>
          {motions.map(({ label, values, fields }, index) => (
            <CheckboxWithFields
              name={rowPrefix(index)}
              value={new URLSearchParams(values).toString()}
              label={label}
              checked={values['enterpriseId'] === idToAdmit}
            >
              {fields.length > 0 &&
                fields.map((field) => <MotionField field={field} row={rowPrefix(index)} of={data} />)}
            </CheckboxWithFields>
          ))}
        </div>
        {excessSpending && <Notice>{t('meeting.call.excessAdded', { amount: format.money(excessSpending) })}</Notice>}
      </Card>
      <Card title={t('meeting.call.elections')} note={t('meeting.call.electionsHelp')}>
        <Stack isTight>
          {offices.map((office, index) => (
            <Candidates office={office} people={delegates} firstRow={firstRowOfOffice(index)} />
          ))}
        </Stack>
      </Card>
      <Card title={t('meeting.call.freeItems')} note={t('meeting.call.freeItemsHelp')}>
        {Array.from({ length: freeItemCount }, (_, index) => (
          <fieldset>
            <Hidden values={{ [`${rowPrefix(firstFreeItemRow + index)}ifFilled`]: 'subject=RESOLUTION' }} />
            <Input
              name={`${rowPrefix(firstFreeItemRow + index)}text`}
              label={t('meeting.call.freeItem', { number: index + 1 })}
              placeholder={showsNextRow}
            />
          </fieldset>
        ))}
      </Card>
    </>
  );
}

interface CandidatesProps {
  readonly office: (typeof offices)[number];
  readonly people: NonNullable<MeetingCallData['consortium']>['delegates'];
  readonly firstRow: number;
}

/** Each candidate is an item of the agenda. */
function Candidates({ office, people, firstRow }: CandidatesProps) {
  const { t, format, refused } = useVisit();
  const hasTickInRefusedForm = people.some((_, index) => refused?.form.has(rowPrefix(firstRow + index)));
  return (
    <details open={hasTickInRefusedForm}>
      <summary>{t('meeting.call.candidates', { office: t(`consortium.offices.${office}`) })}</summary>
      {people.map(({ id, name }, index) => (
        <Checkbox
          name={rowPrefix(firstRow + index)}
          value={new URLSearchParams({ subject: 'ELECT', office, personId: id }).toString()}
        >
          {format.name(name)}
        </Checkbox>
      ))}
    </details>
  );
}
