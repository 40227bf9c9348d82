import { readdirSync } from 'node:fs';
import { join } from 'node:path';
import { difference, uniq } from 'es-toolkit';
import { collectCommands, collectEvents } from '../framework/collect';
import { allCommands, allEvents } from './catalogue';

const root = join(__dirname, '..');
const sourceFiles = readdirSync(root, { recursive: true, encoding: 'utf8' }).filter(
  (file) => file.endsWith('.ts') && !/\.(spec|fixture)\.ts$|^testing/.test(file),
);
const modules = sourceFiles.map((file) => jest.requireActual<object>(join(root, file)));

const types = (definitions: readonly { readonly type: string }[]): string[] => definitions.map(({ type }) => type);

describe('The catalogue of events and commands', () => {
  it('has every event that a file of the domain exports', () => {
    expect(difference(types(collectEvents(...modules)), types(allEvents))).toEqual([]);
  });

  it('has every command that a file of the domain exports', () => {
    const exported = modules.flatMap((module) => collectCommands(module));
    expect(difference(types(exported), types(allCommands))).toEqual([]);
  });

  it('has each command in only one aggregate', () => {
    expect(types(allCommands)).toEqual(uniq(types(allCommands)));
  });
});
