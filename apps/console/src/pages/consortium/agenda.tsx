// The agenda of a new meeting, or further items for one. `splitIntoRequests` makes it from the rows named `each.agenda.…` that are chosen.
import { Card, Checkbox, CheckboxWithFields, Hidden, Input, Notice, showsNextRow, Stack } from '../../components';
import { useVisit } from '../../visit';
import type { MeetingCallData } from './call.query';
import { MotionField, listMotions } from './motion-fields';
import type { Check } from '../../forms/define-form';
import { readText } from '../../forms/form-text';

export const offices = ['CHAIR', 'MANAGER', 'TREASURER', 'BOARD'] as const;
const freeItems = 10;

const rowAt = (place: number): string => `each.agenda.${place}.`;

/** A free item is chosen by writing it. Its field `ifFilled` has the choice. */
export const chooseWrittenItems: Check = (form) => {
  for (const [name, choice] of [...form]) {
    const row = /^(.*)ifFilled$/.exec(name)?.[1];
    if (row && readText(form, `${row}text`).trim()) form.set(row, choice);
  }
  return form;
};

/** Elections come after the other decisions, so that a seat that a dismissal frees can be filled. */
export function Agenda({ of, isCalled }: { readonly of: MeetingCallData; readonly isCalled?: boolean }) {
  const visit = useVisit();
  const { t, format } = visit;
  const motions = listMotions(visit, of);
  const delegates = of.consortium!.delegates.toSorted((one, other) => format.compare(one.name ?? '', other.name ?? ''));
  const excess = !isCalled && of.consortium?.spending?.waitingExcess;
  const admitted = visit.address.searchParams.get('admit');
  const afterElections = motions.length + offices.length * delegates.length;
  return (
    <>
      <Hidden values={{ isOneRequest: 'true' }} />
      <Card title={t('meeting.call.agenda')} note={t('meeting.call.agendaHelp')}>
        <div>
          {motions.map(({ label, values, fields }, place) => (
            <CheckboxWithFields
              name={rowAt(place)}
              value={new URLSearchParams(values).toString()}
              label={label}
              checked={values['enterpriseId'] === admitted}
            >
              {fields.length > 0 && fields.map((field) => <MotionField field={field} row={rowAt(place)} of={of} />)}
            </CheckboxWithFields>
          ))}
        </div>
        {excess && <Notice>{t('meeting.call.excessAdded', { amount: format.money(excess) })}</Notice>}
      </Card>
      <Card title={t('meeting.call.elections')} note={t('meeting.call.electionsHelp')}>
        <Stack isTight>
          {offices.map((office, place) => (
            <Candidates office={office} people={delegates} firstRow={motions.length + place * delegates.length} />
          ))}
        </Stack>
      </Card>
      <Card title={t('meeting.call.freeItems')} note={t('meeting.call.freeItemsHelp')}>
        {Array.from({ length: freeItems }, (_, place) => (
          <fieldset>
            <Hidden values={{ [`${rowAt(afterElections + place)}ifFilled`]: 'subject=RESOLUTION' }} />
            <Input
              name={`${rowAt(afterElections + place)}text`}
              label={t('meeting.call.freeItem', { number: place + 1 })}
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
  return (
    <details open={people.some((_, place) => refused?.form.has(rowAt(firstRow + place)))}>
      <summary>{t('meeting.call.candidates', { office: t(`consortium.offices.${office}`) })}</summary>
      {people.map(({ id, name }, place) => (
        <Checkbox
          name={rowAt(firstRow + place)}
          value={new URLSearchParams({ subject: 'ELECT', office, personId: id }).toString()}
        >
          {format.name(name)}
        </Checkbox>
      ))}
    </details>
  );
}
