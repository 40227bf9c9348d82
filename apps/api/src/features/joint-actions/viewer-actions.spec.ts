import 'reflect-metadata';
import '../../app.module';
import { readFileSync } from 'node:fs';
import { difference, uniq } from 'es-toolkit';
import { Kind as NodeKind, parse } from 'graphql';
import { fieldName } from '../../core/graphql/types/field-name';
import { listCommands, listMissingIds } from './actions-on';
import { memberFields } from './choices';
import { commonCommands, listMutations } from './further-actions';
import type { CommandTarget } from './kind';
import { kinds } from './kinds';
import { inReleasedOrder } from './order-of-actions';

const targets = uniq(kinds().flatMap((kind) => kind.targets));

/** Stands for any state, read model or viewer. Each of its fields and calls gives itself, and as a list it is empty. */
const anything = new Proxy(() => undefined, {
  apply: (): unknown => anything,
  get(_target, name): unknown {
    if (name === Symbol.iterator) return () => [].values();
    if (name === Symbol.toPrimitive) return () => 'any';
    return name === 'then' ? undefined : anything;
  },
}) as never;

/** The mutations for which `viewerActions` can find all required ids. */
async function listOfferable(target: CommandTarget): Promise<string[]> {
  const parts = await target.parts?.('any', anything, anything);
  const wholeInputs = (await target.wholeInputs?.('any', anything)) ?? {};
  const given = { [target.id]: 'any' };
  return listCommands(target)
    .filter(
      (command) =>
        command.type in wholeInputs ||
        listMissingIds(command, { ...given, ...parts, enterpriseId: 'any' }).length === 0 ||
        listMissingIds(command, { ...given, ...target.furtherParts }).every((field) => memberFields.includes(field)),
    )
    .map(({ type }) => fieldName(type));
}

/** The mutations that a client can send with the id of a joint action, or that a joint action decides. */
function listMutationsOnJointActions(): string[] {
  const idFields = targets.map(({ id }) => id);
  const inputs = parse(readFileSync('schema.graphql', 'utf8'))
    .definitions.filter((definition) => definition.kind === NodeKind.INPUT_OBJECT_TYPE_DEFINITION)
    .filter(({ fields = [] }) => fields.some(({ name }) => name.value === 'idempotencyKey'))
    .filter(({ fields = [] }) => fields.some(({ name }) => idFields.includes(name.value)));
  const commands = targets.flatMap((target) =>
    listCommands(target).filter(({ input }) => target.id in input.properties),
  );
  return uniq([...inputs.map(({ name }) => name.value.replace(/Input$/, '')), ...commands.map(({ type }) => type)]).map(
    (type) => fieldName(type),
  );
}

describe('viewerActions', () => {
  it('can offer every mutation that acts on a joint action', async () => {
    const offerable = (await Promise.all(targets.map(listOfferable))).flat();
    const common = [...commonCommands.keys()].map(({ type }) => fieldName(type));
    const lists = listMutations.map(({ mutation }) => mutation);
    const changingNoJointAction = ['sendNotice', 'showPaymentRecord'];
    // If another name appears here, add the ids that its command needs to the `furtherParts` of its kind.
    expect(difference(listMutationsOnJointActions(), [...offerable, ...common, ...lists]).toSorted()).toEqual(
      changingNoJointAction,
    );
  });

  it('puts a new action after the released ones', () => {
    const toActions = (...commands: string[]) =>
      commands.map((command) => ({ command, dueAt: null, refusal: null, dependsOn: [] }));
    const actions = toActions('doSomethingNew', 'buyAtKnownPrice', 'giveLeftoverGoods', 'closeDemand');
    expect(inReleasedOrder(actions, toActions('correctEntry', 'correctCommitment'))).toEqual(
      toActions(
        'closeDemand',
        'giveLeftoverGoods',
        'correctCommitment',
        'buyAtKnownPrice',
        'correctEntry',
        'doSomethingNew',
      ),
    );
  });
});
