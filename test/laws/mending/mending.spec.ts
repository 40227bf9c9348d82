// Every command that people send has a way to mend it, or a reason why it is final. The lists are in areas/.
import { countBy, lowerFirst } from 'es-toolkit';
import { allCommands, systemOnly } from '@jointly/domain';
import { hasForm } from '../../../apps/console/src/api/mutations';
import { authority } from './areas/authority';
import { buying } from './areas/buying';
import { machines } from './areas/machines';
import { money } from './areas/money';
import { parties } from './areas/parties';
import { selling } from './areas/selling';
import { replacesValue, type Area } from './ways';

const areas = { parties, authority, buying, machines, selling, money };

/** An approval or a rejection is a step of the command that it decides on, and is mended as that command is. */
const peoplesCommands = allCommands.filter(({ isStep, policies }) => !isStep && !policies.includes(systemOnly));

/** The pages send these commands through a mutation with another name. */
const mutationsByCommand: Readonly<Record<string, string>> = {
  EnterPayment: 'enterPayments',
  ImportPriceList: 'importPriceListFile',
};

/** What keeps a person from mending in this way, if anything does. */
function findObstacle(way: string): string | undefined {
  const [type = '', field] = way.split('.');
  const command = peoplesCommands.find((candidate) => candidate.type === type);
  if (!command) return `${type} is no command that people send`;
  if (field !== undefined && !(field in command.input.properties)) return `${type} has no field ${field}`;
  const mutation = type.endsWith('ByPhone') ? 'recordPhoneOrders' : mutationsByCommand[type];
  return hasForm(mutation ?? lowerFirst(type)) ? undefined : `${type} has no form in the pages`;
}

function listObstacles(area: Area): string[] {
  return Object.entries(area).flatMap(([type, { commands = [], isSentAgain }]) => {
    const obstacles = [...commands, ...(isSentAgain ? [type] : [])].flatMap((way) => findObstacle(way) ?? []);
    return obstacles.map((obstacle) => `${type}: ${obstacle}`);
  });
}

describe('The list of how a mistake in each command is corrected', () => {
  const listed = Object.values(areas).flatMap((area) => Object.keys(area));
  const types = peoplesCommands.map(({ type }) => type);

  it('includes every command that people send, unless its verb says that it is sent again', () => {
    expect(types.filter((type) => !listed.includes(type) && !replacesValue(type))).toEqual([]);
  });

  it('does not contradict a command’s verb', () => {
    const entries = Object.values(areas).flatMap((area) => Object.entries(area));
    expect(entries.filter(([type, { isSentAgain }]) => replacesValue(type) && !isSentAgain)).toEqual([]);
  });

  it('includes no command that people don’t send, and none twice', () => {
    const counts = countBy(listed, (type) => type);
    expect(listed.filter((type) => !types.includes(type) || counts[type] !== 1)).toEqual([]);
  });

  it('fails its check if a correction names a command, a field or a form that does not exist', () => {
    const commands = ['Unheard', 'VoidInvoice.unheard', 'CreateAssociation', 'VoidInvoice.invoiceId'];
    expect(listObstacles({ RecordInvoice: { commands } })).toEqual([
      'RecordInvoice: Unheard is no command that people send',
      'RecordInvoice: VoidInvoice has no field unheard',
      'RecordInvoice: CreateAssociation has no form in the pages',
    ]);
  });
});

it('Every command that replaces a value has a form with which it can be sent again', () => {
  const replacingTypes = peoplesCommands.map(({ type }) => type).filter(replacesValue);
  expect(replacingTypes.flatMap((type) => findObstacle(type) ?? [])).toEqual([]);
});

describe.each(Object.entries(areas))('In the list of corrections areas/%s.ts', (_name, area) => {
  it('each correction that is named exists, and has a form in the console', () => {
    expect(listObstacles(area)).toEqual([]);
  });
});
