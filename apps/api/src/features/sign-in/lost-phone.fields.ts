// The reports of lost phones. An officer reports the loss, and a second person confirms it. Every member can read the
// report and has a day to object. After that, each of the two people hands the owner one half of a new sign-in code.
import { Type } from '@sinclair/typebox';
import { flatMapAsync, mapAsync } from 'es-toolkit';
import {
  CancelLostPhone,
  codePeriodAfter,
  ConfirmLostPhone,
  idSchema,
  instantSchema,
  lostPhoneStatus,
  personIdSchema,
  type LostPhone,
  type LostPhoneStatus,
} from '@jointly/domain';
import { described, enumSchema, nullable, orThrow, type PersonId } from '@jointly/kernel';
import { defineDocument, directory } from '@jointly/read-models';
import type { ReadModels } from '@jointly/installation';
import { defineField } from '../../core/fields/define-field';
import { filterAsync } from '../../core/queries/filter-async';
import { defineQuery } from '../../core/queries/query';
import { refusalNow } from '../../core/queries/refusal';
import { loadPerson } from '../../core/queries/states';
import type { Viewer } from '../../core/rights/viewer';

const statusSchema = enumSchema('LostPhoneStatus', 'How far the report of a lost phone has come.', {
  REPORTED: 'It waits for a second person.',
  CONFIRMED: 'Two people agree. Members have a day to object.',
  CODE_READY: 'The two can hand out their halves of the new code.',
  OVER: 'The code has expired. The old contacts still get no codes.',
});

export const lostPhoneShape = defineDocument('LostPhone', 'A report that a person has lost their phone.', {
  id: described(idSchema, 'An opaque id that never changes.'),
  personId: described(personIdSchema, 'The owner of the phone.'),
  status: described(statusSchema, 'How far it has come.'),
  reportedById: described(personIdSchema, 'The officer who reported it.'),
  confirmedById: nullable(personIdSchema, 'The second person. Null until the report is confirmed.'),
  codeStartsAt: nullable(
    instantSchema,
    'From when the new code is valid, for three days. Null before the confirmation.',
  ),
  half: nullable(Type.String(), 'The viewer’s half of the new code. Only for the two people, while it is valid.'),
  mayConfirm: described(Type.Boolean(), 'Whether the viewer can confirm the report.'),
  mayCancel: described(Type.Boolean(), 'Whether the viewer can cancel it.'),
});

type Report = LostPhone & { readonly personId: PersonId; readonly status: LostPhoneStatus };

/** The reports that are not cancelled. They are found in a read model and then read from the log. */
export async function loadReports(models: ReadModels): Promise<Report[]> {
  const { lostPhoneIds = [] } = (await models.directory.association()) ?? {};
  return flatMapAsync(lostPhoneIds, async (personId) => {
    const { lostPhone } = await loadPerson(personId, models);
    return lostPhone ? [{ ...lostPhone, personId, status: lostPhoneStatus(lostPhone, models.clock.now()) }] : [];
  });
}

interface Decision {
  readonly command: 'confirm' | 'cancel';
  readonly personId: string;
  readonly reportId: string;
}

/**
 * Finds the input with which the viewer can confirm or cancel a report. The command is first tried with the viewer as
 * an officer, and then as the delegate of each of their enterprises (`memberId`).
 */
export const inputToDecide = defineQuery({
  waitsFor: [directory],
  async answer(viewer, { command, personId, reportId }: Decision, models) {
    const definition = command === 'confirm' ? ConfirmLostPhone : CancelLostPhone;
    const ownEnterprises = await viewer.ownEnterprises();
    const inputs = [{ personId, reportId }, ...ownEnterprises.map((memberId) => ({ personId, reportId, memberId }))];
    const [allowedInput] = await filterAsync(
      inputs,
      async (input) => !(await refusalNow(definition, input, viewer, models)),
    );
    // If every input is refused, the last one is returned. Sending it gives a delegate the refusal that applies to
    // delegates, such as that the report was cancelled.
    const lastInput = orThrow(inputs.at(-1), 'the last input');
    return { input: allowedInput ?? lastInput, isAllowed: allowedInput !== undefined };
  },
});

/**
 * Lists the reports. A confirmed report that is over still blocks codes to the old contacts. It is shown only to people
 * who can cancel it, which lifts that block.
 */
export const lostPhones = defineField('Query', 'lostPhones', {
  description: 'The reports of lost phones. Every member sees them until the new code has expired, and can object.',
  type: [lostPhoneShape],
  waitsFor: [directory],
  async answer(viewer, _args, models) {
    const allReports = await loadReports(models);
    const reports = allReports.filter(({ confirmed, status }) => Boolean(confirmed) || status !== 'OVER');
    const describedReports = await mapAsync(reports, (report) => describeReport(viewer, report, models));
    return describedReports.filter(({ status, mayCancel }) => status !== 'OVER' || mayCancel);
  },
});

async function describeReport(viewer: Viewer, report: Report, models: ReadModels) {
  const { reportId, personId, status, reportedBy, confirmed } = report;
  const may = async (command: Decision['command']): Promise<boolean> =>
    (await inputToDecide.answer(viewer, { command, personId, reportId }, models)).isAllowed;
  const halves = status === 'CODE_READY' ? models.signInCode(viewer.association, reportId, personId) : [];
  // The reporter gets the first half, the person who confirmed the report the second, and everybody else none.
  const holdersOfHalves = [reportedBy, confirmed?.by];
  const viewersHalf = halves.find((_half, index) => holdersOfHalves[index] === viewer.person);
  return {
    id: reportId,
    personId,
    status,
    reportedById: reportedBy,
    confirmedById: confirmed?.by ?? null,
    codeStartsAt: confirmed ? codePeriodAfter(confirmed.at).start : null,
    half: viewersHalf ?? null,
    mayConfirm: await may('confirm'),
    mayCancel: await may('cancel'),
  };
}
