import { Type } from '@sinclair/typebox';
import { enterpriseIdSchema, idSchema, instantSchema, personIdSchema } from '@jointly/domain';
import { optional, nullable, described } from '@jointly/kernel';
import { directory, fundings, defineDocument } from '@jointly/read-models';
import { defineQuery, namesIn, type WaitsFor } from '../../core/queries/queries';
import { kinds, readModelsOfKinds } from './kinds';
import type { ToDo } from './waiting';
import type { Kind } from './kind';

const shape = {
  command: nullable(Type.String(), 'The mutation that does it: "makeCommitment". Null for what has to be paid.'),
  dueAt: nullable(instantSchema, 'The deadline. Null if there is none.'),
  subjectId: described(idSchema, 'What it is about: a joint action, a booking, a proposal or a debt.'),
  enterpriseId: optional(enterpriseIdSchema, 'The enterprise that the viewer would act for.'),
  beganAt: optional(instantSchema, 'When it began to wait. Only for what waits for others.'),
  personIds: optional(Type.Array(personIdSchema), 'The others who can do it. Empty for the viewer’s own tasks.'),
};
export const toDoShape = defineDocument('ToDo', 'A task of the viewer or of others.', shape);

/** Tasks of a feature that is no kind of joint action. A kind has its own in `Kind.toDo`. */
export interface Tasks {
  readonly waitsFor: WaitsFor;
  /** `own` are the viewer's enterprises. */
  readonly find: NonNullable<Kind['toDo']>;
}

const registered: Tasks[] = [];

/** Puts the tasks of a feature's module on people's home pages and into their messages. */
export const RegisterTasks =
  (...tasks: readonly Tasks[]): ClassDecorator =>
  () =>
    void registered.push(...tasks);

/** Sorted by due date. Entries without one come last. */
export const toDo = defineQuery({
  waitsFor: [
    directory.name,
    fundings.name,
    readModelsOfKinds(),
    () => namesIn(registered.flatMap(({ waitsFor }) => waitsFor)),
  ],
  // People can ask this even if they have no part in the association, since it is only about themselves.
  isAboutViewer: () => true,
  answer: async (viewer, _args: object, models): Promise<ToDo[]> => {
    const own = await viewer.ownEnterprises(models.directory);
    const found = await Promise.all([
      ...registered.map(({ find }) => find(viewer, own, models)),
      ...kinds().map(({ toDo }) => toDo?.(viewer, own, models) ?? []),
    ]);
    const afterEveryDate = '~';
    return found.flat().sort(({ dueAt: a }, { dueAt: b }) => ((a ?? afterEveryDate) < (b ?? afterEveryDate) ? -1 : 1));
  },
});
