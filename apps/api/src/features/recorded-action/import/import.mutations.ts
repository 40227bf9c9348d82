// Imports a spreadsheet of past actions. Each action is one command, so it is entered wholly or not at all.
import { setImmediate as letOthersGo } from 'node:timers/promises';
import { Type } from '@sinclair/typebox';
import { chunk } from 'es-toolkit';
import { objectSchema, RecordJointAction, refusal, roundRefusal as listRefusal } from '@jointly/domain';
import { MalformedCommand, type Outcome } from '@jointly/event-store';
import { inputRefusal, inputRefusals, optional, type JsonObject, type Refusal } from '@jointly/kernel';
import { pastActionLimits, UnreadableTable, type Question, type Remark } from '@jointly/tables';
import { defineMutation } from '../../../core/commands/define-mutation';
import { inParallel } from '../../../core/commands/each';
import type { MutationContext } from '../../../core/commands/handler';
import { payloadType } from '../../../core/commands/payload';
import { listChoicesSchema } from '../../../core/fields/list-choices';
import type { Envelope } from '../../../core/graphql/types/mutation-payload';
import { defineQuery } from '../../../core/queries/query';
import { listContentFields } from '../../../core/fields/list-content';
import { actionsAtOnce, modelsOfPlan, planImport, withoutPayers, type Plan, type PlannedAction } from './plan';
import type { SentList } from './reading';

const name = 'ImportPastActions';
const mostRefusals = 50;
/** One `decide` takes this many, and looking for the approvers of thousands would hold up the server. */
const mostProposals = 50;
const limits = `${pastActionLimits.rows} rows, and ${pastActionLimits.figures} figures in members’ columns`;

const input = objectSchema({
  ...listContentFields('In place of `text`: an .xlsx, .xls, .ods or .csv file of 7 MB at most, as Base64.'),
  choices: optional(listChoicesSchema, 'What the person says about columns, cells and names. See `pastActionList`.'),
  isEstimate: optional(Type.Boolean(), 'Marks each record with `isEstimate`, so that none needs a third person.'),
});

const tooLong = (field: string) => inputRefusal(field, `must have at most ${limits}. Import the list in parts`);

const questionRefusal = ({ code: question, values: { row = '1', text = '' }, options }: Question) =>
  listRefusal('LIST_QUESTION_OPEN', { row, text, question, options: options.join(', ') });

/** Lists all that stops an import. The path of a wrong row or a refused action is `rows.` and its row's number. */
function listRefusals({ faults, questions, rows, actions }: Plan, field: string): Refusal[] {
  const faultRefusal = ({ code, values }: Remark) =>
    code === 'NO_COLUMN' ? inputRefusal(field, `must have a column "${values['meaning']}"`) : tooLong(field);
  const rowRefusals = rows
    .filter(({ status }) => status === 'WRONG')
    .map(({ place, remarks }) =>
      inputRefusal(`rows.${place}`, `can’t be read (${remarks[0]?.code}). Correct the row, or leave it out`),
    );
  return [
    ...faults.map(faultRefusal),
    ...questions.filter(({ answer }) => !answer).map(questionRefusal),
    ...rowRefusals,
    ...actions.flatMap((action) => (action.refusal ? { ...action.refusal, field: `rows.${action.listed.place}` } : [])),
  ];
}

/** Returns the actions to send. @throws MalformedCommand */
const checkedActions = defineQuery({
  waitsFor: modelsOfPlan,
  latest: true,
  async answer(viewer, list: SentList, models) {
    if (!viewer.isCoordinatorOrTreasurer)
      throw new MalformedCommand([refusal('NOT_PERMITTED', { who: 'a coordinator or a treasurer' })]);
    const field = list.file === undefined ? 'text' : 'file';
    const plan = await planImport(viewer, list, models).catch((error: unknown) => {
      if (!(error instanceof UnreadableTable)) throw error;
      throw new MalformedCommand([error.isTooLong ? tooLong(field) : listRefusal('PRICE_FILE_UNREADABLE', { field })]);
    });
    const refusals = listRefusals(plan, field);
    if (refusals.length > 0) throw new MalformedCommand(refusals.slice(0, mostRefusals));
    if (plan.actions.length === 0) throw new MalformedCommand([inputRefusal(field, 'must have at least one action')]);
    // An action that has a record already is sent only if the person chose to correct that record.
    return plan.actions.filter(({ isSent }) => isSent);
  },
});

/** A server of 0.6 can't read payers. While one shares the log, actions are entered without them. */
const sendAction = (work: MutationContext, { input: record, recordId }: PlannedAction): Promise<Outcome> =>
  work.send(RecordJointAction, record, recordId).catch((error: Error) => {
    if (error.name !== 'NotReadableYet' || record.isDebtOnly) throw error;
    return work.send(RecordJointAction, withoutPayers(record), recordId);
  });

/** The plan has made the server's checks of `recordJointAction`, and each approval makes them again. */
async function importActions(work: MutationContext, list: SentList): Promise<Outcome | undefined> {
  const malformedFields = inputRefusals(input, list as JsonObject);
  if (malformedFields.length > 0) throw new MalformedCommand(malformedFields);
  let lastOutcome: Outcome | undefined;
  for (const actions of chunk(await work.ask(checkedActions, list), actionsAtOnce)) {
    await inParallel(actions, async (action) => {
      lastOutcome = await sendAction(work, action);
    });
    await letOthersGo();
  }
  return lastOutcome;
}

export const importPastActions = defineMutation(
  {
    type: name,
    description: `A coordinator or treasurer sends the actions in a spreadsheet for approval, each as \`recordJointAction\` would. They post nothing, and their savings are estimates. Their payers count as repaid, except in rows of the kind "Open debt". A list has up to ${limits}. If a question is open or a row is refused, nothing is entered. Sending a list again adds only what is missing. The payload has the first ${mostProposals} proposals.`,
    input,
  },
  {
    type: payloadType({ name }),
    async resolve({ idempotencyKey, ...list }: Envelope, { run }) {
      const answer = await run({ idempotencyKey }, list, (work, data) => importActions(work, data));
      return { ...answer, commands: answer.commands?.slice(0, mostProposals) ?? [] };
    },
  },
);
